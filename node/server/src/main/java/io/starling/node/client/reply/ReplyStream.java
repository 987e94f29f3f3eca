package io.starling.node.client.reply;

import io.netty.buffer.ByteBuf;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.ArgumentMemory;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.limits.RequestWindows;
import io.starling.node.client.limits.TransferQuota.Permit;
import io.starling.node.client.stats.CommandRecorder;
import io.starling.node.client.stats.MonitorQueue;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.ReplyEncoder;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import io.starling.node.resp.ShortReplies;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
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
 * to be as large as the latest ones. Output beyond the hard limit closes the connection; a large
 * reply is sent in pieces by {@link ReplyOutput}, and does not count.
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
  private static final int CHUNK_BYTES = ReplyOutput.CHUNK_BYTES;

  private final Listener listener;
  private final LongSupplier bytesMax;
  private final RequestWindows.Window window;
  private final ReplyReservations reservations;
  private final CommandRecorder recorder;
  private final LoopReplies loop;
  private final ReplyOutput output;
  private final ArrayDeque<Place> waiting = new ArrayDeque<>();
  private int waitingCount;

  private long queuedBytes;
  private long nextSequence;
  private long replyBytesExpected = REPLY_BYTES_AT_FIRST;

  /** Of the requests in the window, the bytes that count in the {@link ArgumentMemory}. */
  private long reservedBytes;

  private long mutedBelowSequence;
  private boolean full;

  private boolean released;

  /** The connection, told of what happens here. */
  public interface Listener {
    long id();

    /** A reply was written into the buffer. */
    void onWritten(Reply reply);

    /** The same for so many replies, none of which is an error. */
    void onSuccesses(int count);

    /**
     * Replies came after their command had been dispatched; perhaps more can be read now. Null
     * stands for those of a run.
     */
    void onProgress(@Nullable PendingReply answered);

    /** The client does not read what it asked for: the connection must be closed. */
    void onOverflow();
  }

  /**
   * What the connections of an event loop share.
   *
   * @param beforeOutput makes what the loop has written survive the process
   */
  public record LoopReplies(TaskLoop tasks, ShortReplies encoder, Runnable beforeOutput) {}

  /**
   * The replies of a connection.
   *
   * @param bytesMax output that a client may leave unread, in bytes
   */
  public ReplyStream(
      ClientSocket socket,
      Listener listener,
      LongSupplier bytesMax,
      RequestWindows.Window window,
      MemoryBudget memory,
      CommandRecorder recorder,
      LoopReplies loop) {
    this.loop = loop;
    this.recorder = recorder;
    this.window = window;
    this.output =
        new ReplyOutput(
            socket,
            loop.tasks(),
            memory.largeRequests(),
            loop.beforeOutput(),
            () -> listener.onProgress(null));
    this.reservations = new ReplyReservations(memory.replies(), output::isWritable);
    this.listener = listener;
    this.bytesMax = bytesMax;
  }

  long connection() {
    return listener.id();
  }

  long nextSequence() {
    return nextSequence++;
  }

  public long requestCount() {
    return nextSequence;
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
      queuedBytes += ReplyOutput.unreadBytesOf(ReplyWriter.sizeOf(reply));
    }
    pending.enqueue();
    waiting.add(pending);
    waitingCount++;
    window.add(pending.keyCount(), pending.requestBytes());
    reservedBytes += pending.reservedBytes();
    // What a client has just written it may well read next.
    replyBytesExpected = Math.max(replyBytesExpected, pending.requestBytes());
  }

  /** How many requests a run may have now, if it is not {@linkplain #isFull full}. */
  public int roomForRun(int argumentCount) {
    long byBytes = Math.ceilDiv(IN_FLIGHT_BYTES_MAX, Math.max(1, replyBytesExpected));
    long room =
        Math.min(
            Math.min(WAITING_MAX, byBytes) - waitingCount,
            window.keysLeft() / Math.max(1, argumentCount / 2));
    return Math.clamp(room, 1, RequestRun.SIZE_MAX);
  }

  /** Whether the reply to the next request would not be sent. */
  public boolean isMuted() {
    return nextSequence < mutedBelowSequence;
  }

  /** Takes the places for the replies to a run, before it is submitted. */
  public RunReceiver append(RequestRun run, RespVersion version, long arrivedNanos) {
    PendingRun pending = new PendingRun(this, run, version, arrivedNanos, nextSequence);
    nextSequence += run.size();
    waiting.add(pending);
    waitingCount += run.size();
    window.add(run.size() * pending.keyCount(), (long) run.size() * pending.requestBytes());
    replyBytesExpected = Math.max(replyBytesExpected, pending.requestBytes());
    return pending;
  }

  /** Replies to a run have come. */
  void answered(PendingRun pending) {
    if (!released && waiting.peek() == pending) {
      writeReady();
    }
    if (released) {
      pending.discardReplies();
      return;
    }
    long bytes = pending.queue();
    if (bytes > 0 && !enqueue(bytes)) {
      return;
    }
    listener.onProgress(null);
  }

  /** Counts replies that wait behind an earlier one; false if that ends the connection. */
  private boolean enqueue(long bytes) {
    queuedBytes += bytes;
    boolean fits = pendingBytes() <= bytesMax.getAsLong();
    if (!fits) {
      listener.onOverflow();
    }
    return fits;
  }

  /** A reply that waits here has come. */
  void answered(PendingReply pending) {
    if (released) {
      return;
    }
    long size = ReplyWriter.sizeOf(answerOf(pending));
    replyBytesExpected = Math.max(Math.max(size, pending.requestBytes()), replyBytesExpected / 2);
    if (waiting.peek() == pending) {
      writeHead(pending, size);
      writeReady();
    } else if (!enqueue(ReplyOutput.unreadBytesOf(size))) {
      return;
    }
    listener.onProgress(pending);
  }

  private void writeHead(PendingReply head, long size) {
    waiting.remove();
    waitingCount--;
    window.remove(head.keyCount(), head.requestBytes());
    reservedBytes -= head.reservedBytes();
    write(answerOf(head), size, head);
  }

  /** Writes the replies that wait for no earlier one. */
  private void writeReady() {
    boolean goesOn = true;
    while (goesOn) {
      Place head = waiting.peek();
      if (head instanceof PendingReply one && one.reply() != null) {
        long size = ReplyWriter.sizeOf(answerOf(one));
        queuedBytes -= ReplyOutput.unreadBytesOf(size);
        writeHead(one, size);
      } else {
        goesOn = head instanceof PendingRun run && writeReady(run);
      }
    }
  }

  /** Returns whether all replies to the run are written. */
  private boolean writeReady(PendingRun pending) {
    int ready = pending.ready();
    int count = ready - pending.written();
    if (count == 0) {
      return false;
    }
    boolean whole = ready == pending.run().size();
    if (whole) {
      waiting.remove();
    }
    waitingCount -= count;
    queuedBytes -= pending.dequeue();
    window.remove(count * pending.keyCount(), (long) count * pending.requestBytes());
    replyBytesExpected =
        Math.max(pending.requestBytes(), replyBytesExpected >> Math.min(count, Integer.SIZE));
    while (pending.written() < ready && !released) {
      if (reservations.isInUse() || !writeShort(pending, ready)) {
        int index = pending.written();
        Reply reply = pending.run().reply(index);
        long size = ReplyWriter.sizeOf(reply);
        replyBytesExpected = Math.max(replyBytesExpected, size);
        pending.recordWritten(index + 1, recorder);
        write(reply, size, pending.version(), pending.sequence(index));
      }
    }
    return whole;
  }

  /** Writes the next replies to a run while they are short; false if the first is not. */
  private boolean writeShort(PendingRun pending, int ready) {
    ByteBuf buffer = output.buffer();
    int from = pending.written();
    int end = loop.encoder().write(pending.run().replies(), from, ready, pending.version(), buffer);
    if (end > from) {
      pending.recordWritten(end, recorder);
      listener.onSuccesses(end - from);
      written(pending.sequence(end - 1), buffer);
    }
    return end > from;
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
    write(reply, size, pending.isSilent() ? null : pending.version(), pending.sequence());
  }

  /**
   * @param version null if the reply is not sent
   */
  private void write(Reply reply, long size, @Nullable RespVersion version, long sequence) {
    if (released) {
      return;
    }
    if (size > ReplyOutput.WHOLE_BYTES_MAX && version != null) {
      output.addLarge(new ReplyEncoder(reply, version), size, reservations.written(sequence));
      listener.onWritten(reply);
      if (pendingBytes() > bytesMax.getAsLong()) {
        listener.onOverflow();
      }
      return;
    }
    if (version != null && mayBeLarge(reply) && size + pendingBytes() > bytesMax.getAsLong()) {
      listener.onOverflow();
      return;
    }
    ByteBuf buffer = output.buffer();
    if (version != null) {
      ReplyWriter.write(reply, version, buffer);
    }
    listener.onWritten(reply);
    written(sequence, buffer);
  }

  private void written(long sequence, ByteBuf buffer) {
    Permit permit = reservations.written(sequence);
    if (permit != null) {
      output.handOver(sent -> permit.release());
    } else if (buffer.readableBytes() >= CHUNK_BYTES) {
      output.handOver(null);
    }
  }

  private static boolean mayBeLarge(Reply reply) {
    return reply instanceof Reply.Bulk bulk
        ? bulk.bytes().length >= CHUNK_BYTES
        : reply instanceof Reply.Array
            || reply instanceof Reply.Pairs
            || reply instanceof Reply.Aggregate;
  }

  /** Writes MONITOR output, unless a reply is due first or the client is not reading. */
  public void push(MonitorQueue monitor) {
    if (!released && waiting.isEmpty() && output.isWritable()) {
      monitor.writeTo(output.buffer());
    }
  }

  /** Writes a pub/sub message, ahead of the replies that are still to come. */
  public void push(Reply message, RespVersion version) {
    if (ReplyWriter.sizeOf(message) + pendingBytes() > bytesMax.getAsLong()) {
      listener.onOverflow();
    } else if (!released) {
      ReplyWriter.write(message, version, output.buffer());
      if (output.buffer().readableBytes() >= CHUNK_BYTES) {
        output.handOver(null);
      }
    }
  }

  /** Sends bytes in place of the next reply. */
  public void stream(byte[] bytes, Consumer<Boolean> sent) {
    if (released) {
      sent.accept(false);
      return;
    }
    ((PendingReply) waiting.element()).mute();
    output.buffer().writeBytes(bytes);
    output.handOver(sent);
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
    output.flush();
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

  /** Whether no reply is to come, or partly written. */
  public boolean isIdle() {
    return waiting.isEmpty() && !output.isStreaming();
  }

  /** Whether short replies can be written although the client does not read. */
  public boolean hasRoomForUnread() {
    return isIdle() && pendingBytes() < bytesMax.getAsLong() / 3;
  }

  /** A request that stays in the window has given up its reservation. */
  void unreserve(long bytes) {
    reservedBytes -= released ? 0 : bytes;
  }

  /** Whether all replies before this one have been written. */
  public boolean isNext(PendingReply pending) {
    return waiting.peek() == pending;
  }

  /** Number of replies that are to come, or wait behind one. */
  public int waitingCount() {
    return waitingCount;
  }

  /** Whether to stop reading requests; once full, it stays so until there is room to speak of. */
  public boolean isFull() {
    int waitingLimit = full ? RESUME_WAITING : WAITING_MAX;
    full =
        waitingCount >= waitingLimit
            || window.isFull()
            || waitingCount * replyBytesExpected >= IN_FLIGHT_BYTES_MAX
            || !output.isWritable()
            || queuedBytes + output.bufferedBytes() >= PAUSE_BYTES;
    return full;
  }

  /** Output that the client has not taken yet, in bytes; without the large reply being sent. */
  public long pendingBytes() {
    return queuedBytes + output.pendingBytes();
  }

  /** Memory of requests in flight, in bytes. */
  public long requestBytes() {
    return window.bytes();
  }

  /** Output that has left the socket's queue so far, in bytes. */
  public long sentBytes() {
    return output.sentBytes();
  }

  /** Memory of requests in flight and of output that the client has not taken yet, in bytes. */
  public long heldBytes() {
    return window.bytes() - reservedBytes + pendingBytes();
  }

  /** Output that the client has taken since the beginning, in bytes; about, but it only grows. */
  public long takenBytes() {
    return output.takenBytes();
  }

  /** Output since the last call, in bytes. */
  public long takeWrittenBytes() {
    return output.takeWrittenBytes();
  }

  /** Forgets what was not sent, and what is still to come; the connection is gone. */
  public void release() {
    released = true;
    waiting.forEach(pending -> pending.recordIn(recorder));
    waiting.clear();
    waitingCount = 0;
    window.clear();
    reservations.close();
    reservedBytes = 0;
    output.release();
  }
}
