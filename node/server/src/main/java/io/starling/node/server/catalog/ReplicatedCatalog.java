package io.starling.node.server.catalog;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Membership;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.catalog.sync.CatalogHost;
import io.starling.node.catalog.sync.CatalogMessage;
import io.starling.node.catalog.sync.CatalogReplica;
import io.starling.node.catalog.sync.CatalogState;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.disk.DataDisk;
import io.starling.node.level.NodeLevel;
import io.starling.node.platform.Threads;
import io.starling.node.wire.CatalogCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The catalog of a running node. Edits, listeners and disk writes run on its thread. At feature
 * level 1 it stores and sends nothing.
 */
public final class ReplicatedCatalog implements Catalog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedCatalog.class);
  private static final int UPDATES_MAX = 4_096;

  /** What a queued message is charged beyond its bytes. */
  private static final int MESSAGE_OVERHEAD_BYTES = 1_024;

  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, Threads.daemon("starling-catalog"), new ThreadPoolExecutor.DiscardPolicy());
  private final SecureRandom random = new SecureRandom();
  private final SplittableRandom messageIds = new SplittableRandom(random.nextLong());
  private final MemoryCatalog published = new MemoryCatalog();
  private final BlockingQueue<CatalogReplica.Update> updates = new LinkedBlockingQueue<>();
  private final Semaphore updatePermits = new Semaphore(UPDATES_MAX);
  private final Semaphore inboxBytes = new Semaphore(MessageParts.MESSAGE_BYTES_MAX);
  private final Set<NodeId> peers = new TreeSet<>();
  private final MessageParts parts = new MessageParts();
  private final CountDownLatch available = new CountDownLatch(1);
  private final NodeId self;
  private final InstantSource clock;
  private final NodeLevel level;
  private final PeerTransport transport;
  private final KnownConfigurations configurations;
  private final CatalogFile file;
  private long writer;
  private final CatalogReplica replica;

  /** Reads the stored catalog, which is in force when this returns. */
  public ReplicatedCatalog(
      Path directory,
      DataDisk disk,
      PeerTransport transport,
      KnownConfigurations configurations,
      InstantSource clock)
      throws IOException {
    this.clock = clock;
    this.self = disk.nodeId();
    this.level = disk.level();
    this.transport = transport;
    this.configurations = configurations;
    this.file = new CatalogFile(directory, () -> disk.level().current() >= FeatureLevel.RESTORABLE);
    CatalogFile.Content stored = file.read();
    this.writer = stored == null ? random.nextLong() : stored.writer();
    this.replica =
        new CatalogReplica(self, writer, stored == null ? null : stored.state(), new Host());
    published.publish(replica.content());
  }

  /** Starts to exchange the catalog with other nodes. */
  public void start(Membership membership) {
    if (!level.hasDataTypes()) {
      available.countDown();
      level.watch(() -> execute(replica::create));
    }
    transport.onMessage(PeerKind.CATALOG, (kind, from, payload) -> enqueue(from, payload));
    transport.addListener(new Connections());
    Runnable tick =
        () -> {
          peers.removeIf(peer -> !transport.isConnected(peer));
          membership.members().forEach(member -> peers.add(member.nodeId()));
          replica.tick(nowMillis());
        };
    thread.scheduleWithFixedDelay(
        () -> step(tick), 0, CatalogReplica.TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** See {@link CatalogReplica#writeAs}. */
  public void renewWriter() {
    execute(() -> {
      writer = random.nextLong();
      replica.writeAs(writer);
    });
  }

  public boolean isAvailable() {
    return available.getCount() == 0;
  }

  /**
   * Blocks until this node has the catalog. Like a node that waits for a seed, it never gives up.
   */
  public void awaitAvailable() throws InterruptedException {
    while (!available.await(10, TimeUnit.SECONDS)) {
      LOG.warn("Client ports stay closed until another node has sent the catalog of ACL users");
    }
  }

  @Override
  public CatalogSnapshot snapshot() {
    return published.snapshot();
  }

  @Override
  public void watch(Consumer<CatalogSnapshot> listener) {
    published.watch(listener);
  }

  @Override
  public CompletableFuture<Reply> update(Function<CatalogSnapshot, List<CatalogChange>> edit) {
    if (!level.hasDataTypes()) {
      return CompletableFuture.completedFuture(Reply.failure(ErrorCode.ERR, NodeLevel.REFUSAL));
    }
    if (!updatePermits.tryAcquire()) {
      return CompletableFuture.completedFuture(
          Reply.failure(
              ErrorCode.BUSY, "too many changes of users, functions or scripts are waiting"));
    }
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    updates.add(new CatalogReplica.Update(edit, reply::complete));
    execute(this::applyUpdates);
    // The replica's own deadline cannot pass while the disk blocks its thread.
    return reply
        .whenComplete((outcome, failure) -> updatePermits.release())
        .copy()
        .completeOnTimeout(
            Reply.failure(ErrorCode.UNKNOWN, "the change was not stored in time"),
            10,
            TimeUnit.SECONDS);
  }

  private void applyUpdates() {
    List<CatalogReplica.Update> batch = new ArrayList<>();
    if (updates.drainTo(batch) > 0) {
      replica.update(batch, clock.millis(), nowMillis());
    }
  }

  /** Drops the part if too much is queued; its sender repeats it. */
  private void enqueue(NodeId from, ByteBuf payload) {
    int cost = payload.readableBytes() + MESSAGE_OVERHEAD_BYTES;
    if (level.hasDataTypes() && inboxBytes.tryAcquire(cost)) {
      byte[] part = ByteBufUtil.getBytes(payload);
      execute(() -> {
        inboxBytes.release(cost);
        receive(from, part);
      });
    }
  }

  private void receive(NodeId from, byte[] part) {
    byte[] bytes = parts.add(from, part);
    if (bytes == null) {
      return;
    }
    CatalogMessage message;
    try {
      message = CatalogCodec.decode(bytes);
    } catch (IllegalArgumentException malformed) {
      LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
      return;
    }
    peers.add(from);
    replica.receive(from, message, nowMillis());
  }

  private void execute(Runnable task) {
    thread.execute(() -> step(task));
  }

  private void step(Runnable task) {
    if (!level.hasDataTypes()) {
      return;
    }
    try {
      task.run();
      if (replica.hasCatalog()) {
        available.countDown();
      }
    } catch (RuntimeException bug) {
      LOG.error("Unexpected exception in the catalog thread", bug);
    }
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(2, TimeUnit.SECONDS)) {
        thread.shutdownNow();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Connections implements PeerListener {
    @Override
    public void connected(NodeId peer, long incarnation) {
      execute(() -> replica.onConnected(peer));
    }

    @Override
    public void disconnected(NodeId peer) {
      execute(() -> parts.forget(peer));
    }
  }

  private final class Host implements CatalogHost {
    @Override
    public List<NodeId> connected() {
      return peers.stream()
          .filter(peer -> !peer.equals(self) && transport.isConnected(peer))
          .toList();
    }

    @Override
    public Set<NodeId> holders() {
      List<Configuration> known = configurations.all();
      Set<NodeId> holders = new HashSet<>();
      if (known.size() == configurations.segmentCount()) {
        known.forEach(configuration -> holders.addAll(configuration.members()));
      }
      return holders;
    }

    @Override
    public int foundingCopies() {
      return configurations.founding().stream()
          .mapToInt(Configuration::foundingCopies)
          .max()
          .orElse(0);
    }

    @Override
    public void send(NodeId to, CatalogMessage message) {
      for (byte[] part : MessageParts.split(messageIds.nextLong(), CatalogCodec.encode(message))) {
        if (!transport.send(to, PeerKind.CATALOG, Unpooled.wrappedBuffer(part))) {
          return;
        }
      }
    }

    @Override
    public Reply store(CatalogState state) {
      return file.write(new CatalogFile.Content(writer, state));
    }

    @Override
    public void publish(CatalogSnapshot content) {
      published.publish(content);
    }
  }
}
