package io.starling.node.control.placement;

import io.starling.forecast.shed.Placement;
import io.starling.forecast.shed.PlacementRule;
import io.starling.forecast.shed.PlacementRule.Leavers;
import io.starling.forecast.shed.Site;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveEvent.Refused;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Periodically computes each segment's target placement from this node's view of the cluster.
 * Primaries then move their segments towards it. Nodes usually compute the same result, but safety
 * does not depend on that.
 *
 * <p>Thread rule: call {@link #run} from one thread, {@link #leave} from any.
 */
public final class PlacementReconciler {
  private static final Duration SETTLE = Duration.ofSeconds(1);

  /** In which it gets round what a node says that was away. */
  private static final Duration NEWS = Duration.ofSeconds(3);

  private static final Duration REPAIR_WAIT = Duration.ofMinutes(10);

  /** Its multiples, less what is whole of them, lie evenly between 0 and 1, however many. */
  private static final double GOLDEN = 0.6180339887498949;

  private final NodeId self;
  private final int replicas;
  private final PlacementRule<NodeId> rule;
  private final KnownConfigurations configurations;
  private final Supplier<List<Member>> members;
  private final Function<NodeId, NodeLifecycle> others;

  private final Supplier<SortedMap<NodeId, Site>> sites;
  private final Refusals refusals = new Refusals();
  private final Successors successors = new Successors();
  private final Presence presence;
  private final MoveGuard guard;
  private final Duration grace;
  private final Duration evacuation;

  /** When this node was last not degraded. */
  private long healthyAtNanos;

  /**
   * Since when somebody is awaited to whom a node that is emptied by force could give its copies:
   * that one restarts is no reason to go on with fewer.
   */
  private @Nullable Long awaitedSinceNanos;

  private @Nullable Situation situation;
  private SortedMap<Integer, Placement<NodeId>> desired = new TreeMap<>();
  private volatile NodeLifecycle own = NodeLifecycle.STAYS;
  private volatile NodeLifecycle maintenance = NodeLifecycle.STAYS;
  private boolean rolesFirst;
  private SortedSet<NodeId> far = Collections.emptySortedSet();
  private SortedMap<Integer, Placement<NodeId>> result = Collections.emptySortedMap();

  /** The version of the configurations for which the result may be reused; -1 if for none. */
  private long resultVersion = -1;

  private volatile SortedMap<NodeId, Duration> away =
      Collections.unmodifiableSortedMap(new TreeMap<>());

  private volatile SortedMap<NodeId, Duration> graces = Collections.emptySortedMap();

  /** All that the rule looks at: it is asked again only when something of it has changed. */
  private record Situation(
      SortedMap<Integer, List<NodeId>> present,
      List<NodeId> live,
      List<NodeId> yielding,
      Leavers<NodeId> leavers,
      Leavers<NodeId> leaversAtAnyCost,
      SortedMap<NodeId, Site> sites,
      SortedMap<Integer, List<NodeId>> refusals,
      StopQuorum stops) {}

  /**
   * @param replicas members that a segment should have
   * @param grace how long a member may be away before it is replaced
   * @param evacuation in which this node gives up its primary roles if it ails: who takes them
   *     grows into its load
   * @param members who is in the cluster now
   * @param others what the other nodes have said of it
   * @param restarts the time that a node has announced for its restart
   * @param sites where nodes stand, and how large they are, as far as that is known
   */
  public PlacementReconciler(
      NodeId self,
      int replicas,
      Duration grace,
      Duration evacuation,
      KnownConfigurations configurations,
      Supplier<List<Member>> members,
      Function<NodeId, NodeLifecycle> others,
      Function<NodeId, Duration> restarts,
      Supplier<SortedMap<NodeId, Site>> sites) {
    this.self = self;
    this.replicas = replicas;
    this.rule = new PlacementRule<>(replicas, NodeId::low);
    this.configurations = configurations;
    this.members = members;
    this.others = others;
    this.sites = sites;

    this.grace = grace;
    this.evacuation = evacuation;
    this.presence = new Presence(SETTLE, grace, restarts);
    this.guard = new MoveGuard(self, replicas, this::leaveOf);
  }

  /** It knows the cluster as of the last {@link #run}; use it on that thread. */
  public MoveGuard guard() {
    return guard;
  }

  /** From now on this node means to leave, or to stay after all. */
  public void leave(NodeLifecycle how) {
    own = how;
  }

  /**
   * Sets what a maintenance window requires of this node. Call it from the thread of {@link #run}.
   *
   * @param rolesFirst whether primary roles go to backups without waiting for the copies to move
   */
  public void maintenance(NodeLifecycle lifecycle, boolean rolesFirst) {
    this.maintenance = lifecycle;
    this.rolesFirst = rolesFirst;
  }

  /** Sets the nodes that get a leaving node's roles only if no other member can take them. */
  public void avoidAsPrimaries(SortedSet<NodeId> nodes) {
    far = nodes;
  }

  public boolean isInMaintenance() {
    return maintenance.isLeaving();
  }

  /** Whether this node means to stay. A drain or shutdown takes precedence over maintenance. */
  public NodeLifecycle own() {
    NodeLifecycle ordered = own;
    boolean yields = ordered == NodeLifecycle.STAYS || ordered.isForHealth();
    return yields && isInMaintenance() ? maintenance : ordered;
  }

  /** Whether a node means to stay, as far as it has told. */
  public NodeLifecycle leaveOf(NodeId node) {
    return node.equals(self) ? own() : others.apply(node);
  }

  /** Returns the desired placement of each segment. */
  public SortedMap<Integer, Placement<NodeId>> run(long nowNanos) {
    healthyAtNanos = own.isForHealth() ? healthyAtNanos : nowNanos;
    ConfigurationIndex known = configurations.index();
    SortedMap<Integer, List<NodeId>> present = known.members();
    TreeSet<NodeId> placed = new TreeSet<>(known.copies().keySet());
    presence.observe(members.get(), placed, nowNanos);
    guard.observe(members.get(), placed);
    graces = presence.graces(nowNanos);
    noteAway(nowNanos);
    List<NodeId> live =
        presence.live(nowNanos).stream().filter(node -> !leaveOf(node).isLeaving()).toList();
    Leavers<NodeId> leavers = leavers(placed, live, nowNanos);
    Situation now =
        new Situation(
            present,
            live,
            presence.live(nowNanos).stream()
                .filter(node -> leaveOf(node) == NodeLifecycle.YIELDS)
                .toList(),
            leavers,
            new Leavers<>(
                leavers.gone().stream().filter(guard::mayCostZone).toList(), leavers.forced()),
            sites.get(),
            refusals.now(nowNanos),
            StopQuorum.of(members.get(), this::leaveOf));
    if (!now.equals(situation)) {
      desired = desired(present, now.leavers, now);
      keepZones(now);
      keepMajorities(now);
      resultVersion = -1;
    }
    situation = now;
    if (own().drains()) {
      successors.observe(live, this::leads);
    } else {
      successors.clear();
    }
    boolean steady =
        !rolesFirst
            && placed.stream().allMatch(node -> live.contains(node) || now.yielding.contains(node));
    if (!steady || resultVersion != known.version()) {
      result = Collections.unmodifiableSortedMap(keepPrimaries(desired, now, nowNanos));
      resultVersion = steady ? known.version() : -1;
    }
    return result;
  }

  private SortedMap<Integer, Placement<NodeId>> desired(
      SortedMap<Integer, List<NodeId>> segments, Leavers<NodeId> leavers, Situation now) {
    return rule.desired(segments, now.live, now.yielding, leavers, now.sites, now.refusals);
  }

  /** A degraded node keeps the copies that the guard does not let go. */
  private void keepZones(Situation now) {
    if (now.leavers.equals(now.leaversAtAnyCost)) {
      return;
    }
    SortedMap<Integer, Placement<NodeId>> needed = desired(now.present, now.leaversAtAnyCost, now);
    // A segment of which no member may lead has no such placement, and is judged by its members.
    now.present.forEach((segment, members) -> {
      Placement<NodeId> without = needed.get(segment);
      List<NodeId> before = without == null ? members : without.members();
      desired.compute(
          segment,
          (_, planned) ->
              planned != null && guard.keepsZones(before, planned.members()) ? planned : without);
    });
  }

  private boolean leads(int segment) {
    Configuration known = configurations.of(segment);
    return known != null && known.primary().equals(self);
  }

  /** Replaces stopping members one by one, until each segment has a majority without them. */
  private void keepMajorities(Situation now) {
    for (NodeId node : now.stops.stopping()) {
      TreeMap<Integer, List<NodeId>> endangered = new TreeMap<>();
      now.present.forEach((segment, members) -> {
        Placement<NodeId> planned = desired.get(segment);
        List<NodeId> next = planned == null ? members : planned.members();
        if (next.contains(node) && now.stops.isEndangered(next)) {
          endangered.put(segment, next);
        }
      });
      desired.putAll(desired(endangered, new Leavers<>(List.of(node), List.of()), now));
    }
  }

  /**
   * The under-replicated segments that get a copy on this node, now or once their absent members
   * are replaced. Call it after {@link #run}, on its thread.
   *
   * @param foundedReplicas of the cluster; primaries may not share a higher setting of this node
   *     yet
   * @return empty while this node knows too little of the cluster to tell
   */
  public Optional<List<Integer>> missingCopies(int foundedReplicas, long nowNanos) {
    ConfigurationIndex known = configurations.index();
    if (known.all().size() < configurations.segmentCount()) {
      return Optional.empty();
    }
    List<NodeId> present = presence.thereFor(Duration.ZERO, nowNanos);
    TreeMap<Integer, List<NodeId>> lacking = new TreeMap<>(known.members());
    lacking
        .values()
        .removeIf(group ->
            group.contains(self)
                || group.stream().filter(present::contains).count()
                    >= Math.min(replicas, Math.max(foundedReplicas, group.size())));
    if (!lacking.isEmpty() && !presence.live(nowNanos).contains(self)) {
      return Optional.empty();
    }
    List<NodeId> absent =
        known.copies().keySet().stream().filter(node -> !present.contains(node)).toList();
    // A node that only restarts is assigned the same copies afterwards.
    List<NodeId> targets = present.stream().filter(node -> !leaveOf(node).drains()).toList();
    return Optional.of(
        rule.desired(lacking, targets, absent, sites.get()).entrySet().stream()
            .filter(each -> each.getValue().members().contains(self))
            .map(Map.Entry::getKey)
            .toList());
  }

  /** Something has become of a move that this node has begun; in the thread of runs. */
  public void happened(MoveEvent event, long nowNanos) {
    if (event instanceof Refused refused) {
      MoveKind kind = refused.move().wanted().kind();
      if (kind == MoveKind.FILL || kind == MoveKind.DRAIN) {
        refusals.refused(refused.move().segment(), refused.by(), nowNanos);
      }
    }
  }

  private Leavers<NodeId> leavers(SortedSet<NodeId> placed, List<NodeId> live, long nowNanos) {
    List<NodeId> gone = presence.gone(nowNanos);
    Stream<NodeId> dead = placed.stream().filter(gone::contains);
    Stream<NodeId> emptied =
        placed.stream()
            .filter(node -> !gone.contains(node) && leaveOf(node).drains())
            .filter(node -> leaveOf(node) != NodeLifecycle.AILS || awaitedBy(node).isEmpty());
    // An order that was taken back meanwhile must cost no segment its copies.
    List<NodeId> heard = presence.thereFor(NEWS, nowNanos);
    List<NodeId> forced =
        placed.stream()
            .filter(node -> leaveOf(node) == NodeLifecycle.EVACUATES)
            .filter(node -> heard.contains(node) || gone.contains(node))
            .toList();
    boolean othersMayReturn =
        placed.stream()
            .filter(node -> !live.contains(node) && !gone.contains(node))
            .map(this::leaveOf)
            .anyMatch(leave -> leave != NodeLifecycle.DRAINS && leave != NodeLifecycle.EVACUATES);
    return new Leavers<>(
        Stream.concat(dead, emptied).toList(),
        isWorthWaiting(!forced.isEmpty() && othersMayReturn, nowNanos) ? List.of() : forced);
  }

  private boolean isWorthWaiting(boolean othersMayReturn, long nowNanos) {
    Long since = awaitedSinceNanos;
    if (!othersMayReturn) {
      awaitedSinceNanos = null;
      return false;
    }
    if (since == null) {
      awaitedSinceNanos = nowNanos;
      return true;
    }
    Duration longest = graces.values().stream().max(Duration::compareTo).orElse(grace);
    return nowNanos - since < longest.toNanos();
  }

  private void noteAway(long nowNanos) {
    TreeMap<NodeId, Duration> now = new TreeMap<>();
    presence.awayNanos(nowNanos).forEach((node, nanos) -> now.put(node, Duration.ofNanos(nanos)));
    away = Collections.unmodifiableSortedMap(now);
  }

  /** Members of segments that are not there, and for how long; for any thread. */
  public SortedMap<NodeId, Duration> away() {
    return away;
  }

  /**
   * The absent members for whose copies a node's evacuation leaves room. A failing disk does not
   * wait for a repair that cannot end. Call it on the thread of {@link #run}.
   */
  public List<NodeId> awaitedBy(NodeId evacuee) {
    SortedMap<NodeId, Duration> absent = away;
    return absent.entrySet().stream()
        .filter(each ->
            !guard.hasFailingDisk(evacuee)
                || each.getValue().compareTo(graceOf(each.getKey()).plus(REPAIR_WAIT)) < 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** How long a member may be away in all before its copies are replaced; for any thread. */
  public Duration graceOf(NodeId node) {
    return graces.getOrDefault(node, grace);
  }

  /** Whoever is away will not come back: its copies are replaced now; in the thread of runs. */
  public void forget(NodeId node, long nowNanos) {
    presence.forget(node, nowNanos);
  }

  /**
   * Who leads next if only the role is passed on, which takes no time; null if no other member is
   * there.
   */
  private static @Nullable NodeId successor(
      Configuration known, Placement<NodeId> placement, List<NodeId> live) {
    List<NodeId> able = known.members().stream().filter(live::contains).toList();
    return able.contains(placement.primary())
        ? placement.primary()
        : able.stream().findFirst().orElse(null);
  }

  /** The live nodes, without the far ones if that leaves any of these members. */
  private List<NodeId> nearest(List<NodeId> members, List<NodeId> live) {
    if (far.isEmpty()) {
      return live;
    }
    List<NodeId> near =
        members.stream().filter(node -> live.contains(node) && !far.contains(node)).toList();
    return near.isEmpty() ? live : near;
  }

  /** The primary that the rule has chosen, unless it is far and another member is not. */
  private NodeId firstPrimary(Placement<NodeId> placement, List<NodeId> live) {
    NodeId chosen = placement.primary();
    List<NodeId> able = nearest(placement.members(), live);
    return far.contains(chosen) && live.contains(chosen) && !able.contains(chosen)
        ? able.getFirst()
        : chosen;
  }

  /** Whether it is this segment's turn to leave a node that ails. */
  private boolean isDue(int segment, long nowNanos) {
    return own == NodeLifecycle.YIELDS
        || nowNanos - healthyAtNanos >= GOLDEN * segment % 1 * evacuation.toNanos();
  }

  /**
   * Who leads and can go on leading stays: whom load should lead elsewhere is no question of it.
   */
  private SortedMap<Integer, Placement<NodeId>> keepPrimaries(
      SortedMap<Integer, Placement<NodeId>> placements, Situation now, long nowNanos) {
    List<NodeId> live = now.live;
    boolean drains = own().drains();
    TreeMap<Integer, Placement<NodeId>> kept = new TreeMap<>();
    TreeMap<NodeId, NodeLifecycle> lifecycles = new TreeMap<>();
    placements.forEach((segment, placement) -> {
      Configuration known = configurations.of(segment);
      if (known != null
          && ((rolesFirst && known.primary().equals(self))
              || lifecycles.computeIfAbsent(known.primary(), this::leaveOf).isForHealth())) {
        boolean waits = known.primary().equals(self) && !rolesFirst && !isDue(segment, nowNanos);
        NodeId successor =
            waits ? self : successor(known, placement, nearest(known.members(), live));
        if (successor != null) {
          kept.put(segment, new Placement<>(successor, known.members()));
          return;
        }
      }
      boolean leads =
          known != null
              && live.contains(known.primary())
              && placement.members().contains(known.primary());
      NodeId primary = known != null && leads ? known.primary() : firstPrimary(placement, live);
      if (drains && known != null && known.primary().equals(self)) {
        primary =
            successors.of(
                segment,
                new Placement<>(primary, placement.members()),
                nearest(placement.members(), live),
                now.sites);
      }
      kept.put(segment, new Placement<>(primary, placement.members()));
    });
    return kept;
  }
}
