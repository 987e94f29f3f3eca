package io.starling.node.replication;

import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.node.command.CommandServices;
import io.starling.node.lease.GrantedLeases;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.entry.Version;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreExtent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node of an ensemble: its replica, and a world that does what the test wants. */
final class Actor implements ReplicaOutput {
  private @Nullable FlawedStore store;
  private final Ensemble ensemble;
  private final NodeId id;
  private final MemoryLog log = new MemoryLog();
  private final TreeMap<Integer, SegmentCopy> copies = new TreeMap<>();
  private final Deque<Runnable> disk = new ArrayDeque<>();
  private final List<ReplicaEvent> events = new ArrayList<>();
  private SegmentRecord durable;
  private final NodeQuota quota = NodeQuota.unlimited(1);
  private CommandServices services = CommandServices.DEFAULT;
  private SegmentStore detached;
  private RuntimeException workerFailure;
  boolean diskBrieflySlow;
  private boolean diskHeld;
  private boolean syncsFirst;
  private boolean turnEnds;
  private ReplicaContext context;
  private ReplicaTicker ticker;
  private Replica replica;

  Actor(Ensemble ensemble, NodeId id, SegmentRecord durable) {
    this.ensemble = ensemble;
    this.id = id;
    this.durable = durable;
    this.context = newContext(false);
    this.ticker = new ReplicaTicker(context);
    this.replica = new Replica(context, durable, false);
  }

  private ReplicaContext newContext(boolean mayHaveGranted) {
    Now now = ensemble.now();
    ReplicaContext made =
        new ReplicaContext(
            id,
            ensemble.settings(),
            this,
            new SplittableRandom(id.low()),
            quota.ofLoop(0),
            new GrantedLeases(ensemble.settings().lease(), mayHaveGranted, now.monotonicNanos()),
            now);
    made.admit(new TreeSet<>(List.of(Ensemble.SEGMENT)));
    return made;
  }

  NodeId id() {
    return id;
  }

  Replica replica() {
    return replica;
  }

  ReplicaContext context() {
    return context;
  }

  /** Begins a step in which another node was heard of. */
  void hear(NodeId from) {
    step();
    context.peers().heard(from, ensemble.now().monotonicNanos());
  }

  void step() {
    context.step(ensemble.now());
  }

  /** Ticks the replica as its loop would, with eviction and scrubbing. */
  void tickLoop() {
    ticker.tick(List.of(replica), segment -> replica);
  }

  List<ReplicaEvent> events() {
    return events;
  }

  MemoryLog log() {
    return log;
  }

  /** The process dies and comes back; its journal brings back every entry. */
  void restart() {
    restart(durable);
  }

  /** The machine loses power: what was acknowledged may be missing, so the copy is suspect. */
  void restartSuspect() {
    restart(new SegmentRecord(durable.chain(), durable.marks().asSuspect()));
  }

  private void restart(SegmentRecord record) {
    disk.clear();
    durable = record;
    context = newContext(true);
    ticker = new ReplicaTicker(context);
    replica = new Replica(context, record, !copies.isEmpty());
    replica.start();
  }

  /** From now on nothing gets to the disk until {@link #releaseDisk}. */
  void holdDisk() {
    diskHeld = true;
  }

  void releaseDisk() {
    diskHeld = false;
    sync();
  }

  /** From now on its entries may take so much. */
  void limitMemory(long bytes) {
    quota.changeLimit(was -> was.withBytes(bytes));
  }

  void limitMemory(long bytes, EvictionPolicy policy) {
    quota.changeLimit(was -> new MemoryLimit(bytes, policy));
  }

  /** From now on a write is synced before it is acknowledged. */
  void syncFirst() {
    syncsFirst = true;
  }

  boolean sync() {
    boolean any = false;
    while (!diskHeld && !disk.isEmpty()) {
      step();
      disk.removeFirst().run();
      any = true;
    }
    return any;
  }

  @Override
  public void send(NodeId to, ReplicaMessage message) {
    ensemble.post(id, to, actor -> actor.replica.receive(id, message), message);
  }

  @Override
  public void send(NodeId to, AgreementMessage message) {
    ensemble.post(id, to, actor -> actor.replica.receive(id, message), message);
  }

  /** An ensemble grants leases directly, and no read leases. */
  @Override
  public void send(NodeId to, LeaseMessage message) {
    throw new AssertionError(message);
  }

  @Override
  public void endTurnSoon() {
    turnEnds = true;
  }

  /** Ends the turn of the loop, if that is waited for; whether it was. */
  boolean endTurn() {
    boolean waitedFor = turnEnds;
    turnEnds = false;
    if (waitedFor) {
      step();
      context.endTurn();
    }
    return waitedFor;
  }

  @Override
  public void persist(SegmentRecord record, Runnable then) {
    disk.addLast(() -> {
      durable = record;
      then.run();
    });
  }

  @Override
  public void whenAcknowledgeable(long logPosition, Runnable then) {
    if (syncsFirst) {
      disk.addLast(then);
    } else {
      then.run();
    }
  }

  @Override
  public boolean isDiskBrieflySlow() {
    return diskBrieflySlow;
  }

  @Override
  public boolean acknowledgesAtOnce() {
    return !syncsFirst;
  }

  @Override
  public void whenLogDurable(Runnable then) {
    disk.addLast(then);
  }

  @Override
  public SegmentCopy openCopy(int segment, Version floor) {
    return copies.computeIfAbsent(segment, _ -> SegmentCopy.open(segment, newStore(), log, floor));
  }

  void stopGrowth(boolean stopped) {
    Objects.requireNonNull(store).stopGrowth(stopped);
  }

  private FlawedStore newStore() {
    store = new FlawedStore(key -> {});
    return store;
  }

  /** Bits flip in what the copy that was made last holds of a key. */
  void damage(String key) {
    Objects.requireNonNull(store).damage(key);
  }

  @Override
  public void prepareLoad(int segment, StoreExtent expected, Consumer<PreparedLoad> then) {
    then.accept(
        new PreparedLoad() {
          @Override
          public SegmentStore store() {
            detached = newStore();
            return detached;
          }

          @Override
          public SegmentCopy adopt(DetachedCopy filled) {
            return copies.computeIfAbsent(segment, _ -> filled.attach(segment, detached, log));
          }

          @Override
          public SegmentCopy begin() {
            return copies.computeIfAbsent(
                segment, _ -> SegmentCopy.beginLoad(segment, newStore(), log));
          }

          @Override
          public void discard() {}
        });
  }

  void failWorker(RuntimeException failure) {
    workerFailure = failure;
  }

  /** The worker is held with the disk. */
  @Override
  public void offload(Runnable work, Consumer<RuntimeException> then) {
    disk.addLast(() -> {
      work.run();
      then.accept(workerFailure);
    });
  }

  @Override
  public void whenStored(int segment, Runnable then) {
    disk.addLast(then);
  }

  @Override
  public void dropCopy(int segment) {
    copies.remove(segment);
  }

  @Override
  public void happened(ReplicaEvent event) {
    events.add(event);
  }

  void use(CommandServices provided) {
    services = provided;
  }

  @Override
  public CommandServices commandServices() {
    return services;
  }
}
