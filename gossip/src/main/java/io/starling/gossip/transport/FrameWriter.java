package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties an outbox into a connection, as frames. Everything happens on the connection's event
 * loop, except where it says otherwise.
 */
final class FrameWriter {
  private static final Logger LOG = LoggerFactory.getLogger(FrameWriter.class);
  private static final Duration TICK = Duration.ofSeconds(1);

  /** Ticks without any progress, though bytes wait, after which a connection is given up. */
  private static final int STALLED_TICKS_MAX = 10;

  private final EventLoop loop;
  private final Outbox outbox;
  private final TransportCounters counters;
  private final Runnable flush = this::flush;
  private @Nullable Session session;
  private long framesWritten;
  private long framesLeft;
  private boolean goesOn;

  FrameWriter(EventLoop loop, Outbox outbox, TransportCounters counters) {
    this.loop = loop;
    this.outbox = outbox;
    this.counters = counters;
  }

  Outbox outbox() {
    return outbox;
  }

  /** Any thread. */
  boolean send(int kind, ByteBuf payload) {
    return taken(outbox.offer(kind, payload));
  }

  /** Any thread. */
  boolean send(int kind, PayloadWriter writer) {
    return taken(outbox.offer(kind, writer));
  }

  private boolean taken(Outbox.Offer offer) {
    return switch (offer) {
      case REFUSED -> {
        counters.messagesRefused.increment();
        yield false;
      }
      case FIRST -> {
        loop.execute(flush);
        yield true;
      }
      case FOLLOWING -> true;
    };
  }

  /** Writes what waits, and all that follows, to this connection while it lasts. */
  void writeTo(Session next) {
    session = next;
    scheduleTick(new Progress(next, framesWritten, framesLeft, 0));
    flush();
  }

  private void flush() {
    Session current = session;
    if (current == null || !current.channel().isActive()) {
      return;
    }
    outbox.flushes();
    writeWhatFits(current);
    current.channel().flush();
  }

  /**
   * What does not fit into the channel yet stays in the outbox, where what is urgent passes it. The
   * rest is written when something has left.
   */
  private void writeWhatFits(Session current) {
    boolean more = true;
    while (more && current.channel().isWritable()) {
      Batch next = outbox.takeNext(current.peer().joinsParts());
      more = next != null;
      if (next != null) {
        write(next, current);
      }
    }
  }

  private void write(Batch batch, Session current) {
    Channel channel = current.channel();
    int messageBytes = batch.messageBytes();
    batch.writeTo(
        channel, current.seal(), channel.newPromise().addListener(done -> left(messageBytes)));
    framesWritten++;
    counters.framesSent.increment();
    counters.bytesSent.add(
        (long) Batch.FRAME_HEADER_BYTES + messageBytes + FrameAuthenticator.MAC_BYTES);
  }

  private void left(int messageBytes) {
    framesLeft++;
    outbox.left(messageBytes);
    if (!goesOn && outbox.isWaiting()) {
      // The channel counts what has left only after it has told so.
      goesOn = true;
      loop.execute(() -> {
        goesOn = false;
        flush();
      });
    }
  }

  /** How far a connection had come at some tick. */
  private record Progress(Session of, long written, long left, int stalledTicks) {}

  private void scheduleTick(Progress progress) {
    loop.schedule(() -> tick(progress), TICK.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Says "still here" on a quiet connection and gives up one that is stuck. */
  private void tick(Progress last) {
    Session current = last.of();
    if (!current.equals(session) || !current.channel().isActive()) {
      return;
    }
    boolean stalled = framesWritten > framesLeft && framesLeft == last.left();
    int stalledTicks = stalled ? last.stalledTicks() + 1 : 0;
    if (stalledTicks >= STALLED_TICKS_MAX) {
      LOG.warn(
          "Closing the connection to node {}: it has stopped reading", current.peer().nodeId());
      current.channel().close();
      return;
    }
    if (framesWritten == last.written() && !stalled) {
      write(new Batch(current.channel().alloc()), current);
      current.channel().flush();
    }
    scheduleTick(new Progress(current, framesWritten, framesLeft, stalledTicks));
  }
}
