package io.starling.node.client.reply;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.starling.node.client.limits.RequestWindows;
import io.starling.node.client.limits.TransferQuota;
import io.starling.node.client.limits.TransferQuota.Permit;
import io.starling.node.client.stats.CommandRecorder;
import io.starling.node.client.stats.MonitorQueue;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the replies of one connection, in the order of its requests. While nothing waits, a reply
 * goes straight into the output buffer; behind one that is still to come it queues. What is written
 * leaves with {@link #flush}, once for many requests.
 *
 * <p>Bounds: {@link #isFull} tells to stop reading requests, so at most {@link #WAITING_MAX}
 * replies wait, and fewer where requests are large, or replies have been: those to come are taken
 * to be as large as the latest ones. Output beyond the hard limit closes the connection.
 */
public final class ReplyStream {
  /** Replies that may wait; as many requests of one connection are in flight. */
  public static final int WAITING_MAX = 1024;

  /** Output, in bytes, at which no more requests are read until the client has read some. */
  public static final int PAUSE_BYTES = 256 * 1024;

  /** Expected replies in flight, in bytes, at which no more requests are read. */
  private static final long IN_FLIGHT_BYTES_MAX = 32L << 20;

  /** What is expected of a client of which nothing is known: eight requests are in flight. */
  private static final long REPLY_BYTES_AT_FIRST = IN_FLIGHT_BYTES_MAX / 8;

  private static final int RESUME_WAITING = WAITING_MAX / 2;
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int BUFFER_BYTES_MIN = 256;

  private final ChannelHandlerContext context;
  private final Listener listener;
  private final LongSupplier bytesMax;
  private final RequestWindows.Window window;
  private final ReplyReservations reservations;
  private final CommandRecorder recorder;
  private final ArrayDeque<PendingReply> waiting = new ArrayDeque<>();
  private @Nullable ByteBuf out;
  private long queuedBytes;
  private long nextSequence;
  private long replyBytesExpected = REPLY_BYTES_AT_FIRST;
  private long writtenBytes;
  private long handedOverBytes;
  private long takenBytes;
  private int expectedBytes = BUFFER_BYTES_MIN;
  private long mutedBelowSequence;
  private boolean full;
  private boolean unflushed;
  private boolean released;

  /** The connection, told of what happens here. */
  public interface Listener {
    long id();

    /** A reply was written into the buffer. */
    void onWritten(Reply reply);

    /** Replies came after their command had been dispatched; perhaps more can be read now. */
    void onProgress(PendingReply answered);

    /** The client does not read what it asked for: the connection must be closed. */
    void onOverflow();
  }

  /**
   * The replies of a connection.
   *
   * @param bytesMax output that a client may leave unread, in bytes
   */
  public ReplyStream(
      ChannelHandlerContext context,
      Listener listener,
      LongSupplier bytesMax,
      RequestWindows.Window window,
      TransferQuota quota,
      CommandRecorder recorder) {
    this.recorder = recorder;
    this.window = window;
    this.reservations = new ReplyReservations(quota, context.channel()::isWritable);
    this.context = context;
    this.listener = listener;
    this.bytesMax = bytesMax;
  }

  long connection() {
    return listener.id();
  }

  long nextSequence() {
    return nextSequence++;
  }

  ReplyReservations reservations() {
    return reservations;
  }

  /** Takes its place behind all earlier replies; called once the command was dispatched. */
  public void append(PendingReply pending) {
    if (released) {
      return;
    }
    if (pending.sequence() < mutedBelowSequence) {
      pending.mute();
    }
    Reply reply = pending.reply();
    if (reply != null && waiting.isEmpty()) {
      write(reply, ReplyWriter.sizeOf(reply), pending);
      return;
    }
    if (reply != null) {
      queuedBytes += ReplyWriter.sizeOf(reply);
    }
    pending.enqueue();
    waiting.add(pending);
    window.add(pending.keyCount(), pending.requestBytes());
    // What a client has just written it may well read next.
    replyBytesExpected = Math.max(replyBytesExpected, pending.requestBytes());
  }

  /** A reply that waits here has come. */
  void answered(PendingReply pending) {
    if (released) {
      return;
    }
    long size = ReplyWriter.sizeOf(answerOf(pending));
    replyBytesExpected = Math.max(Math.max(size, pending.requestBytes()), replyBytesExpected / 2);
    if (waiting.peek() == pending) {
      writeHead(size);
    } else {
      queuedBytes += size;
      if (pendingBytes() > bytesMax.getAsLong()) {
        listener.onOverflow();
        return;
      }
    }
    listener.onProgress(pending);
  }

  private void writeHead(long firstSize) {
    boolean first = true;
    for (PendingReply head = waiting.peek();
        head != null && head.reply() != null;
        head = waiting.peek()) {
      waiting.remove();
      window.remove(head.keyCount(), head.requestBytes());
      Reply reply = answerOf(head);
      long size = first ? firstSize : ReplyWriter.sizeOf(reply);
      queuedBytes -= first ? 0 : size;
      first = false;
      write(reply, size, head);
    }
  }

  private static Reply answerOf(PendingReply pending) {
    Reply reply = pending.reply();
    if (reply == null) {
      throw new IllegalStateException("reply is not available yet");
    }
    return reply;
  }

  private void write(Reply reply, long size, PendingReply pending) {
    pending.recordIn(recorder);
    if (released) {
      return;
    }
    if (mayBeLarge(reply) && size + pendingBytes() > bytesMax.getAsLong()) {
      listener.onOverflow();
      return;
    }
    ByteBuf buffer = buffer();
    if (!pending.isSilent()) {
      ReplyWriter.write(reply, pending.version(), buffer);
    }
    listener.onWritten(reply);
    Permit permit = reservations.written(pending.sequence());
    if (permit != null) {
      handOver(context.newPromise().addListener(sent -> permit.release()));
    } else if (buffer.readableBytes() >= CHUNK_BYTES) {
      handOver(context.voidPromise());
    }
  }

  private static boolean mayBeLarge(Reply reply) {
    return reply instanceof Reply.Bulk bulk
        ? bulk.bytes().length >= CHUNK_BYTES
        : reply instanceof Reply.Array
            || reply instanceof Reply.Pairs
            || reply instanceof Reply.Aggregate;
  }

  private ByteBuf buffer() {
    ByteBuf buffer = out;
    if (buffer == null) {
      buffer = context.alloc().directBuffer(expectedBytes);
      out = buffer;
    }
    return buffer;
  }

  private void handOver(ChannelPromise sent) {
    ByteBuf buffer = out;
    if (buffer != null) {
      out = null;
      int bytes = buffer.readableBytes();
      writtenBytes += bytes;
      handedOverBytes += bytes;
      // The next batch is about as large as this one.
      expectedBytes = Math.clamp(Integer.highestOneBit(bytes) * 2L, BUFFER_BYTES_MIN, CHUNK_BYTES);
      context.write(buffer, sent);
      unflushed = true;
    }
  }

  /** Writes MONITOR output, unless a reply is due first or the client is not reading. */
  public void push(MonitorQueue monitor) {
    if (!released && waiting.isEmpty() && context.channel().isWritable()) {
      monitor.writeTo(buffer());
    }
  }

  /** Writes a pub/sub message, ahead of the replies that are still to come. */
  public void push(Reply message, RespVersion version) {
    if (ReplyWriter.sizeOf(message) + pendingBytes() > bytesMax.getAsLong()) {
      listener.onOverflow();
    } else if (!released) {
      ReplyWriter.write(message, version, buffer());
      if (buffer().readableBytes() >= CHUNK_BYTES) {
        handOver(context.voidPromise());
      }
    }
  }

  /** Sends bytes in place of the next reply. */
  public void stream(byte[] bytes, Consumer<Boolean> sent) {
    if (released) {
      sent.accept(false);
      return;
    }
    waiting.element().mute();
    buffer().writeBytes(bytes);
    handOver(context.newPromise().addListener(write -> sent.accept(write.isSuccess())));
    flush();
  }

  /** Applies from the request that is being dispatched. */
  public void setMode(ReplyMode mode) {
    mutedBelowSequence =
        switch (mode) {
          case ON -> 0;
          case OFF -> Long.MAX_VALUE;
          case SKIP -> Math.max(mutedBelowSequence, nextSequence + 1);
        };
  }

  /** Sends what was written. */
  public void flush() {
    handOver(context.voidPromise());
    if (unflushed) {
      unflushed = false;
      context.flush();
    }
  }

  /** Counts how long the replies took that were flushed since the last call. */
  public void count(long nowNanos) {
    recorder.flush(nowNanos);
    window.adapt(nowNanos);
  }

  /** See {@link RequestWindows.Window#suspend}. */
  public void suspendWindow(boolean suspended) {
    window.suspend(suspended);
  }

  /** Whether no reply is to come. */
  public boolean isIdle() {
    return waiting.isEmpty();
  }

  /** Whether all replies before this one have been written. */
  public boolean isNext(PendingReply pending) {
    return waiting.peek() == pending;
  }

  /** Number of replies that are to come, or wait behind one. */
  public int waitingCount() {
    return waiting.size();
  }

  /** Whether to stop reading requests; once full, it stays so until there is room to speak of. */
  public boolean isFull() {
    int waitingLimit = full ? RESUME_WAITING : WAITING_MAX;
    full =
        waiting.size() >= waitingLimit
            || window.isFull()
            || waiting.size() * replyBytesExpected >= IN_FLIGHT_BYTES_MAX
            || !context.channel().isWritable()
            || unhandedBytes() >= PAUSE_BYTES;
    return full;
  }

  private long unhandedBytes() {
    ByteBuf buffer = out;
    return queuedBytes + (buffer == null ? 0 : buffer.readableBytes());
  }

  /** Output that the client has not taken yet, in bytes. */
  long pendingBytes() {
    ChannelOutboundBuffer sending = context.channel().unsafe().outboundBuffer();
    return unhandedBytes() + (sending == null ? 0 : sending.totalPendingWriteBytes());
  }

  /** Memory of requests in flight and of output that the client has not taken yet, in bytes. */
  public long heldBytes() {
    return window.bytes() + pendingBytes();
  }

  /** Output that the client has taken since the beginning, in bytes; about, but it only grows. */
  public long takenBytes() {
    ChannelOutboundBuffer sending = context.channel().unsafe().outboundBuffer();
    long left = sending == null ? 0 : sending.totalPendingWriteBytes() - sending.currentProgress();
    takenBytes = Math.max(takenBytes, handedOverBytes - left);
    return takenBytes;
  }

  /** Output since the last call, in bytes. */
  public long takeWrittenBytes() {
    long bytes = writtenBytes;
    writtenBytes = 0;
    return bytes;
  }

  /** Forgets what was not sent, and what is still to come; the connection is gone. */
  public void release() {
    released = true;
    waiting.forEach(pending -> pending.recordIn(recorder));
    waiting.clear();
    window.clear();
    reservations.close();
    ByteBuf buffer = out;
    out = null;
    if (buffer != null) {
      buffer.release();
    }
  }
}
