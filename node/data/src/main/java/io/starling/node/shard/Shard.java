package io.starling.node.shard;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.Shortcut;
import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.load.HotKeys;
import io.starling.node.quota.LoopQuota;
import io.starling.node.replication.CopyComparison;
import io.starling.node.replication.KeyspaceCounters;
import io.starling.node.replication.Replica;
import io.starling.node.replication.ReplicaContext;
import io.starling.node.replication.ReplicaLoad;
import io.starling.node.replication.ReplicaTicker;
import io.starling.node.replication.protocol.AilingNodes;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.replication.throttle.AcknowledgementTimes;
import io.starling.node.replication.throttle.HeartbeatDelays;
import io.starling.node.replication.throttle.MoveBucket;
import io.starling.node.replication.throttle.WaitingClients;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.driver.TransactionRecovery;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.TransactionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one loop. Every input begins a step with its own {@link Now}.
 *
 * <p>A node with {@code loopCount} loops keeps segment {@code s} on loop {@code s mod loopCount};
 * the other nodes need not have as many.
 */
public final class Shard {
  /** A loop counts as stalled if its ticks are further apart than a lease divided by this. */
  private static final int TICKS_LATE_DIVISOR = 3;

  private final LoopPlace place;
  private final ReplicaContext context;
  private final ShardOutput output;
  private final ReplicaTicker ticker;
  private final Heartbeats heartbeats;
  private final ReplicaTable replicas = new ReplicaTable();
  private final BackupReads backupReads;
  private final SnapshotCache snapshots = new SnapshotCache();

  /** The time of the last tick, or the end of the sleep that followed it. */
  private long tickedAtNanos;

  /**
   * Which of a node's loops this is.
   *
   * @param loop 0 to {@code loopCount - 1}
   * @param mayHaveGranted whether an earlier process of this node may have granted leases that are
   *     still valid
   */
  public record LoopPlace(NodeId self, int loop, int loopCount, boolean mayHaveGranted) {}

  public Shard(
      LoopPlace place,
      ReplicaSettings settings,
      ShardOutput output,
      RandomGenerator random,
      LoopQuota quota,
      Now now) {
    this.place = place;
    this.output = output;
    GrantedLeases granted =
        new GrantedLeases(settings.lease(), place.mayHaveGranted(), now.monotonicNanos());
    this.context = new ReplicaContext(place.self(), settings, output, random, quota, granted, now);
    this.ticker = new ReplicaTicker(context);
    this.backupReads = new BackupReads(context, replicas);
    this.heartbeats =
        new Heartbeats(place.loop(), place.loopCount(), context, output, replicas, random);
    this.tickedAtNanos = now.monotonicNanos();
  }

  /** Adds a segment with its stored record. Call it before {@link #start}. */
  public void add(SegmentRecord record, boolean hasCopy) {
    replicas.add(new Replica(context, record, hasCopy));
  }

  /** Called once, when all known segments were added. */
  public void start(Now now) {
    context.step(now);
    replicas.all().forEach(Replica::start);
  }

  /** Handles a Paxos message about a segment's next configuration. */
  public void receive(NodeId from, AgreementMessage message, Now now) {
    heard(from, now);
    Replica replica = replicas.get(message.segment());
    if (replica != null) {
      replica.receive(from, message);
    } else if (message instanceof AgreementMessage.Decided decided) {
      learn(decided.configuration(), now);
    }
    heartbeats.requestForNewPrimaries(now);
  }

  /** Handles a message of another replica. */
  public void receive(NodeId from, ReplicaMessage message, Now now) {
    heard(from, now);
    Replica replica = replicas.get(message.segment());
    if (replica != null) {
      replica.receive(from, message);
      if (context.wantsLeases()) {
        heartbeats.requestForNewPrimaries(now);
      }
    } else {
      output.send(from, new ReplicaMessage.ConfigurationWanted(message.segment(), message.epoch()));
    }
  }

  /** Handles a heartbeat or its answer. */
  public void receive(NodeId from, LeaseMessage message, Now now) {
    heard(from, now);
    heartbeats.receive(from, message, now.monotonicNanos());
  }

  /** The connection to a node broke. */
  public void disconnected(NodeId peer, Now now) {
    context.step(now);
    context.lost(peer);

    heartbeats.disconnected(peer);
    replicas.all().forEach(replica -> replica.disconnected(peer));
  }

  /** A node may soon be silent for a moment. */
  public void warnedOfPause(NodeId peer, Now now) {
    context.stalls().warned(peer, now.monotonicNanos());
  }

  /** Large values are moving between the nodes. */
  public void noteBulkTraffic() {
    context.noteBulkTraffic();
  }

  /** A message from a node has arrived, whether or not it is for this shard. */
  public void heard(NodeId from, Now now) {
    context.heard(from, now);
  }

