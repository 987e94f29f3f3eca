package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.IoEventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.transport.EventLoops;
import io.starling.gossip.transport.PayloadWriter;
import io.starling.gossip.transport.PeerListener;
import io.starling.gossip.transport.PeerMessageHandler;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import io.starling.node.command.LargeLimits;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.Words;
import io.starling.node.forwarding.DispatcherSettings;
import io.starling.node.lease.LeaseSettings;
import io.starling.node.level.NodeLevel;
import io.starling.node.loop.DiskThread;
import io.starling.node.loop.LoopBuffers;
import io.starling.node.loop.LoopContext;
import io.starling.node.loop.NodeClock;
import io.starling.node.loop.NodeDisk;
import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.loop.NodeServices;
import io.starling.node.loop.StoreThread;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.pubsub.EffectPublisher;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.node.transaction.RequestMemory;
import io.starling.storage.buffer.WriteBehind;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.journal.JournalBuffer;
import io.starling.storage.journal.JournalSettings;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.segment.HeapSegmentStore;
import io.starling.storage.segment.StoreExtent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * The real event loops of a node on a real journal. Their stores are on the heap and have no write
 * buffer, whose ticks would flush the journal: only output does.
 */
final class JournalledLoops implements AutoCloseable {
  static final SegmentLayout LAYOUT = new SegmentLayout(16);

  /** So long that a busy machine causes no failover. */
  private static final LeaseSettings LEASE = LeaseSettings.ofLength(Duration.ofSeconds(3));

  final NodeId id;
  final NodeLevel level;
  final IoEventLoopGroup threads;
  final NodeMetrics metrics;
  final NodeLoops loops;

  /** Output that left a loop too early, and failures of the loops. */
  final List<String> faults = new CopyOnWriteArrayList<>();

  /** The kinds of output that were the first of a loop after one of its writes. */
  final Set<String> outputs = ConcurrentHashMap.newKeySet();

  volatile boolean notifies;

  private final Path directory;
  private final FileJournal journal;
  private final Disk disk = new Disk();
  private final Links links = new Links();
  private final List<JournalBuffer> buffers = new ArrayList<>();

  /** The values that the calling loop has appended since its last output. */
  private final ThreadLocal<List<byte[]>> appended = ThreadLocal.withInitial(ArrayList::new);

  private volatile JournalledLoops peer;

  JournalledLoops(NodeId id, Path directory, int loopCount, int featureLevel) {
    this.id = id;
    this.directory = directory;
    this.level = NodeLevel.inMemory(featureLevel);
    this.journal =
        FileJournal.open(directory, new JournalSettings(256 << 10), bytes -> true, level::current);
    this.threads = EventLoops.open("test", loopCount);
    this.metrics = new NodeMetrics(threads);
    LoopContext context = context(loopCount);
    List<NodeLoop> all = new ArrayList<>();
    for (int loop = 0; loop < loopCount; loop++) {
      LoopPlace place = new LoopPlace(id, loop, loopCount, /* mayHaveGranted= */ false);
      all.add(new NodeLoop(threads.next(), context, place, new SplittableRandom(loop)));
    }
    this.loops = new NodeLoops(all);
    disk.thread.start();
  }

  private LoopContext context(int loopCount) {
    NodeServices services =
        new NodeServices(
            level,
            /* catalog= */ null,
            /* access= */ null,
            new KnownLayout(LAYOUT),
            /* scripting= */ null,
            /* wakeUps= */ null,
            /* tracking= */ null,
            Map.of(),
            /* snapshots= */ null,
            new Publisher(),
            loop -> ScriptStatistics.NONE,
            Map.of(),
            () -> LargeLimits.DEFAULT,
            new RequestMemory(64 << 20),
            Path.of(System.getProperty("java.io.tmpdir")),
            Compression.YES);
    return new LoopContext(
        NodeClock.system(),
        links,
        disk,
        NodeQuota.unlimited(loopCount),
        ReplicaSettings.forLease(LEASE),
        DispatcherSettings.DEFAULT,
        metrics,
        services,
        new LoopContext.TransitionListener() {
          @Override
          public void happened(ReplicaEvent event) {}

          @Override
          public void failed(Throwable failure) {
            faults.add(failure.toString());
          }
        });
  }

  /**
   * @param members of each segment, the primary first
   */
  void start(JournalledLoops other, IntFunction<List<NodeId>> members) {
    peer = other;
    for (int segment = 0; segment < LAYOUT.segmentCount(); segment++) {
      List<NodeId> all = members.apply(segment);
      Configuration founded = new Configuration(segment, 1, all.getFirst(), all, level.current());
      SegmentRecord record =
          all.contains(id)
              ? new SegmentRecord(ChainState.of(founded), CopyMarks.EMPTY.equalTo(1))
              : SegmentRecord.learned(founded, id);
      NodeLoop loop = loops.of(segment);
      loop.run(() -> loop.add(record, all.contains(id)));
    }
    loops.all().forEach(loop -> loop.run(loop::start));
    loops.listenTo(links);
  }

