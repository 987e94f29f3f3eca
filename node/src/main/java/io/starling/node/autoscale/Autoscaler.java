package io.starling.node.autoscale;

import io.starling.node.admin.NodeHealth;
import io.starling.node.autoscale.Action.Wait;
import io.starling.node.autoscale.Observation.Member;
import io.starling.node.autoscale.Removal.Phase;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One decision of the autoscaler. It keeps three rules:
 *
 * <ul>
 *   <li>A node is stopped only after all nodes of a healthy cluster have reported it as drained.
 *   <li>Every machine that may exist counts toward the maximum.
 *   <li>One node is removed at a time, and never below the minimum or the replica count.
 * </ul>
 */
public final class Autoscaler {
  /** Starts without a node after which the start command is taken to be broken. */
  private static final int OVERDUE_MAX = 2;

  /** A node reports the start or end of its drain within this time. */
  private static final long REPORT_DELAY_MILLIS = 15_000;

  private final AutoscaleSettings settings;
  private final Observation cluster;
  private final long nowMillis;
  private final AutoscaleState state;

  /** The state with the observation applied, and the action to take from it. */
  public record Decision(AutoscaleState state, Action action) {}

  private Autoscaler(
      AutoscaleSettings settings, AutoscaleState previous, Observation cluster, long nowMillis) {
    this.settings = settings;
    this.cluster = cluster;
    this.nowMillis = nowMillis;
    this.state =
        endRemoval(previous.with(previous.fleet().observe(cluster, overdueBeforeMillis())));
  }

  /**
   * @param nowMillis wall-clock time, because the state outlives the process
   */
  public static Decision decide(
      AutoscaleSettings settings, AutoscaleState state, Observation cluster, long nowMillis) {
    Autoscaler step = new Autoscaler(settings, state, cluster, nowMillis);
    return new Decision(step.state, step.next());
  }

  /** Ends a removal whose node has left, or whose drain an operator has undone. */
  private AutoscaleState endRemoval(AutoscaleState current) {
    Removal removal = current.removal();
    if (removal == null) {
      return current;
    }
    Machine node = removal.node();
    Optional<Member> live = cluster.member(node.id());
    if (live.isEmpty() && removal.phase() == Phase.STOPPED) {
      return current.removed(node);
    }
    boolean accepted = removal.phase() != Phase.REQUESTED && removal.phase() != Phase.CANCELLING;
    boolean abandoned =
        live.isPresent()
            ? accepted
                && live.get().health() == NodeHealth.ALIVE
                && nowMillis - removal.sinceMillis() > REPORT_DELAY_MILLIS
            : removal.phase() != Phase.STOPPING && isTimedOut(removal);
    return abandoned ? current.abandoned(node, nowMillis) : current;
  }

  private Action next() {
    boolean tooFew = serving() + joining() < clamp(cluster.advice().growTo());
    Removal removal = state.removal();
    if (removal != null) {
      Action action = continueRemoval(removal);
      return tooFew && action instanceof Wait ? grow() : action;
    }
    if (tooFew) {
      return grow();
    }
    if (joining() > 0) {
      return new Wait("waiting for %d started node(s) to join".formatted(joining()));
    }
    return serving() > clamp(cluster.advice().shrinkTo()) ? shrink() : new Wait("no change");
  }

  private Action grow() {
    Fleet fleet = state.fleet();
    long overdue = fleet.pending().size() - joining();
    if (cluster.absent().size() >= cluster.members().size()) {
      return new Wait("not starting a node: half or more of the nodes are unreachable");
    }
    if (!state.cancelled().isEmpty()
        && Math.abs(nowMillis - state.backoff().atMillis()) < REPORT_DELAY_MILLIS) {
      return new Wait("waiting for the cancelled drain to end");
    }
    if (overdue >= OVERDUE_MAX) {
      return new Wait(
          "not starting a node: %d started nodes never joined; remove their machines, then use --reset"
              .formatted(overdue));
    }
    if (fleet.size(cluster) >= settings.max()) {
      return new Wait(
          "not starting a node: --max is reached, counting %d that are draining, down or never joined (see --reset)"
              .formatted(fleet.size(cluster) - serving() - joining()));
    }
    return fleet.backoff().isOver(nowMillis)
        ? new Action.Start(fleet.starts() + 1, NodeChoice.zoneToGrow(settings, fleet, cluster))
        : new Wait("pausing after a failed start");
  }

