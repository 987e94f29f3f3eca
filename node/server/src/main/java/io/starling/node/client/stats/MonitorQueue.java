package io.starling.node.client.stats;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.starling.node.client.stats.MonitorFeed.Event;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The commands that one MONITOR client has yet to receive. Any loop adds to it. The client's own
 * loop formats them in short steps and only while the client reads, so a stalled client costs one
 * queue entry for each command until it overflows.
 */
public final class MonitorQueue {
  private static final long BACKLOG_BYTES_MAX = 16L << 20;
  private static final int STEP_BYTES = 256 << 10;
  private static final int SLICE_BYTES = 4 << 10;
  private static final String SPECIAL = "\\\"\n\r\t\7\b";
  private static final String ESCAPED = "\\\"nrtab";
  private static final HexFormat HEX = HexFormat.of();

  private final MonitorFeed feed;
  private final Runnable onData;
  private final Runnable onOverflow;
  private final Queue<Event> events = new ConcurrentLinkedQueue<>();
  private final AtomicLong backlogBytes = new AtomicLong();
  private final AtomicBoolean signalled = new AtomicBoolean();
  private int argumentIndex;
  private int offset;

  private MonitorQueue(MonitorFeed feed, Runnable onData, Runnable onOverflow) {
    this.feed = feed;
    this.onData = onData;
    this.onOverflow = onOverflow;
  }

  /**
   * Subscribes to a feed. Both callbacks run in any thread.
   *
   * @param onData asks for a later call of {@link #writeTo}, and is not repeated before that call
   * @param onOverflow must close the connection
   */
  public static MonitorQueue subscribe(MonitorFeed feed, Runnable onData, Runnable onOverflow) {
    MonitorQueue queue = new MonitorQueue(feed, onData, onOverflow);
    feed.add(queue);
    return queue;
  }

  public void unsubscribe() {
    feed.remove(this);
  }

  void offer(Event event) {
    if (backlogBytes.addAndGet(event.bytes()) > BACKLOG_BYTES_MAX) {
      unsubscribe();
      onOverflow.run();
    } else {
      events.add(event);
      signal();
    }
  }

  private void signal() {
    if (!signalled.get() && !signalled.getAndSet(true)) {
      onData.run();
    }
  }

  /** Whether a line is partly written, so that no reply may be written now. */
  public boolean isMidLine() {
    return argumentIndex > 0 || offset > 0;
  }

  /** Writes one step of output. Only a long line is interrupted. */
  public void writeTo(ByteBuf out) {
    signalled.set(false);
    int start = out.writerIndex();
    boolean resumed = isMidLine();
    for (Event event = events.peek(); event != null; event = events.peek()) {
      if (out.writerIndex() - start >= (isMidLine() ? 2 * STEP_BYTES : STEP_BYTES)) {
        signal();
        return;
      }
      if (!isMidLine()) {
        writeHeader(event, out);
      }
      writeSlice(event.arguments().get(argumentIndex), out);
      if (argumentIndex == event.arguments().size()) {
        out.writeByte('\r').writeByte('\n');
        argumentIndex = 0;
        backlogBytes.addAndGet(-events.remove().bytes());
        if (resumed && !events.isEmpty()) {
          // Requests that waited for this line go before the next long one.
          signal();
          return;
        }
      }
    }
  }

  private static void writeHeader(Event event, ByteBuf out) {
    Instant time = event.time();
    long seconds = time.getEpochSecond();
    String micros = Integer.toString(1_000_000 + time.getNano() / 1_000).substring(1);
    ByteBufUtil.writeAscii(
        out, "+" + seconds + '.' + micros + " [" + event.database() + ' ' + event.address() + ']');
  }

  private void writeSlice(byte[] argument, ByteBuf out) {
    if (offset == 0) {
      out.writeByte(' ').writeByte('"');
    }
    int end = Math.min(argument.length, offset + SLICE_BYTES);
    for (int i = offset; i < end; i++) {
      byte next = argument[i];
      if (next < ' ' || next > '~' || next == '"' || next == '\\') {
        out.writeBytes(argument, offset, i - offset);
        writeEscaped(next, out);
        offset = i + 1;
      }
    }
    out.writeBytes(argument, offset, end - offset);
    offset = end;
    if (end == argument.length) {
      out.writeByte('"');
      offset = 0;
      argumentIndex++;
    }
  }

  private static void writeEscaped(byte value, ByteBuf out) {
    int special = SPECIAL.indexOf(Byte.toUnsignedInt(value));
    out.writeByte('\\');
    if (special >= 0) {
      out.writeByte(ESCAPED.charAt(special));
    } else {
      out.writeByte('x').writeByte(HEX.toHighHexDigit(value)).writeByte(HEX.toLowHexDigit(value));
    }
  }
}
