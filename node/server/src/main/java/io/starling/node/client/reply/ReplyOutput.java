package io.starling.node.client.reply;

import io.netty.buffer.ByteBuf;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.TransferQuota.Permit;
import io.starling.node.command.argument.Limits;
import io.starling.node.resp.ReplyEncoder;
import io.starling.node.transaction.RequestMemory;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the output of one connection to its socket, in order. A large reply is encoded one piece a
 * turn while the client reads, and all later output waits behind it.
 */
final class ReplyOutput {
  /** A larger reply is sent in pieces. */
  static final long WHOLE_BYTES_MAX = 8 << 20;

  static final int CHUNK_BYTES = 64 * 1024;
  private static final int BUFFER_BYTES_MIN = 256;
  private static final int PIECE_BYTES = 512 * 1024;

  /** A piece ends with a whole short element. */
  private static final int PIECE_SLACK_BYTES = 2 * 1024;

  /**
   * So many large replies do not count as unread: the one being sent, and that of a request which
   * had been taken when it began.
   */
  private static final int FREE_REPLIES = 2;

  private final ClientSocket socket;
  private final TaskLoop loop;
  private final RequestMemory memory;
  private final Runnable beforeOutput;
  private final Runnable onProgress;

  /** Empty, or a large reply and what follows it. */
  private final ArrayDeque<Waiting> backlog = new ArrayDeque<>(0);

  private volatile boolean streaming;
  private @Nullable ByteBuf out;
  private long backlogBytes;
  private int largeCount;
  private long writtenBytes;
  private long handedOverBytes;
  private long takenBytes;
  private int expectedBytes = BUFFER_BYTES_MIN;
  private boolean unflushed;
  private boolean awaitsTurn;

  private sealed interface Waiting {}

  private record Encoded(ByteBuf bytes, @Nullable Consumer<Boolean> sent) implements Waiting {}

  /**
   * @param unreadBytes what it counts towards the output limit
   */
  private record Large(ReplyEncoder encoder, long bytes, long unreadBytes, @Nullable Permit permit)
      implements Waiting {}

  /**
   * @param onProgress makes the connection call {@link #flush} again
   */
  ReplyOutput(
      ClientSocket socket,
      TaskLoop loop,
      RequestMemory memory,
      Runnable beforeOutput,
      Runnable onProgress) {
    this.socket = socket;
    this.loop = loop;
    this.memory = memory;
    this.beforeOutput = beforeOutput;
    this.onProgress = onProgress;
  }

  /** Where the next output goes. */
  ByteBuf buffer() {
    ByteBuf buffer = out;
    if (buffer == null) {
      buffer = socket.allocator().directBuffer(expectedBytes);
      out = buffer;
    }
    return buffer;
  }

  /** Passes the buffer on, without a flush. */
  void handOver(@Nullable Consumer<Boolean> sent) {
    ByteBuf buffer = out;
    if (buffer == null) {
      return;
    }
    out = null;
    int bytes = buffer.readableBytes();
    // The next batch is about as large as this one.
    expectedBytes = Math.clamp(Integer.highestOneBit(bytes) * 2L, BUFFER_BYTES_MIN, CHUNK_BYTES);
    if (streaming) {
      backlog.add(new Encoded(buffer, sent));
      backlogBytes += buffer.capacity();
    } else {
      write(buffer, bytes, sent);
    }
  }

  private void write(ByteBuf buffer, int bytes, @Nullable Consumer<Boolean> sent) {
    beforeOutput.run();
    writtenBytes += bytes;
    handedOverBytes += bytes;
    socket.write(buffer, sent);
    unflushed = true;
  }

  /**
   * What a reply counts towards the output limit while it waits. One that is larger than an event
   * loop can make has queued for its memory.
   */
  static long unreadBytesOf(long replyBytes) {
    return Math.min(replyBytes, Limits.REPLY_BYTES_MAX);
  }

  /** Appends a large reply, and releases the permit when it is sent. */
  void addLarge(ReplyEncoder encoder, long bytes, @Nullable Permit permit) {
    handOver(null);
    long unreadBytes = largeCount++ < FREE_REPLIES ? 0 : unreadBytesOf(bytes);
    memory.add(bytes);
    backlog.add(new Large(encoder, bytes, unreadBytes, permit));
    backlogBytes += unreadBytes;
    streaming = true;
  }

  /** Sends what was written, and the next piece of a large reply. */
  void flush() {
    if (!streaming) {
      handOver(null);
    } else if (!awaitsTurn && socket.isWritable()) {
      writePiece();
    }
    if (unflushed) {
      unflushed = false;
      socket.flush();
    }
  }

  private void writePiece() {
    awaitsTurn = true;
    // A task that is scheduled lets sockets and timers go first.
    loop.schedule(this::takeTurn, 0);
    ByteBuf piece = socket.allocator().directBuffer(PIECE_BYTES);
    Large large = (Large) backlog.element();
    boolean complete = large.encoder().write(piece, PIECE_BYTES - PIECE_SLACK_BYTES);
    write(piece, piece.readableBytes(), null);
    if (complete && backlog.poll() != null) {
      end(large);
      while (backlog.peek() instanceof Encoded next) {
        backlog.remove();
        backlogBytes -= next.bytes().capacity();
        write(next.bytes(), next.bytes().readableBytes(), next.sent());
      }
      streaming = !backlog.isEmpty();
      handOver(null);
    }
  }

  private void takeTurn() {
    awaitsTurn = false;
    onProgress.run();
  }

  private void end(Large large) {
    largeCount--;
    backlogBytes -= large.unreadBytes();
    memory.release(large.bytes());
    if (large.permit() != null) {
      large.permit().release();
    }
  }

  /** Whether a large reply is being sent. Any thread. */
  boolean isStreaming() {
    return streaming;
  }

  /** Whether the client has read most of its output. Any thread. */
  boolean isWritable() {
    return !streaming && socket.isWritable();
  }

  /** What is not with the socket yet, in bytes. */
  long bufferedBytes() {
    ByteBuf buffer = out;
    return backlogBytes + (buffer == null ? 0 : buffer.readableBytes());
  }

  /** Output that the client has not taken yet, in bytes. */
  long pendingBytes() {
    return bufferedBytes() + socket.unsentBytes();
  }

  /** Any thread, which may see a stale value. */
  long sentBytes() {
    return Math.max(takenBytes, handedOverBytes - socket.unsentBytes());
  }

  /** See {@link ReplyStream#takenBytes}. */
  long takenBytes() {
    long left = socket.unsentBytes() - socket.partlySentBytes();
    takenBytes = Math.max(takenBytes, handedOverBytes - left);
    return takenBytes;
  }

  /** Output since the last call, in bytes. */
  long takeWrittenBytes() {
    long bytes = writtenBytes;
    writtenBytes = 0;
    return bytes;
  }

  /** Drops what was not sent. */
  void release() {
    for (Waiting next = backlog.poll(); next != null; next = backlog.poll()) {
      switch (next) {
        case Large large -> end(large);
        case Encoded encoded -> {
          encoded.bytes().release();
          Consumer<Boolean> sent = encoded.sent();
          if (sent != null) {
            sent.accept(false);
          }
        }
      }
    }
    backlogBytes = 0;
    streaming = false;
    ByteBuf buffer = out;
    out = null;
    if (buffer != null) {
      buffer.release();
    }
  }
}
