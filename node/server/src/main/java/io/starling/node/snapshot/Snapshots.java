package io.starling.node.snapshot;

import io.starling.node.command.SegmentCut;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.dump.SnapshotCommands;
import io.starling.node.command.reply.Reply;
import io.starling.node.snapshot.proto.SnapshotProto.Close;
import io.starling.node.snapshot.proto.SnapshotProto.Kept;
import io.starling.node.snapshot.proto.SnapshotProto.SnapshotMessage;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The snapshots that a node exports or is a source of. Thread-safe; only {@link #take} blocks. */
public final class Snapshots {
  public static final int CONCURRENT_MAX = 2;

  /** After this time without a message, either side gives a snapshot up. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(15);

  /** Only a backstop. The cut has its own deadline, which a prepared large request extends. */
  private static final Duration CUT_TIMEOUT = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

  /** The nodes of the cluster, this one included. Messages may be lost. */
  interface Network {
    NodeId self();

    Collection<NodeId> nodes();

    void send(NodeId to, SnapshotMessage message);
  }

  private final Network network;
  private final SpillFile.Location location;
  private final RequestMemory memory;
  private final Executor diskWriter;
  private final LongSupplier nanos;
  private final Map<Long, Source> sources = new ConcurrentHashMap<>();
  private final Map<Long, ClusterSnapshot> exports = new ConcurrentHashMap<>();
  private boolean stopped;

  Snapshots(
      Network network,
      SpillFile.Location location,
      RequestMemory memory,
      Executor diskWriter,
      LongSupplier nanos) {
    this.memory = memory;
    this.network = network;
    this.location = location;
    this.diskWriter = diskWriter;
    this.nanos = nanos;
  }

  /**
   * Takes a snapshot of the cluster under a random id, or throws {@link SnapshotException}.
   *
   * @param waiting runs every two seconds until the cut is made; what it throws gives the snapshot
   *     up
   */
  public ClusterSnapshot take(long id, TransactionRunner transactions, Runnable waiting) {
    try {
      CompletableFuture<Reply> cut = new CompletableFuture<>();
      transactions.atOneInstant(
          SnapshotCommands.begin(id), (reply, segments) -> cut.complete(reply));
      Reply reply = SnapshotException.await(cut, CUT_TIMEOUT, "the locks of all segments", waiting);
      if (reply instanceof Reply.Failure failure) {
        throw new SnapshotException(failure.text());
      }
      ClusterSnapshot snapshot =
          new ClusterSnapshot(
              ((Reply.Array) reply).items().stream().map(PartReceipt::of).toList(),
              (to, message) -> send(to, id, message),
              nanos.getAsLong(),
              () -> closeEverywhere(id));
      exports.put(id, snapshot);
      return snapshot;
    } catch (RuntimeException e) {
      closeEverywhere(id);
      throw e;
    }
  }

  /** A failed attempt at the cut may have left parts on any node. */
  private void closeEverywhere(long id) {
    exports.remove(id);
    network
        .nodes()
        .forEach(node ->
            send(node, id, SnapshotMessage.newBuilder().setClose(Close.getDefaultInstance())));
  }

  /** Begins a part; in the segment's event loop. */
  public synchronized Reply begin(long id, SegmentCut cut, Executor loop) {
    if (stopped) {
      throw new RefusedException("node " + network.self() + " is stopping");
    }
    Source source = sources.get(id);
    if (source == null) {
      // Not BUSY, on which the driver would lock all segments again and again.
      if (sources.size() >= CONCURRENT_MAX) {
        throw new RefusedException(CONCURRENT_MAX + " snapshots are already in progress");
      }
      source = new Source(location, memory, diskWriter);
    }
    source.renew(nanos.getAsLong());
    sources.put(id, source);
    return new PartReceipt(
            network.self(),
            source.begin(cut, loop),
            cut.copy().keyCount(),
            cut.wallMillis(),
            cut.copy().census().hasExpiringFields())
        .toReply();
  }

  void receive(NodeId from, SnapshotMessage message) {
    long id = message.getSnapshot();
    switch (message.getKindCase()) {
      case KEEP, READ -> serve(message, answer -> send(from, id, answer));
      case CLOSE -> free(id);
      case KEPT, CHUNK, FAILURE -> {
        ClusterSnapshot export = exports.get(id);
        if (export != null) {
          export.receive(from, message, nanos.getAsLong());
        }
      }
      case KIND_NOT_SET -> {}
    }
  }

  private void serve(SnapshotMessage request, Consumer<SnapshotMessage.Builder> answers) {
    Source source = sources.get(request.getSnapshot());
    if (source == null) {
      answers.accept(
          SnapshotMessage.newBuilder()
              .setFailure("the snapshot was lost in a restart or timed out"));
      return;
    }
    source.renew(nanos.getAsLong());
    String failure = source.failure();
    if (failure != null) {
      answers.accept(SnapshotMessage.newBuilder().setFailure(failure));
    } else if (request.hasRead()) {
      source.read(request.getRead(), answers);
    } else {
      answers.accept(SnapshotMessage.newBuilder().setKept(Kept.getDefaultInstance()));
    }
  }

  private void send(NodeId to, long id, SnapshotMessage.Builder message) {
    network.send(to, message.setSnapshot(id).build());
  }

  private synchronized void free(long id) {
    Source source = sources.remove(id);
    if (source != null) {
      source.fail("the snapshot was closed");
    }
  }

  void tick() {
    long now = nanos.getAsLong();
    exports.values().forEach(export -> export.tick(now));
    sources.forEach((id, source) -> {
      if (now - source.renewedNanos() > SILENCE_MAX.toNanos()) {
        LOG.warn(
            "Freeing a snapshot that no node has renewed for {} seconds", SILENCE_MAX.toSeconds());
        free(id);
      }
    });
  }

  int sourceCount() {
    return sources.size();
  }

  synchronized void stop() {
    stopped = true;
    sources.values().forEach(source -> source.fail("it is stopping"));
    exports.values().forEach(export -> export.fail("node " + network.self() + " is stopping"));
  }
}