  /** Whether a process that starts now would find a value. */
  boolean isJournalled(byte[] value) {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".journal")).toList()) {
        if (Words.text(Files.readAllBytes(file)).contains(Words.text(value))) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** In the loop from which something leaves. */
  private void check(String output) {
    for (byte[] value : appended.get()) {
      outputs.add(output);
      if (!isJournalled(value)) {
        faults.add(output + " left before a record of " + value.length + " bytes was written");
      }
    }
    appended.get().clear();
  }

  @Override
  public void close() {
    loops.all().forEach(loop -> loop.run(loop::stop));
    disk.thread.close();
    disk.stores.close();
    threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    journal.close();
  }

  private final class Publisher implements EffectPublisher {
    @Override
    public boolean notifies(EventClass eventClass) {
      return notifies;
    }

    @Override
    public boolean notifiesAny() {
      return notifies;
    }

    @Override
    public int localReceivers(byte[] channel, boolean sharded, LongConsumer work) {
      return 0;
    }

    @Override
    public void publish(List<Effect> effects, Runnable delivered) {
      check("publication");
      if (delivered != null) {
        delivered.run();
      }
    }
  }

  /** Hands each message to the peer in the thread of its sender. */
  private final class Links implements PeerTransport {
    private final Map<Integer, PeerMessageHandler> handlers = new ConcurrentHashMap<>();

    @Override
    public boolean send(NodeId to, int kind, ByteBuf payload) {
      check("message " + kind);
      PeerMessageHandler handler = peer.links.handlers.get(kind);
      if (handler == null) {
        return false;
      }
      try {
        handler.onMessage(kind, id, payload);
        return true;
      } catch (RejectedExecutionException stopped) {
        return false;
      }
    }

    @Override
    public boolean send(NodeId to, int kind, PayloadWriter writer) {
      ByteBuf payload = Unpooled.buffer();
      writer.writeTo(payload);
      return send(to, kind, payload);
    }

    @Override
    public boolean isConnected(NodeId to) {
      return true;
    }

    @Override
    public boolean isUncongested(NodeId to) {
      return true;
    }

    @Override
    public void onMessage(int kind, PeerMessageHandler handler) {
      handlers.put(kind, handler);
    }

    @Override
    public void addListener(PeerListener listener) {}
  }

  private final class Log implements WriteAheadLog {
    @Override
    public long append(int segment, Write write) {
      if (write instanceof Write.Put put) {
        put.entries().forEach(each -> appended.get().add(each.entry().value()));
      }
      return bufferOf(segment).append(segment, write);
    }

    @Override
    public long appendRemoval(int segment, Key key) {
      return bufferOf(segment).appendRemoval(segment, key);
    }

    @Override
    public long appendReset(int segment) {
      return bufferOf(segment).appendReset(segment);
    }

    private JournalBuffer bufferOf(int segment) {
      return buffers.get(segment % buffers.size());
    }
  }

  /** Syncs nothing, since the process is all that could die here. */
  private final class Disk implements NodeDisk, DiskThread.Disk, WriteBehind.Disk {
    final DiskThread thread =
        new DiskThread(this, TimeUnit.SECONDS.toNanos(1), bug -> faults.add(bug.toString()));
    final StoreThread stores = new StoreThread("test-stores", bug -> faults.add(bug.toString()));

    @Override
    public LoopBuffers attach(LoopPlace place, EventExecutor loop, long nowNanos) {
      buffers.add(journal.newBuffer());
      return new LoopBuffers(
          new WriteBehind(this, WriteBehind.Limits.forOneOf(1, Long.MAX_VALUE), nowNanos),
          buffers.getLast());
    }

    @Override
    public SegmentCopy openCopy(int segment, Version floor) {
      return SegmentCopy.open(segment, new HeapSegmentStore(), new Log(), floor);
    }

    @Override
    public PreparedLoad prepareLoad(int segment, StoreExtent expected) {
      throw new IllegalStateException("no segment moves here");
    }

    @Override
    public DiskThread thread() {
      return thread;
    }

    @Override
    public StoreThread storeThread() {
      return stores;
    }

    @Override
    public StoreThread fileThread() {
      return stores;
    }

    @Override
    public boolean syncsBeforeAcknowledging() {
      return false;
    }

    @Override
    public long journalPosition() {
      return journal.position();
    }

    @Override
    public long syncedPosition() {
      return journal.position();
    }

    @Override
    public boolean maintainStores(int loop, int loopCount, long nowNanos) {
      return false;
    }

    @Override
    public long spareBytes() {
      return Long.MAX_VALUE;
    }

    @Override
    public void put(SegmentRecord record) {}

    @Override
    public void store(int segment, long journalPosition) {}

    @Override
    public void dropCopy(int segment) {}

    @Override
    public void syncLog() {}

    @Override
    public void syncMetadata() {}

    @Override
    public void housekeeping() {}

    @Override
    public void sync(Runnable then) {}

    @Override
    public void later(Runnable task) {}

    @Override
    public void usingReserve(Runnable write) {}
  }
}
