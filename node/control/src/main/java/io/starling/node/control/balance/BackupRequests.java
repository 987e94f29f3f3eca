package io.starling.node.control.balance;

import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeReport;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A backup cannot move its own copy, so it asks the primary every second. The primary does not
 * answer: a request that its reports do not show within a timeout is given up.
 */
final class BackupRequests {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final BalancerState state;
  private final Balancer.Output output;

  /** By segment, when its request was made or last seen running. */
  private final TreeMap<Integer, Long> seenNanos = new TreeMap<>();

  BackupRequests(BalancerState state, Balancer.Output output) {
    this.state = state;
    this.output = output;
  }

  /** Sends the request for a new decision, unless this node is the primary. */
  void started(PendingDecision decision, long nowNanos) {
    if (decision.wanted() == null) {
      seenNanos.put(decision.move().segment(), nowNanos);
      send(decision);
    }
  }

  /** Repeats the open requests, and returns those that it has given up. */
  List<PendingDecision> tick(BalancerInput around, long nowNanos, long nowMillis) {
    seenNanos.keySet().removeIf(segment -> !state.pending.concern(segment));
    if (seenNanos.isEmpty()) {
      return List.of();
    }
    List<PendingDecision> ignored = new ArrayList<>();
    for (PendingDecision decision :
        state.pending.all().stream().filter(each -> each.wanted() == null).toList()) {
      int segment = decision.move().segment();
      if (mayBeRunning(decision, around)) {
        seenNanos.put(segment, nowNanos);
      }
      if (nowNanos - seenNanos.getOrDefault(segment, nowNanos) <= TIMEOUT.toNanos()) {
        send(decision);
      } else if (state.pending.giveUp(segment, decision.target(), nowNanos) != null) {
        ignored.add(decision);
        state.memory.ignored(segment, nowMillis);
        state.log.note(
            segment,
            "move to " + decision.target() + " abandoned: the primary is not carrying it out",
            nowMillis);
      }
    }
    return Collections.unmodifiableList(ignored);
  }

  private void send(PendingDecision decision) {
    Configuration known = decision.from();
    output.send(known.primary(), new ShedWanted(known.segment(), known.epoch(), decision.target()));
  }

  private static boolean mayBeRunning(PendingDecision decision, BalancerInput around) {
    MovesReport moves =
        around.report(decision.from().primary()).map(NodeReport::moves).orElse(MovesReport.NONE);
    return moves.underWay() > moves.first().size()
        || moves.first().stream().anyMatch(move -> move.segment() == decision.move().segment());
  }

  /** On the primary: accepts a request, unless it knows of an obstacle that the backup may not. */
  Optional<PendingDecision> receive(
      NodeId from, ShedWanted request, BalancerInput around, long nowNanos, long nowMillis) {
    int segment = request.segment();
    Configuration known = around.configurations().get(segment);
    if (known == null
        || known.epoch() != request.epoch()
        || !known.primary().equals(state.self)
        || !known.hasMember(from)
        || from.equals(state.self)
        || known.hasMember(request.to())
        || state.pending.concern(segment)
        || !around.stays(request.to())
        || isRuledOut(request, from, around, nowMillis)) {
      return Optional.empty();
    }
    MoveCopy<NodeId> move = new MoveCopy<>(segment, from, request.to());
    PendingDecision decision =
        new PendingDecision(
            move,
            known,
            PendingDecision.wanted(state.self, move, known, around.bytes(segment)),
            request.to(),
            new Correction(request.to(), ResourceVector.ZERO, ResourceVector.ZERO),
            PendingDecision.limit(move, nowNanos));
    state.pending.put(decision);
    return Optional.of(decision);
  }

  private boolean isRuledOut(
      ShedWanted request, NodeId backup, BalancerInput around, long nowMillis) {
    SegmentMemory memory = state.memory;
    int segment = request.segment();
    if (!state.needsRelief(around.load(backup))) {
      return memory.isFrozen(segment, nowMillis)
          || memory.refusedBy(segment).contains(request.to());
    }
    boolean frozen =
        around.load(backup).isSaturated()
            ? memory.isFrozenUnderSaturation(segment, nowMillis)
            : memory.isFrozenUnderOverload(segment, nowMillis);
    return frozen
        || memory
            .refusedUnderOverload(
                segment, node -> MoveEvaluator.isHealthy(around.load(node)), nowMillis)
            .contains(request.to());
  }
}
