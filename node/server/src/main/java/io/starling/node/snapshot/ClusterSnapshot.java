package io.starling.node.snapshot;

import io.starling.node.snapshot.proto.SnapshotProto.Chunk;
import io.starling.node.snapshot.proto.SnapshotProto.Close;
import io.starling.node.snapshot.proto.SnapshotProto.Keep;
import io.starling.node.snapshot.proto.SnapshotProto.Read;
import io.starling.node.snapshot.proto.SnapshotProto.SnapshotMessage;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A snapshot at the node that exports it. One thread reads it, from one source after the other. */
public final class ClusterSnapshot implements AutoCloseable {
  /** A source that lives may need long for a chunk: it first fetches all pages of a large value. */
  private static final Duration CHUNK_TIMEOUT = Duration.ofMinutes(10);

  private record Request(NodeId source, Read read, CompletableFuture<Chunk> answer) {}

  private final List<PartReceipt> parts;
  private final BiConsumer<NodeId, SnapshotMessage.Builder> peers;
  private final Runnable onClose;

  /** When each unfinished source last answered. */
  private final Map<NodeId, Long> heardNanos = new ConcurrentHashMap<>();

  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
  private volatile @Nullable Request current;

  ClusterSnapshot(
      List<PartReceipt> parts,
      BiConsumer<NodeId, SnapshotMessage.Builder> peers,
      long nowNanos,
      Runnable onClose) {
    this.parts = parts;
    this.peers = peers;
    this.onClose = onClose;
    parts.forEach(part -> heardNanos.put(part.source(), nowNanos));
  }

  /** In Unix time, by the earliest of the primaries' clocks. */
  public long instantMillis() {
    return parts.stream().mapToLong(PartReceipt::wallMillis).min().orElseThrow();
  }

  /** Includes keys that had expired, which are not written. */
  public long keyCount() {
    return parts.stream().mapToLong(PartReceipt::keys).sum();
  }

  public boolean hasExpiringFields() {
    return parts.stream().anyMatch(PartReceipt::fieldsExpire);
  }

  public int segmentCount() {
    return parts.size();
  }

  /** Writes all keys as RDB records, or throws {@link SnapshotException}. Blocks. */
  public void writeTo(OutputStream out) throws IOException {
    for (NodeId source : parts.stream().map(PartReceipt::source).distinct().toList()) {
      Read.Builder first = Read.newBuilder();
      parts.stream()
          .filter(part -> part.source().equals(source))
          .forEach(part -> first.addParts(part.part()));
      Chunk chunk = await(request(source, first));
      while (!chunk.getLast()) {
        Request next = request(source, Read.newBuilder().setSequence(chunk.getSequence() + 1));
        chunk.getContent().writeTo(out);
        chunk = await(next);
      }
      release(source);
      chunk.getContent().writeTo(out);
    }
  }

  private Request request(NodeId source, Read.Builder read) {
    Request request = new Request(source, read.build(), new CompletableFuture<>());
    current = request;
    String reason = failure.get();
    if (reason != null) {
      throw new SnapshotException(reason);
    }
    send(request);
    return request;
  }

  private void send(Request request) {
    peers.accept(request.source(), SnapshotMessage.newBuilder().setRead(request.read()));
  }

  private static Chunk await(Request request) {
    return SnapshotException.await(
        request.answer(), CHUNK_TIMEOUT, "data from node " + request.source());
  }

  void receive(NodeId from, SnapshotMessage message, long nowNanos) {
    if (heardNanos.replace(from, nowNanos) == null) {
      return;
    }
    Request request = current;
    if (message.hasFailure()) {
      fail("node " + from + ": " + message.getFailure());
    } else if (message.hasChunk()
        && request != null
        && request.source().equals(from)
        && request.read().getSequence() == message.getChunk().getSequence()) {
      request.answer().complete(message.getChunk());
    }
  }

  /** Renews the snapshot at its sources, and repeats a request that may have been lost. */
  void tick(long nowNanos) {
    heardNanos.forEach((source, heard) -> {
      if (nowNanos - heard > Snapshots.SILENCE_MAX.toNanos()) {
        fail(
            "node "
                + source
                + " has not answered for "
                + Snapshots.SILENCE_MAX.toSeconds()
                + " seconds");
      } else {
        peers.accept(source, SnapshotMessage.newBuilder().setKeep(Keep.getDefaultInstance()));
      }
    });
    Request request = current;
    if (request != null && !request.answer().isDone()) {
      send(request);
    }
  }

  void fail(String reason) {
    if (failure.compareAndSet(null, reason)) {
      Request request = current;
      if (request != null) {
        request.answer().completeExceptionally(new SnapshotException(reason));
      }
      heardNanos.keySet().forEach(this::release);
    }
  }

  private void release(NodeId source) {
    heardNanos.remove(source);
    peers.accept(source, SnapshotMessage.newBuilder().setClose(Close.getDefaultInstance()));
  }

  @Override
  public void close() {
    onClose.run();
  }
}
