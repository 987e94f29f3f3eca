package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.plans.PlanFile.Entry;
import io.starling.forecast.shed.Placement;
import io.starling.node.admin.NodeHealth;
import io.starling.node.admin.NodeReport;
import io.starling.node.cli.CommandFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;

/** Follows the moves of a plan, one after the other, from where the copies of a cluster are. */
final class PlanCheck {
  /** More is no plan, and would need a large cluster to be tried in. */
  private static final int MOVES_OF_A_SEGMENT_MAX = 8;

  private final KnownCluster cluster;
  private final TreeMap<Integer, Placement<String>> placements;
  private final TreeMap<Integer, Integer> moves = new TreeMap<>();

  private PlanCheck(KnownCluster cluster) {
    this.cluster = cluster;
    this.placements = new TreeMap<>(cluster.placements());
  }

  /**
   * The steps of a plan.
   *
   * @throws CommandFailedException with a line for each move that cannot be made
   */
  static List<Step> follow(PlanFile plan, KnownCluster cluster) throws CommandFailedException {
    PlanCheck check = new PlanCheck(cluster);
    List<Step> steps = new ArrayList<>();
    List<String> complaints = new ArrayList<>();
    int number = 0;
    for (Entry entry : plan.moves()) {
      number++;
      try {
        steps.add(check.follow(number, entry));
      } catch (CommandFailedException refused) {
        complaints.add(
            "move %d, of segment %d: %s".formatted(number, entry.segment(), refused.getMessage()));
      }
    }
    if (!complaints.isEmpty()) {
      throw new CommandFailedException(String.join("\n", complaints));
    }
    return steps;
  }

  private Step follow(int number, Entry entry) throws CommandFailedException {
    Placement<String> now = now(entry.segment());
    if (entry.to().isEmpty()) {
      throw new CommandFailedException(
          "no target node is given; a plan cannot remove %s"
              .formatted(now.members().size() == 1 ? "the last replica" : "a replica"));
    }
    String to = cluster.called(entry.to());
    String from = entry.from().isEmpty() ? now.primary() : cluster.called(entry.from());
    Boolean written = entry.copy();
    boolean copy = written == null ? !now.members().contains(to) : written;
    Placement<String> after = copy ? withCopy(now, from, to) : withRole(now, from, to);
    placements.put(entry.segment(), after);
    long bytes = entry.bytes() > 0 ? entry.bytes() : cluster.bytesOfACopy(from);
    return new Step(number, entry.segment(), copy, from, to, copy ? bytes : 0, after);
  }

  private Placement<String> now(int segment) throws CommandFailedException {
    Placement<String> now = placements.get(segment);
    if (now == null) {
      throw new CommandFailedException(
          placements.isEmpty()
              ? "the queried node knows no segments yet"
              : "no such segment; the highest is " + placements.lastKey());
    }
    if (!cluster.isWhole(Objects.requireNonNull(cluster.placements().get(segment)))) {
      throw new CommandFailedException(
          "not all of its %d replicas are available; see `starling status`"
              .formatted(cluster.replicas()));
    }
    if (moves.merge(segment, 1, Integer::sum) > MOVES_OF_A_SEGMENT_MAX) {
      throw new CommandFailedException(
          "the plan already moves it %d times; give only its final placement"
              .formatted(MOVES_OF_A_SEGMENT_MAX));
    }
    return now;
  }

  private Placement<String> withCopy(Placement<String> now, String from, String to)
      throws CommandFailedException {
    if (!now.members().contains(from)) {
      throw new CommandFailedException(
          "%s has no replica of it at this step; %s"
              .formatted(KnownCluster.shortened(from), holders(now)));
    }
    if (now.members().contains(to)) {
      throw new CommandFailedException(
          "%s already has a replica, so only %d of %d would remain"
              .formatted(
                  KnownCluster.shortened(to), now.members().size() - 1, now.members().size()));
    }
    refuseLeaver(to);
    List<String> members = new ArrayList<>(now.members());
    members.remove(from);
    members.add(to);
    return new Placement<>(now.primary().equals(from) ? to : now.primary(), members);
  }

  private Placement<String> withRole(Placement<String> now, String from, String to)
      throws CommandFailedException {
    if (!now.members().contains(to)) {
      throw new CommandFailedException(
          "%s has no replica of it and cannot become its primary; %s"
              .formatted(KnownCluster.shortened(to), holders(now)));
    }
    if (now.primary().equals(to) || !now.primary().equals(from)) {
      throw new CommandFailedException(
          "its primary at this step is %s".formatted(KnownCluster.shortened(now.primary())));
    }
    refuseLeaver(to);
    return new Placement<>(to, now.members());
  }

  private void refuseLeaver(String to) throws CommandFailedException {
    NodeReport node = Objects.requireNonNull(cluster.nodes().get(to));
    if (node.health() != NodeHealth.ALIVE) {
      throw new CommandFailedException(
          "%s is %s and accepts no segments"
              .formatted(
                  KnownCluster.shortened(to), node.health().name().toLowerCase(Locale.ROOT)));
    }
  }

  private static String holders(Placement<String> now) {
    return "replicas are on "
        + String.join(", ", now.members().stream().map(KnownCluster::shortened).toList());
  }
}
