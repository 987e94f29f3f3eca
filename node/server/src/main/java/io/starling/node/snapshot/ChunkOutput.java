package io.starling.node.snapshot;

import com.google.protobuf.ByteString;
import io.starling.node.snapshot.proto.SnapshotProto.Chunk;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one thread's output into chunks, and blocks it until each is asked for. The latest chunk is
 * kept to be sent again.
 */
final class ChunkOutput extends OutputStream {
  private static final int CHUNK_BYTES = 256 << 10;
  private final ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
  private final Consumer<Chunk> sender;
  private @Nullable Chunk latest;
  private long next;
  private boolean wanted;
  private boolean cancelled;

  ChunkOutput(Consumer<Chunk> sender) {
    this.sender = sender;
  }

  /** Any thread. */
  void request(long sequence) {
    Chunk again;
    synchronized (this) {
      again = sequence == next - 1 ? latest : null;
      wanted |= sequence == next;
      notifyAll();
    }
    if (again != null) {
      sender.accept(again);
    }
  }

  /** Ends the writer's wait, which has no other limit. Any thread. */
  synchronized void cancel() {
    cancelled = true;
    notifyAll();
  }

  @Override
  public void write(int octet) {
    if (!buffer.hasRemaining()) {
      sender.accept(cut(/* last= */ false));
    }
    buffer.put((byte) octet);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    int done = 0;
    while (done < length) {
      if (!buffer.hasRemaining()) {
        sender.accept(cut(/* last= */ false));
      }
      int count = Math.min(buffer.remaining(), length - done);
      buffer.put(bytes, offset + done, count);
      done += count;
    }
  }

  void finish() {
    sender.accept(cut(/* last= */ true));
  }

  private synchronized Chunk cut(boolean last) {
    try {
      while (!wanted && !cancelled) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      cancelled = true;
    }
    if (cancelled) {
      throw new SnapshotException("the snapshot was closed");
    }
    wanted = false;
    Chunk chunk =
        Chunk.newBuilder()
            .setSequence(next++)
            .setContent(ByteString.copyFrom(buffer.flip()))
            .setLast(last)
            .build();
    buffer.clear();
    latest = chunk;
    return chunk;
  }
}
