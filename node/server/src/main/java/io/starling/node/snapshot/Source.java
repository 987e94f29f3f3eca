package io.starling.node.snapshot;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.starling.node.command.SegmentCut;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.rdb.RdbRecordWriter;
import io.starling.node.snapshot.proto.SnapshotProto.Read;
import io.starling.node.snapshot.proto.SnapshotProto.SnapshotMessage;
import io.starling.node.transaction.RequestMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One node's parts of one snapshot. The first request for a chunk starts a thread that encodes
 * them. Thread-safe.
 */
final class Source {
  private final SpillFile.Location location;
  private final RequestMemory memory;
  private final OldImages images;
  private final Map<Integer, Part> bySegment = new TreeMap<>();
  private int lastNumber;
  private @Nullable ChunkOutput output;
  private volatile @Nullable String failure;
  private volatile long renewedNanos;

  Source(SpillFile.Location location, RequestMemory memory, Executor diskWriter) {
    this.memory = memory;
    this.location = location;
    this.images = new OldImages(location, diskWriter, this::fail);
  }

  OldImages images() {
    return images;
  }

  void renew(long nowNanos) {
    renewedNanos = nowNanos;
  }

  long renewedNanos() {
    return renewedNanos;
  }

  @Nullable String failure() {
    return failure;
  }

  /**
   * Begins a part in place of the segment's earlier one, and returns its number. In the segment's
   * event loop.
   */
  synchronized int begin(SegmentCut cut, Executor loop) {
    if (failure != null) {
      throw new RefusedException(failure);
    }
    Part earlier = bySegment.put(cut.segment(), new Part(this, ++lastNumber, cut, loop));
    if (earlier != null) {
      earlier.close();
    }
    return lastNumber;
  }

  void read(Read read, Consumer<SnapshotMessage.Builder> answers) {
    start(read, answers).request(read.getSequence());
  }

  private synchronized ChunkOutput start(Read first, Consumer<SnapshotMessage.Builder> answers) {
    if (output != null) {
      return output;
    }
    ChunkOutput chunks =
        new ChunkOutput(chunk -> answers.accept(SnapshotMessage.newBuilder().setChunk(chunk)));
    output = chunks;
    Set<Integer> wanted = new TreeSet<>(first.getPartsList());
    List<Part> parts = new ArrayList<>();
    for (Part part : bySegment.values()) {
      if (wanted.remove(part.number())) {
        parts.add(part);
      } else {
        part.close();
      }
    }
    if (!wanted.isEmpty() || parts.isEmpty()) {
      fail("a part of the snapshot is gone");
    }
    Thread encoder =
        new DefaultThreadFactory("starling-snapshot-source", true)
            .newThread(() -> encode(parts, chunks));
    encoder.setUncaughtExceptionHandler((thread, thrown) -> {
      fail(SnapshotException.reasonOf(thrown));
      answers.accept(SnapshotMessage.newBuilder().setFailure(Objects.requireNonNull(failure)));
    });
    encoder.start();
    return chunks;
  }

  private void encode(List<Part> parts, ChunkOutput chunks) {
    RdbRecordWriter records = new RdbRecordWriter(chunks);
    for (Part part : parts) {
      requireSound();
      try {
        new PartEncoder(part, records, location, new ElementMemory(memory, this::requireSound))
            .encode();
      } catch (RuntimeException e) {
        part.fail(SnapshotException.reasonOf(e));
      }
      part.close();
    }
    requireSound();
    chunks.finish();
  }

  void requireSound() {
    String reason = failure;
    if (reason != null) {
      throw new SnapshotException(reason);
    }
  }

  /** Frees everything without blocking. The first reason is kept. */
  synchronized void fail(String reason) {
    if (failure == null) {
      failure = reason;
      bySegment.values().forEach(Part::close);
      images.close();
      if (output != null) {
        output.cancel();
      }
    }
  }
}
