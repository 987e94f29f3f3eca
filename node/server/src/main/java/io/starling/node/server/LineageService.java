package io.starling.node.server;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.starling.gossip.lineage.Lineage;
import io.starling.gossip.lineage.LineageCodec;
import io.starling.gossip.lineage.LineageRecord;
import io.starling.gossip.lineage.LineageTable;
import io.starling.gossip.lineage.Lineages;
import io.starling.gossip.lineage.Restore;
import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.NettyPeerTransport;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerListener;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.controlloop.PeerMessages;
import io.starling.node.disk.DataDisk;
import io.starling.node.replication.Replica;
import io.starling.node.server.catalog.ReplicatedCatalog;
import io.starling.node.shard.Shard;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@link Lineages} on this node's disk, connections and event loops. */
final class LineageService implements Lineages.Output {
  static final String RECORD = "lineage";

  private static final Logger LOG = LoggerFactory.getLogger(LineageService.class);
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  /** A peer that has not answered by then counts as unreachable. */
  private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

  /** A twin is confirmed or has fallen silent within so many rounds. */
  private static final int ROUNDS_MAX = 16;

  private static final Duration ROUND_PAUSE = Duration.ofMillis(500);

  private static final long PUBLISH_MILLIS_MAX = 250;

  private final NodeParts parts;
  private final ReplicatedCatalog catalog;
  private final LineageRecord stored;
  private final ClusterEntry entry;
  private final Lineages lineages;
  private final Set<Shard> withAllPrimaries = ConcurrentHashMap.newKeySet();
  private long changeCount;
  private boolean wasRestored;
  private long tickedAtNanos = System.nanoTime();

  LineageService(NodeParts parts, ReplicatedCatalog catalog, ClusterEntry entry, long runId) {
    byte[] record = parts.disk().metadata().get(RECORD);
    this.parts = parts;
    this.catalog = catalog;
    this.entry = entry;
    this.stored = record == null ? LineageRecord.NONE : LineageCodec.decodeRecord(record);
    this.lineages =
        new Lineages(
            parts.disk().nodeId(),
            stored,
            entry.hadPeers(),
            runId,
            parts.disk().level()::current,
            this);
    boolean forked = record != null && stored.own().equals(Lineage.NONE);
    if (forked || stored.repairing()) {
      catalog.renewWriter();
    }
    Duration age = stored.ageAt(parts.clock().now().wallMillis());
    boolean inquires = lineages.isInquiring();
    inEachShard(shard -> {
      shard.setDiskAge(age);
      shard.setInquiring(inquires);
    });
  }

  /** Call it when the loops have their segments, before the peer port accepts connections. */
  void listen() {
    inEachShard(shard -> shard.setRepairing(stored.repairing()));
    NettyPeerTransport transport = parts.transport();
    transport.checkLineages(
        lineages,
        node -> parts.pings().sinceAnsweredPing(node, parts.clock().now().monotonicNanos()));
    PeerMessages.listen(
        transport,
        MessageKind.LINEAGE,
        Runnable::run,
        (from, bytes) -> lineages.receive(from, LineageCodec.decodeTable(bytes)));
    transport.addListener(
        new PeerListener() {
          @Override
          public void connected(NodeId peer, long incarnation) {
            send(peer, LineageCodec.encode(lineages.table()));
          }

          @Override
          public void disconnected(NodeId peer) {}
        });
    // A new node is connected to its seed already.
    for (NodeId seed : transport.connectedPeers()) {
      boolean _ = lineages.admit(seed, Lineage.NONE);
    }
  }

  /** Asks the other nodes what they know of this one, if that is due; blocks for their answers. */
  void inquire() throws InterruptedException {
    for (int round = 0; round < ROUNDS_MAX && !inquireOnce(); round++) {
      Thread.sleep(ROUND_PAUSE);
    }
  }

  /** False while a twin may be running: this node then stays closed, and asks again. */
  private boolean inquireOnce() throws InterruptedException {
    if (!lineages.isInquiring()) {
      return true;
    }
    List<PeerAddress> addresses = entry.addresses(parts.settings().network());
    CountDownLatch answers = new CountDownLatch(addresses.size());
    addresses.forEach(address ->
        parts.transport().connect(address).whenComplete((node, end) -> answers.countDown()));
    boolean _ = answers.await(ANSWER_TIME.toNanos(), TimeUnit.NANOSECONDS);
    if (lineages.takeTwinSuspicion()) {
      return false;
    }
    lineages.endInquiry();
    inEachShard(shard -> shard.setInquiring(lineages.isClone()));
    return true;
  }