  private Action shrink() {
    if (!obstacle().isEmpty()) {
      return new Wait("not removing a node: " + obstacle());
    }
    if (!state.backoff().isOver(nowMillis)) {
      return new Wait("pausing after a cancelled drain");
    }
    return NodeChoice.toRemove(settings, state, cluster)
        .<Action>map(Action.Drain::new)
        .orElseGet(
            () -> new Wait("not removing a node: each is protected or the last of its zone"));
  }

  private Action continueRemoval(Removal removal) {
    Optional<Member> live = cluster.member(removal.node().id());
    if (live.isEmpty()) {
      return removal.phase() == Phase.STOPPING
          ? stop(removal.node())
          : new Wait(removal.node() + " went down during its drain and will not be stopped");
    }
    Machine node = live.get().machine();
    boolean drained = live.get().health() == NodeHealth.DRAINED;
    return switch (removal.phase()) {
      case CANCELLING ->
          live.get().health() == NodeHealth.SUSPECT
              ? new Wait(node + " does not answer")
              : new Action.CancelDrain(node, "the drain did not succeed");
      case STOPPING, STOPPED ->
          drained ? stop(node) : new Wait("waiting for " + node + " to leave");
      case REQUESTED, DRAINING -> continueDrain(removal, node, drained);
    };
  }

  private Action continueDrain(Removal removal, Machine node, boolean drained) {
    if (serving() < clamp(cluster.advice().shrinkTo()) || NodeChoice.isProtected(settings, node)) {
      return new Action.CancelDrain(node, "the node is needed again");
    }
    if (!cluster.absent().isEmpty()) {
      return new Action.CancelDrain(node, "another node is down");
    }
    if (drained && obstacle().isEmpty()) {
      return stop(node);
    }
    if (isTimedOut(removal)) {
      return new Action.CancelDrain(node, "--drain-timeout has passed");
    }
    if (removal.phase() == Phase.REQUESTED && obstacle().isEmpty()) {
      return new Action.Drain(node);
    }
    return drained ? stop(node) : new Wait("waiting for " + node + " to drain");
  }

  private Action stop(Machine node) {
    // The stop command may find its machine by address.
    if (others().anyMatch(other -> other.machine().admin().equals(node.admin()))) {
      return new Wait("not stopping " + node + ": another node has its address (see --reset)");
    }
    if (!obstacle().isEmpty()) {
      return new Wait("not stopping " + node + ": " + obstacle());
    }
    return state.backoff().isOver(nowMillis)
        ? new Action.Stop(node)
        : new Wait("waiting for " + node + " to leave");
  }

  /** Why no node may be removed now; empty if one may. */
  private String obstacle() {
    if (!cluster.absent().isEmpty()) {
      return "node %.8s is down".formatted(cluster.absent().getFirst().id());
    }
    if (!cluster.problem().isEmpty()) {
      return cluster.problem();
    }
    return others()
        .filter(member -> member.maintenance() || member.health() != NodeHealth.ALIVE)
        .map(member ->
            member.machine()
                + " is "
                + (member.maintenance()
                    ? "due for maintenance"
                    : member.health().name().toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElse("");
  }

  /** The live nodes without the one that is being removed. */
  private Stream<Member> others() {
    Removal removal = state.removal();
    return cluster.members().stream()
        .filter(member -> removal == null || !member.machine().id().equals(removal.node().id()));
  }

  /**
   * Includes nodes that are down within their grace period, so that a restart starts no machine.
   */
  private long serving() {
    return others().filter(Member::counts).count()
        + cluster.absent().stream()
            .filter(node -> node.awaySeconds() < node.graceSeconds())
            .count();
  }

  private long joining() {
    return state.fleet().pending().stream()
        .filter(start -> start.atMillis() >= overdueBeforeMillis())
        .count();
  }

  private long overdueBeforeMillis() {
    return nowMillis - settings.joinTimeout().toMillis();
  }

  private boolean isTimedOut(Removal removal) {
    return nowMillis - removal.sinceMillis() > settings.drainTimeout().toMillis();
  }

  private int clamp(int nodes) {
    return Math.max(cluster.advice().replicas(), Math.clamp(nodes, settings.min(), settings.max()));
  }
}
