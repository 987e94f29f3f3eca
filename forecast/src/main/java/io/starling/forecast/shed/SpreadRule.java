package io.starling.forecast.shed;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Fills nodes that have next to nothing up to their fair share of copies and primary roles, by
 * count. It is the answer to a join and to a return, where nothing has to be felt before the next
 * step: all of it is known at once, and every node that knows the same computes the same, so there
 * is no herd. What load makes of it afterwards is the business of the {@link ShedRule}.
 *
 * <p>Laws: a step takes from a node above its fair share and gives to one below; carrying out all
 * steps leaves none; a segment that has been brought to a node is in no later step to it.
 *
 * @param <N> the name of a node
 */
public final class SpreadRule<N extends Comparable<N>> {
  private final int replicas;
  private final ToLongFunction<N> hash;

  /**
   * @param replicas members that each segment should have: who has fewer is not touched
   * @param hash spreads names over all 64-bit numbers; the same on all nodes
   */
  public SpreadRule(int replicas, ToLongFunction<N> hash) {
    this.replicas = replicas;
    this.hash = hash;
  }

  /**
   * Where segments should go.
   *
   * @param present where all segments are
   * @param sites of the nodes that are there and stay, with what makes their share fair
   * @param hollow the nodes to fill, all of them among the sites
   * @param rolesMax how many primary roles a node may have for the time being; its copies do not
   *     wait for that
   * @return the segments that should change, and to what
   */
  public SortedMap<Integer, Placement<N>> steps(
      SortedMap<Integer, Placement<N>> present,
      SortedMap<N, Site> sites,
      SortedSet<N> hollow,
      ToIntFunction<N> rolesMax) {
    return steps(present, sites, List.of(), hollow, rolesMax);
  }

  /**
   * The same, when some nodes lead nothing.
   *
   * @param backupsOnly the sites that have a share of the copies, but not of the primary roles
   */
  public SortedMap<Integer, Placement<N>> steps(
      SortedMap<Integer, Placement<N>> present,
      SortedMap<N, Site> sites,
      List<N> backupsOnly,
      SortedSet<N> hollow,
      ToIntFunction<N> rolesMax) {
    Counts counts = new Counts(present, sites, backupsOnly, rolesMax);
    TreeMap<Integer, Placement<N>> after = new TreeMap<>(present);
    for (N node : hollow) {
      for (int segment : Rendezvous.preferring(hash.applyAsLong(node), present.keySet())) {
        if (!counts.lacksCopy(node) && !counts.lacksRole(node)) {
          break;
        }
        after.computeIfPresent(segment, (same, now) -> step(now, node, counts, sites));
      }
    }
    after.entrySet().removeIf(each -> each.getValue().equals(present.get(each.getKey())));
    return after;
  }

  /** Whether every node has its share of the copies, to within a twentieth or one copy. */
  public boolean isEven(SortedMap<Integer, Placement<N>> present, SortedMap<N, Site> sites) {
    Counts counts = new Counts(present, sites, List.of(), node -> 0);
    return counts.fairCopies.entrySet().stream()
        .allMatch(fair ->
            Math.abs(counts.copiesAbove(fair.getKey())) <= Math.max(1, fair.getValue() / 20));
  }

  /** Where a segment goes to fill a node; where it is if that is not its turn. */
  private Placement<N> step(Placement<N> now, N node, Counts counts, SortedMap<N, Site> sites) {
    Placement<N> next = next(now, node, counts, sites);
    if (next == null) {
      return now;
    }
    counts.change(now, next);
    return next;
  }

  private @Nullable Placement<N> next(
      Placement<N> now, N node, Counts counts, SortedMap<N, Site> sites) {
    if (now.members().size() < replicas || !sites.keySet().containsAll(now.members())) {
      return null;
    }
    boolean leads = counts.lacksRole(node) && counts.mayGiveRole(now.primary());
    N primary = leads ? node : now.primary();
    if (now.members().contains(node)) {
      return leads ? new Placement<>(node, now.members()) : null;
    }
    if (!counts.lacksCopy(node) || !hasRoom(sites.get(node))) {
      return null;
    }
    N donor = donor(now, node, primary, counts, sites);
    if (donor == null) {
      return null;
    }
    List<N> members = new ArrayList<>(now.members());
    members.remove(donor);
    members.add(node);
    return new Placement<>(primary, members);
  }