  Optional<Restore> recentRestore() {
    return lineages.recentRestore();
  }

  boolean isClone() {
    return lineages.isClone();
  }

  /**
   * Call it several times a second, on the control thread.
   *
   * @param probesDisk whether to write although nothing has changed, which shows a disk's speed
   */
  void tick(boolean probesDisk) {
    if (System.nanoTime() - tickedAtNanos < TICK_NANOS) {
      return;
    }
    try {
      boolean _ = inquireOnce();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    tickedAtNanos = System.nanoTime();
    if (!hasSeenAllPrimaries()) {
      lookForPrimaries();
    }
    advance(probesDisk);
    boolean isRestored = recentRestore().isPresent();
    if (isRestored && !wasRestored) {
      LOG.warn("The cluster was restored from snapshots of different times. {}.", Restore.COST);
    }
    wasRestored = isRestored;
  }

  private synchronized void advance(boolean always) {
    long count = parts.disk().changeCount();
    lineages.tick(always || count != changeCount, parts.liveNodes().size() > 1);
    changeCount = count;
  }

  /** Lets the peers witness the last changes before a stop, unless the disk is slow. */
  void publishNow() {
    // The first round may only find a record on its way to the disk.
    for (int round = 0; round < 2; round++) {
      advance(/* always= */ false);
      Promise<Void> synced = firstLoop().newPromise();
      parts
          .disk()
          .thread()
          .whenMetadataSynced(firstLoop(), () -> {}, () -> synced.trySuccess(null));
      boolean _ = synced.awaitUninterruptibly(PUBLISH_MILLIS_MAX);
    }
  }

  private EventExecutor firstLoop() {
    return parts.eventLoops().iterator().next();
  }

  @Override
  public boolean isConnected(NodeId peer) {
    return parts.transport().isConnected(peer);
  }

  @Override
  public void store(LineageRecord record, Runnable then) {
    DataDisk disk = parts.disk();
    disk.thread()
        .whenMetadataSynced(
            firstLoop(), () -> disk.metadata().put(RECORD, LineageCodec.encode(record)), then);
  }

  @Override
  public void broadcast(LineageTable table) {
    byte[] bytes = LineageCodec.encode(table);
    parts.transport().connectedPeers().forEach(peer -> send(peer, bytes));
  }

  private void send(NodeId peer, byte[] bytes) {
    PeerMessages.send(parts.transport(), peer, MessageKind.LINEAGE, bytes);
  }

  @Override
  public void rolledBack(NodeId witness, Runnable then) {
    LOG.warn(
        "This data directory is older than the state in which node {} has seen it; its replicas"
            + " neither vote nor count until they are repaired",
        witness);
    disown(/* restored= */ false, then);
  }

  @Override
  public void restored(Runnable then) {
    LOG.warn(
        "This data directory is from another time than those of the other nodes, as after a restore"
            + " of all disks. A segment that is closed opens when all its members have started");
    disown(/* restored= */ true, then);
  }

  @Override
  public long wallMillis() {
    return parts.clock().now().wallMillis();
  }

  @Override
  public boolean hasSeenAllPrimaries() {
    return withAllPrimaries.size() == parts.loops().all().size();
  }

  private void lookForPrimaries() {
    inEachShard(shard -> {
      if (shard.replicas().stream().noneMatch(Replica::awaitsFirstPrimary)) {
        withAllPrimaries.add(shard);
      }
    });
  }

  private void disown(boolean restored, Runnable then) {
    catalog.renewWriter();
    AtomicInteger pending = new AtomicInteger(parts.loops().all().size());
    inEachShard(shard ->
        shard.rollBack(
            parts.clock().now(),
            restored,
            () -> {
              if (pending.decrementAndGet() == 0) {
                then.run();
              }
            }));
  }

  @Override
  public void repaired() {
    inEachShard(shard -> shard.setRepairing(false));
  }

  private void inEachShard(Consumer<Shard> task) {
    parts.loops().all().forEach(loop -> loop.eventLoop().execute(() -> task.accept(loop.shard())));
  }
}