  /** Adopts a configuration that came by gossip. */
  public void learn(Configuration decided, Now now) {
    context.step(now);
    Replica replica = replicas.get(decided.segment());
    if (replica != null) {
      replica.learn(decided);
      heartbeats.requestForNewPrimaries(now);
    } else {
      replicas.add(Replica.learned(context, decided));
      output.happened(new ReplicaEvent.Adopted(decided));
    }
  }

  /** Evaluates a request, or returns why not and which node to try. */
  public Evaluation submit(SegmentRequest request, ReplyReceiver reply, Now now) {
    context.step(now);
    Replica replica = replicas.get(request.segment());
    return replica == null
        ? new Evaluation.NotServed(Evaluation.Reason.NO_COPY, null)
        : replica.submit(request, reply);
  }

  /** Offers a request of a run to a shortcut; null if its command has none, or none may run now. */
  public ShortcutOutcome shortcut(
      RequestRun run, int index, @Nullable Shortcut shortcut, Deferral deferral, Now now) {
    context.step(now);
    Replica replica = replicas.get(run.segment(index));
    return replica == null
        ? ShortcutOutcome.DECLINED
        : replica.shortcut(run, index, shortcut, deferral);
  }

  /**
   * Takes a read to answer from this node's copy once the primary confirms it. The primary is asked
   * at {@link #endTurn}.
   *
   * @return false if it cannot; the receiver is then not called
   */
  public boolean readConfirmed(SegmentRequest request, ReadReceiver receiver, Now now) {
    context.step(now);
    Replica replica = replicas.get(request.segment());
    return replica != null && replica.readConfirmed(request, receiver);
  }

  public BackupReads backupReads() {
    return backupReads;
  }

  /** Whether no message has come from a node for one lease time. */
  public boolean isSilent(NodeId node, Now now) {
    return context.peers().isSilent(node, now.monotonicNanos());
  }

  /**
   * Ends a turn of the loop: sends its writes, and asks primaries to confirm its reads. Call it
   * soon after {@link ShardOutput#endTurnSoon}.
   */
  public void endTurn(Now now) {
    context.step(now);
    context.endTurn();
  }

  /**
   * An operator accepts that a node will never return.
   *
   * @param segment the only segment to which this applies; empty for all
   */
  public void acceptLoss(NodeId node, OptionalInt segment) {
    context.acceptLoss(node, segment);
  }

  /** The disk went back in time: see {@link Replica#rollBack}. */
  public void rollBack(Now now, boolean restored, Runnable whenDurable) {
    context.step(now);
    context.setRepairing(true);
    int[] pending = {replicas.all().size() + 1};
    Runnable one =
        () -> {
          if (--pending[0] == 0) {
            whenDurable.run();
          }
        };
    replicas.all().forEach(replica -> replica.rollBack(restored, one));
    one.run();
  }

  /** See {@link ReplicaContext#setRepairing}. */
  public void setRepairing(boolean repairing) {
    context.setRepairing(repairing);
  }

  /** See {@link ReplicaContext#setInquiring}. */
  public void setInquiring(boolean inquiring) {
    context.setInquiring(inquiring);
  }

  /** See {@link ReplicaContext#setDiskAge}. */
  public void setDiskAge(Duration age) {
    context.setDiskAge(age);
  }

  /** Thread-safe. */
  public AcknowledgementTimes acknowledgements() {
    return context.acknowledgements();
  }

  public void setAiling(AilingNodes nodes) {
    context.setAiling(nodes);
  }

  /** Whether a node can be expected to answer soon. */
  public boolean isPrompt(NodeId node, Now now) {
    return !isSilent(node, now) && !context.answersLate(node);
  }

  /** A scan has skipped a damaged entry. */
  public void foundDamaged(int segment, Key key) {
    Replica replica = replicas.get(segment);
    if (replica != null) {
      replica.foundDamaged(key);
    }
  }

  /**
   * Compares all copies of a segment, if its open primary is here: see {@link CopyComparison}.
   *
   * @return how many findings the listener gets; empty if the primary is not here
   */
  public OptionalInt compareCopies(int segment, CopyComparison.Listener listener, Now now) {
    context.step(now);
    Replica replica = replicas.get(segment);
    return replica == null ? OptionalInt.empty() : replica.compareCopies(listener);
  }

  /** Sets where segments should move. Only their open primaries act on it. */
  public void setTargets(SortedMap<Integer, TargetConfiguration> targets, Now now) {
    context.step(now);
    targets.forEach((segment, target) -> {
      Replica replica = replicas.get(segment);
      if (replica != null) {
        replica.setTarget(target);
      }
    });
  }

  /** Sets this loop's bandwidth for moves; infinity removes the limit. */
  public void limitMoves(double bytesPerSecond, Now now) {
    context.step(now);
    context.limitMoves(bytesPerSecond);
  }

  /** Takes the bandwidth for moves from a bucket that all loops of the node share. */
  public void shareMoves(MoveBucket bucket) {
    context.moveBudget().share(bucket);
  }

