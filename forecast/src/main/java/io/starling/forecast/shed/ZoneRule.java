package io.starling.forecast.shed;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Parts copies of a segment that share a zone though another zone has none of them: what nodes that
 * joined zone by zone leave behind, and a zone that was lost and is back. Nothing is missing then,
 * so whoever asks takes one step after the other.
 *
 * <p>Laws: a step leaves the copies in one zone more than before, so steps come to rest; it takes
 * no copy from the primary.
 *
 * @param <N> the name of a node
 */
public final class ZoneRule<N extends Comparable<N>> {
  private final ToLongFunction<N> hash;

  /**
   * @param hash spreads names over all 64-bit numbers; the same on all nodes
   */
  public ZoneRule(ToLongFunction<N> hash) {
    this.hash = hash;
  }

  /**
   * Whether copies share a zone though another zone has none.
   *
   * @param zones that there are
   */
  public static boolean isCrowded(List<String> zonesOfCopies, int zones) {
    long taken = zonesOfCopies.stream().distinct().count();
    return taken < zonesOfCopies.size() && taken < zones;
  }

  /** Whether copies are in fewer zones after a move than before it. */
  public static boolean costsZone(Collection<String> before, Collection<String> after) {
    return after.stream().distinct().count() < before.stream().distinct().count();
  }

  /** The same for a move of one copy, given the zones of the others. */
  public static boolean costsZone(Collection<String> others, String from, String to) {
    return others.contains(to) && !others.contains(from);
  }

  /**
   * Where a segment is better off; empty if it is well where it is, or no zone without a copy has a
   * node for it.
   *
   * @param sites of the nodes that are there and stay
   * @param copies that each node has, of all segments
   * @param refusedBy nodes that are not to be asked
   */
  public Optional<Placement<N>> step(
      int segment,
      Placement<N> now,
      SortedMap<N, Site> sites,
      Function<N, Integer> copies,
      Collection<N> refusedBy) {
    if (!sites.keySet().containsAll(now.members())) {
      return Optional.empty();
    }
    List<String> taken = now.members().stream().map(member -> zone(sites, member)).toList();
    Comparator<N> byShare = Comparator.comparingDouble(member -> share(member, sites, copies));
    Optional<N> donor =
        now.members().stream()
            .filter(member -> !member.equals(now.primary()))
            .filter(member -> Collections.frequency(taken, zone(sites, member)) > 1)
            .max(byShare.thenComparing(Comparator.naturalOrder()));
    List<N> able =
        sites.keySet().stream()
            .filter(node -> !taken.contains(zone(sites, node)))
            .filter(node -> site(sites, node).hasRoom() && !refusedBy.contains(node))
            .toList();
    return donor.flatMap(
        leaves -> newcomer(segment, able, sites, copies).map(node -> replaced(now, leaves, node)));
  }

  private static <N extends Comparable<N>> Placement<N> replaced(
      Placement<N> now, N leaves, N newcomer) {
    List<N> members = new ArrayList<>(now.members());
    members.remove(leaves);
    members.add(newcomer);
    return new Placement<>(now.primary(), members);
  }

  /** Of those that have no more than others the one that the segment prefers; of all, otherwise. */
  private Optional<N> newcomer(
      int segment, List<N> able, SortedMap<N, Site> sites, Function<N, Integer> copies) {
    double mean =
        sites.keySet().stream().mapToDouble(node -> share(node, sites, copies)).average().orElse(0);
    List<N> ranked = Rendezvous.ranked(segment, able, hash, node -> site(sites, node).size());
    return ranked.stream()
        .filter(node -> share(node, sites, copies) <= mean)
        .findFirst()
        .or(() -> ranked.stream().findFirst());
  }

  private static <N extends Comparable<N>> double share(
      N node, SortedMap<N, Site> sites, Function<N, Integer> copies) {
    return copies.apply(node) / site(sites, node).size();
  }

  private static <N> String zone(SortedMap<N, Site> sites, N node) {
    return site(sites, node).zone();
  }

  private static <N> Site site(SortedMap<N, Site> sites, N node) {
    Site site = sites.get(node);
    if (site == null) {
      throw new IllegalArgumentException("node " + node + " is not among " + sites.keySet());
    }
    return site;
  }
}