  /**
   * Of the members that can do without, the one with most above its fair share; before all others
   * one that shares its zone with another member.
   */
  private static <N extends Comparable<N>> @Nullable N donor(
      Placement<N> now, N node, N primary, SpreadRule<N>.Counts counts, SortedMap<N, Site> sites) {
    N best = null;
    for (N member : now.members()) {
      if (!member.equals(primary)
          && counts.mayGiveCopy(member)
          && !ZoneRule.costsZone(
              otherZones(now.members(), member, sites),
              zone(sites.get(member)),
              zone(sites.get(node)))
          && (best == null || isBetterDonor(now.members(), member, best, counts, sites))) {
        best = member;
      }
    }
    return best;
  }

  private static <N extends Comparable<N>> boolean isBetterDonor(
      List<N> members, N member, N best, SpreadRule<N>.Counts counts, SortedMap<N, Site> sites) {
    boolean shares = sharesZone(members, member, sites);
    return shares == sharesZone(members, best, sites)
        ? counts.copiesAbove(member) > counts.copiesAbove(best)
        : shares;
  }

  private static <N extends Comparable<N>> boolean sharesZone(
      List<N> members, N member, SortedMap<N, Site> sites) {
    return otherZones(members, member, sites).contains(zone(sites.get(member)));
  }

  private static <N extends Comparable<N>> List<String> otherZones(
      List<N> members, N but, SortedMap<N, Site> sites) {
    List<String> zones = new ArrayList<>(members.size());
    for (N member : members) {
      if (!member.equals(but)) {
        zones.add(zone(sites.get(member)));
      }
    }
    return zones;
  }

  private static String zone(@Nullable Site site) {
    return site == null ? "" : site.zone();
  }

  private static boolean hasRoom(@Nullable Site site) {
    return site != null && site.hasRoom();
  }

  /** What every node has, and what would be fair. */
  private final class Counts {
    private final TreeMap<N, Integer> copies = new TreeMap<>();
    private final TreeMap<N, Integer> roles = new TreeMap<>();
    private final TreeMap<N, Double> fairCopies = new TreeMap<>();
    private final TreeMap<N, Double> fairRoles = new TreeMap<>();
    private final ToIntFunction<N> rolesMax;

    Counts(
        SortedMap<Integer, Placement<N>> present,
        SortedMap<N, Site> sites,
        List<N> backupsOnly,
        ToIntFunction<N> rolesMax) {
      this.rolesMax = rolesMax;
      long all = 0;
      for (Placement<N> placement : present.values()) {
        placement.members().forEach(member -> copies.merge(member, 1, Integer::sum));
        roles.merge(placement.primary(), 1, Integer::sum);
        all += placement.members().size();
      }
      ZoneShares shares = new ZoneShares(sites, present.size(), replicas, all);
      sites.forEach((node, site) -> fairCopies.put(node, shares.copiesOf(site)));
      TreeMap<N, Site> leaders = new TreeMap<>(sites);
      backupsOnly.forEach(leaders::remove);
      double size = leaders.values().stream().mapToDouble(Site::size).sum();
      leaders.forEach((node, site) -> fairRoles.put(node, site.size() / size * present.size()));
    }

    void change(Placement<N> from, Placement<N> to) {
      from.members().forEach(member -> copies.merge(member, -1, Integer::sum));
      to.members().forEach(member -> copies.merge(member, 1, Integer::sum));
      roles.merge(from.primary(), -1, Integer::sum);
      roles.merge(to.primary(), 1, Integer::sum);
    }

    double copiesAbove(N node) {
      return copies.getOrDefault(node, 0) - fairCopies.getOrDefault(node, 0.0);
    }

    private double rolesAbove(N node) {
      return roles.getOrDefault(node, 0) - fairRoles.getOrDefault(node, 0.0);
    }

    boolean lacksCopy(N node) {
      return copiesAbove(node) <= -1;
    }

    boolean mayGiveCopy(N node) {
      return copiesAbove(node) > 0;
    }

    boolean lacksRole(N node) {
      return rolesAbove(node) <= -1 && roles.getOrDefault(node, 0) < rolesMax.applyAsInt(node);
    }

    boolean mayGiveRole(N node) {
      return rolesAbove(node) > 0;
    }
  }
}