  /** Safe to read from any thread. */
  public HeartbeatDelays heartbeats() {
    return heartbeats.delays();
  }

  /** The round trip to a majority of members when nothing queues. */
  public long distanceNanos() {
    return heartbeats.distanceNanos();
  }

  /** Safe to use from any thread. */
  public WaitingClients waitingClients() {
    return heartbeats.waitingClients();
  }

  /** Sets the segments of which this node accepts new copies. */
  public void admit(SortedSet<Integer> segments) {
    context.admit(segments);
  }

  /** See {@link ReplicaContext#preferSenders}. */
  public void preferSenders(List<NodeId> nodes) {
    context.preferSenders(nodes);
  }

  /** Does the work that is due. Call it every few milliseconds, a small part of a lease. */
  public void tick(Now now) {
    context.step(now);
    long late = now.monotonicNanos() - tickedAtNanos;
    tickedAtNanos = now.monotonicNanos();
    if (late > context.settings().lease().grantedNanos() / TICKS_LATE_DIVISOR) {
      context.deferTakeovers();
      context.peers().stoodStill(late, now.monotonicNanos());
    }
    try {
      ticker.tick(replicas.all(), replicas::get);
    } finally {
      heartbeats.tick(now);
    }
  }

  /**
   * Lets the driver skip ticks if all segments are quiescent. Call it right after a tick.
   *
   * @param wake runs if an input ends the sleep early
   * @return nanoseconds from that tick until the next one is needed; 0 if segments are active
   */
  public long sleep(long limitNanos, Runnable wake) {
    long nanos = context.idleNanos(Math.min(limitNanos, heartbeats.renewAtNanos() - tickedAtNanos));
    if (nanos > 0) {
      tickedAtNanos += nanos;
      context.schedule().onWake(wake);
    }
    return nanos;
  }

  /** Whether ticks skip a segment. */
  public boolean isQuiescent(int segment) {
    return context.schedule().isQuiescent(segment);
  }

  /** The state of all segments. A lease that has lapsed shows from the next heartbeat on. */
  public List<SegmentSnapshot> snapshots() {
    return snapshots.update(replicas.all(), context.schedule().takeChanged(replicas::get));
  }

  /** The replicas of this loop, by segment. */
  public Collection<Replica> replicas() {
    return replicas.all();
  }

  /** The intents or commit records of the segments that are served here. */
  public List<TransactionRecovery.Stored> transactionRecords(TransactionRecord.Kind kind) {
    List<TransactionRecovery.Stored> found = new ArrayList<>();
    for (Replica replica : context.schedule().active(replicas::get)) {
      SegmentCopy copy = replica.copy();
      if (copy != null && copy.census().hasTransactionRecords() && replica.isServing()) {
        copy.census()
            .records(kind)
            .forEach(record ->
                found.add(
                    new TransactionRecovery.Stored(
                        replica.segment(), record, ReplicaLoad.isLargeIntent(replica, record))));
      }
    }
    return found;
  }

  /** Which keys of its segments are used most. */
  public HotKeys hotKeys() {
    return context.hotKeys();
  }

  /** Lets segments switch to a feature level. Every node must have stored it already. */
  public void raiseTargetLevel(int level) {
    context.raiseTargetLevel(level);
  }

  /** Safe to read from any thread. */
  public KeyspaceCounters keyspace() {
    return context.keyspace();
  }

  /** How long the other nodes take to answer a heartbeat. */
  public SortedMap<NodeId, Long> roundTripNanos() {
    return heartbeats.roundTripNanos();
  }

  /** The copy of a segment; null if there is none here. */
  public @Nullable SegmentCopy copy(int segment) {
    Replica replica = replicas.get(segment);
    return replica == null ? null : replica.copy();
  }

  /** The replica of a segment; null if nothing is known of the segment. */
  public @Nullable Replica replica(int segment) {
    return replicas.get(segment);
  }

  /** Whether requests that a segment refuses should keep waiting. */
  public SegmentPause pauseOf(int segment) {
    Replica replica = replicas.get(segment);
    if (replica == null) {
      return SegmentPause.NONE;
    }
    if (replica.configuration().isFounding()) {
      return SegmentPause.FOUNDING;
    }
    return replica.isPaused() && reachesMajority(replica.configuration())
        ? SegmentPause.RESUMING
        : SegmentPause.NONE;
  }

  private boolean reachesMajority(Configuration known) {
    long now = context.now().monotonicNanos();
    long reached =
        known.members().stream()
            .filter(node -> node.equals(place.self()) || context.peers().isReachable(node, now))
            .count();
    return reached >= known.majority();
  }

  /** Whether this node is the primary of a segment and has opened it. */
  public boolean isOpen(int segment) {
    Replica replica = replicas.get(segment);
    return replica != null && replica.isOpen();
  }
}
