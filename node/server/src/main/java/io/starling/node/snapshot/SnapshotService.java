package io.starling.node.snapshot;

import io.netty.buffer.Unpooled;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.snapshot.proto.SnapshotProto.SnapshotMessage;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.wire.PeerKind;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.id.NodeId;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects {@link Snapshots} to the peer transport, a clock and a thread for the disk. */
public final class SnapshotService {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotService.class);
  private static final int TICK_MILLIS = 500;
  private static final int IDLE_SECONDS = 10;

  private final NodeId self;
  private final PeerTransport transport;
  private final Snapshots snapshots;
  private volatile Supplier<List<NodeId>> members = List::of;

  public SnapshotService(
      NodeId self,
      PeerTransport transport,
      Path directory,
      long reserveBytes,
      RequestMemory memory) {
    this.self = self;
    this.transport = transport;
    // A snapshot has at most two tasks in the queue.
    Executor diskWriter =
        new ThreadPoolExecutor(
            0,
            1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("starling-snapshot-disk", true));
    this.snapshots =
        new Snapshots(
            new Peers(),
            new SpillFile.Location(directory, DiskSpace.of(directory, reserveBytes)),
            memory,
            diskWriter,
            System::nanoTime);
  }

  public Snapshots snapshots() {
    return snapshots;
  }

  /** Call it before the transport starts. */
  public void start(
      Supplier<List<NodeId>> nodes, ScheduledExecutorService timer, NodeMetrics metrics) {
    members = nodes;
    transport.onMessage(
        PeerKind.SNAPSHOT,
        (kind, from, payload) -> {
          try {
            snapshots.receive(from, SnapshotCodec.decode(payload.nioBuffer()));
          } catch (IllegalArgumentException malformed) {
            LOG.warn("Dropped a malformed message from {}: {}", from, malformed.getMessage());
          }
        });
    var _ =
        timer.scheduleWithFixedDelay(
            snapshots::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    metrics.gauge(
        "snapshots.open", "Snapshots for which this node holds data.", snapshots::sourceCount);
  }

  /** Fails all snapshots. Call it before the event loops stop. */
  public void stop() {
    snapshots.stop();
  }

  private final class Peers implements Snapshots.Network {
    @Override
    public NodeId self() {
      return self;
    }

    @Override
    public Collection<NodeId> nodes() {
      return Stream.concat(Stream.of(self), members.get().stream()).distinct().toList();
    }

    @Override
    public void send(NodeId to, SnapshotMessage message) {
      if (to.equals(self)) {
        snapshots.receive(self, message);
      } else {
        boolean _ =
            transport.send(to, PeerKind.SNAPSHOT, Unpooled.wrappedBuffer(message.toByteArray()));
      }
    }
  }
}
