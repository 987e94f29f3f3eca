package io.starling.node.loop;

import io.starling.gossip.agreement.AgreementMessage;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.DispatcherHost;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.level.NodeLevel;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link RequestDispatcher} asks of its event loop.
 *
 * @param hot whether the reads of a segment are spread
 * @param retry has the dispatcher try again at the end of the turn
 */
record DispatcherContext(
    NodeId self,
    Shard shard,
    PeerSender peers,
    ShardOutput output,
    SealMeter seals,
    LoopTransactions transactions,
    NodeClock clock,
    NodeLevel level,
    IntPredicate hot,
    Runnable retry)
    implements DispatcherHost {

  @Override
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now) {
    return shard.submit(request, reply, now);
  }

  @Override
  public boolean send(NodeId to, ForwardMessage message) {
    return peers.send(to, message);
  }

  @Override
  public long send(NodeId to, RequestRun run, long requests, long firstId, int idStep) {
    long left = peers.bundle(to, run, requests, firstId, idStep);
    return left == 0 ? 0 : DispatcherHost.super.send(to, run, left, firstId, idStep);
  }

  @Override
  public @Nullable NodeId primaryOf(int segment) {
    Replica replica = shard.replica(segment);
    return replica == null ? null : replica.configuration().primary();
  }

  @Override
  public void heard(NodeId node, Now now) {
    shard.heard(node, now);
  }

  @Override
  public SegmentPause pauseOf(int segment) {
    return shard.pauseOf(segment);
  }

  @Override
  public boolean isSilent(NodeId node) {
    return shard.isSilent(node, clock.now());
  }

  @Override
  public void tellWhoLeads(NodeId asker, int segment) {
    Replica replica = shard.replica(segment);
    if (replica != null) {
      output.send(asker, new AgreementMessage.Decided(replica.configuration()));
    }
  }

  @Override
  public void answeredElsewhere(int segment) {
    if (seals.isWaiting()) {
      seals.served(segment, clock.monotonicNanos());
    }
  }

  @Override
  public @Nullable Reply readByLease(SegmentRequest request, Now now) {
    return shard.backupReads().answer(request, now);
  }

  @Override
  public ShortcutOutcome readByLease(
      RequestRun run, int index, @Nullable Shortcut shortcut, Now now) {
    return shard.backupReads().shortcut(run, index, shortcut, now);
  }

  @Override
  public boolean hasAcknowledged(int segment, Version write) {
    Replica replica = shard.replica(segment);
    return replica != null && replica.hasAcknowledged(write);
  }

  @Override
  public boolean lacksReadLease(int segment) {
    return shard.backupReads().lacksLease(segment);
  }

  @Override
  public @Nullable NodeId nearbyCopy(int segment) {
    return shard.backupReads().nearbyCopy(segment);
  }

  @Override
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now) {
    return shard.readConfirmed(request, receiver, now);
  }

  @Override
  public boolean spreadsReads(int segment) {
    return hot.test(segment);
  }

  @Override
  public void tryAgainSoon() {
    retry.run();
  }

  @Override
  public long nanos() {
    return clock.monotonicNanos();
  }

  @Override
  public Duration lockTimeout() {
    return output.commandServices().limits().lockTimeout();
  }

  @Override
  public long evaluationNanos() {
    return output.commandServices().evaluationNanos();
  }

  @Override
  public boolean reportsTimes() {
    return level.current() >= FeatureLevel.RESTORABLE;
  }

  @Override
  public void runLarge(SegmentRequest request, ReplyReceiver reply) {
    transactions.runLarge(request, reply);
  }

  /** Demand for the primary, if it is here: a backup would not be spared it by another place. */
  @Override
  public void turnedAway(SegmentRequest request) {
    Replica replica = shard.replica(request.segment());
    if (replica != null && replica.isPrimary() && !request.isMonitoring()) {
      replica.demand().turnedAway(request.arguments());
    }
  }
}
