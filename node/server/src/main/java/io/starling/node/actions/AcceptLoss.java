package io.starling.node.actions;

import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.recovery.SegmentList;
import io.starling.node.replication.Replica;
import io.starling.node.replication.TotalLoss;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code accept-loss}: an operator says that a node never returns. Segments of which no majority of
 * sound copies is left then open without it; what only that node held is lost. Without a node, it
 * opens the segments that have lost all their copies.
 */
public final class AcceptLoss implements AdminAction {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptLoss.class);
  private static final int PREFIX_LENGTH_MIN = 8;

  private final NodeLoops loops;
  private final KnownConfigurations configurations;
  private final Supplier<List<NodeId>> present;

  /**
   * @param present the nodes that are there now
   */
  public AcceptLoss(
      NodeLoops loops, KnownConfigurations configurations, Supplier<List<NodeId>> present) {
    this.loops = loops;
    this.configurations = configurations;
    this.present = present;
  }

  @Override
  public Outcome perform(Map<String, String> parameters) {
    String named = parameters.getOrDefault("node", "");
    String segment = parameters.getOrDefault("segment", "all");
    boolean all = "true".equals(parameters.get("all"));
    boolean totalLoss = !parameters.containsKey("node") && all == segment.equals("all");
    if ((!totalLoss && named.length() < PREFIX_LENGTH_MIN) || !segment.matches("all|\\d{1,5}")) {
      return new Refused(
          "expected {\"node\": ID, \"segment\": NUMBER or \"all\"}, or for lost segments"
              + " {\"segment\": NUMBER} or {\"all\": \"true\"}");
    }
    if (!segment.equals("all") && Integer.parseInt(segment) >= configurations.segmentCount()) {
      return new Refused(
          "there is no segment %s: the last one is %d"
              .formatted(segment, configurations.segmentCount() - 1));
    }
    OptionalInt only =
        segment.equals("all") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(segment));
    if (totalLoss) {
      return acceptTotalLoss(only);
    }
    List<NodeId> found =
        configurations.members().values().stream()
            .flatMap(List::stream)
            .distinct()
            .filter(id -> id.toHex().startsWith(named))
            .toList();
    if (found.size() != 1) {
      return new Refused(found.size() + " segment members match " + named);
    }
    if (present.get().contains(found.get(0))) {
      return new Refused(
          "node "
              + named
              + " is still running: stop it first, or keep it in service. For segments that lost"
              + " all their copies, give --segment or --all instead");
    }
    return accept(found.get(0), segment, only);
  }

  private Outcome acceptTotalLoss(OptionalInt only) {
    List<Integer> accepted =
        LoopCalls.onReplicas(loops, replica -> acceptIfMeant(replica, only)).stream()
            .flatMap(Optional::stream)
            .toList();
    if (accepted.isEmpty()) {
      return new Done("nothing to accept on this node");
    }
    LOG.warn("An operator accepted the loss of {}", SegmentList.of(accepted));
    return new Done("accepted the loss of " + SegmentList.of(accepted));
  }

  private static Optional<Integer> acceptIfMeant(Replica replica, OptionalInt only) {
    boolean meant = only.isEmpty() || only.getAsInt() == replica.segment();
    return meant && TotalLoss.accept(replica) ? Optional.of(replica.segment()) : Optional.empty();
  }

  private Outcome accept(NodeId node, String segment, OptionalInt only) {
    for (NodeLoop loop : loops.all()) {
      loop.run(() -> loop.acceptLoss(node, only));
    }
    long closed = closed(node, only);
    String warning =
        ("; %d of them stay closed because a majority of their members is down: restart one"
                    + " and run this")
                .formatted(closed)
            + " again, or see `starling recover --help`";
    return new Done(
        "accepted the loss of node %s, segments: %s%s"
            .formatted(node.toHex(), segment, closed == 0 ? "" : warning));
  }

  /** How many of the segments have no majority of members that could open them. */
  private long closed(NodeId lost, OptionalInt only) {
    List<NodeId> here = present.get();
    return configurations.members().entrySet().stream()
        .filter(each -> only.isEmpty() || only.getAsInt() == each.getKey())
        .map(Map.Entry::getValue)
        .filter(members -> members.contains(lost))
        .filter(members -> 2 * members.stream().filter(here::contains).count() <= members.size())
        .count();
  }
}
