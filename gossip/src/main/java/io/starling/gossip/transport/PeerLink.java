package io.starling.gossip.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way out to one peer: its outbox, the connection that empties it, and its {@link Lanes}.
 *
 * <pre>
 *   DIALING   -> CONNECTED  the peer proved itself; what waited is sent
 *   DIALING   -> WAITING    the attempt failed; what waited is dropped
 *   CONNECTED -> WAITING    the connection broke
 *   WAITING   -> DIALING    the backoff is over, or the peer was heard of
 *   any       -> CLOSED     the peer was forgotten
 * </pre>
 *
 * Messages are taken while DIALING and CONNECTED. Everything happens on one event loop, except
 * where it says otherwise.
 */
final class PeerLink {
  private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

  private enum State {
    DIALING,
    CONNECTED,
    WAITING,
    CLOSED
  }

  private final NodeId peer;
  private final EventLoop loop;
  private final LinkContext around;
  private final Outbox outbox;
  private final Backoff backoff;
  private final FrameWriter writer;

  private volatile State state = State.WAITING;
  private volatile @Nullable Session session;
  private volatile @Nullable Lanes lanes;
  private @Nullable ScheduledFuture<?> retry;
  private final List<CompletableFuture<NodeId>> awaiting = new ArrayList<>();

  PeerLink(NodeId peer, EventLoop loop, LinkContext around) {
    this.peer = peer;
    this.loop = loop;
    this.around = around;
    this.outbox = new Outbox(ByteBufAllocator.DEFAULT, around.queueBytesMax());
    this.writer = new FrameWriter(loop, outbox, around.counters());
    this.backoff = new Backoff(around.random());
  }

  EventLoop loop() {
    return loop;
  }

  /** Whether the peer can be sent to now. Any thread. */
  boolean isConnected() {
    return state == State.CONNECTED;
  }

  /** Any thread. */
  boolean isUncongested() {
    return isConnected() && outbox.isNearlyEmpty();
  }

  /** Whether this process of the peer is connected. Any thread. */
  boolean isConnectedTo(long incarnation) {
    Session current = session;
    return current != null && current.peer().incarnation() == incarnation;
  }

  /** Any thread. */
  Optional<Session> session() {
    return Optional.ofNullable(session);
  }

  /** What takes messages for the one-way connection. Any thread. */
  FrameWriter writer() {
    return writer;
  }

  /** What takes a message of an event loop. In that loop. */
  FrameWriter writerFor(int sender, int kind) {
    Lanes current = lanes;
    return current == null ? writer : current.writerFor(sender, kind);
  }

  /** Those of the latest session. Any thread. */
  Optional<Lanes> lanes() {
    return Optional.ofNullable(lanes);
  }

  /**
   * The connection there is, or else the outcome of the attempt under way or of a new one. Any
   * thread.
   */
  CompletableFuture<NodeId> whenConnected() {
    CompletableFuture<NodeId> outcome = new CompletableFuture<>();
    loop.execute(() -> {
      awaiting.add(outcome);
      dial();
      tellIfSettled(new IOException("node " + peer + " is unreachable"));
    });
    return outcome;
  }

  private void tellIfSettled(Throwable failure) {
    if (state == State.DIALING) {
      return;
    }
    List<CompletableFuture<NodeId>> told = List.copyOf(awaiting);
    awaiting.clear();
    for (CompletableFuture<NodeId> each : told) {
      boolean _ =
          state == State.CONNECTED ? each.complete(peer) : each.completeExceptionally(failure);
    }
  }

  /** Dials, unless there is a connection or an attempt. */
  void dial() {
    if (state != State.WAITING) {
      return;
    }
    Optional<PeerAddress> address = around.addresses().find(peer);
    if (address.isEmpty()) {
      outbox.close();
      return;
    }
    cancelRetry();
    if (around.beingDialed().test(address.get())) {
      waitForRetry();
      return;
    }
    state = State.DIALING;
    lanes = null; // Their end has been reported. The peer may be back first, and expect answers.
    outbox.open();
    around
        .dialer()
        .dial(address.get(), DialerHandshake.Expectation.of(peer), loop)
        .whenCompleteAsync((dialed, failure) -> dialed(dialed, failure), loop);
  }

  /** The peer is up: no reason to wait any longer. */
  void heardOf() {
    backoff.reset();
    dial();
  }

  private void dialed(@Nullable Session dialed, @Nullable Throwable failure) {
    if (dialed != null) {
      connected(dialed);
    }
    if (state == State.DIALING) {
      LOG.debug("Could not connect to node {}: {}", peer, String.valueOf(failure));
      waitForRetry();
    }
    tellIfSettled(failure != null ? failure : new IOException("the connection closed immediately"));
  }

  /**
   * Takes over a connection to this peer; a newer one takes the place of an older, as it does
   * there.
   */
  void connected(Session next) {
    if (state == State.CLOSED || !next.channel().isActive()) {
      next.channel().close();
      return;
    }
    Session previous = session;
    closeLanes();
    lanes = new Lanes(next, writer, around);
    session = next;
    state = State.CONNECTED;
    backoff.reset();
    cancelRetry();
    outbox.open();
    if (previous != null) {
      outbox.beginAnew();
      previous.channel().close();
      around.listeners().disconnected(peer);
    }
    next.channel().closeFuture().addListener(closed -> loop.execute(() -> lost(next)));
    LOG.info("Connected to node {} at {}", peer, next.channel().remoteAddress());
    around.listeners().connected(peer, next.peer().incarnation());
    writer.writeTo(next);
  }

  private void closeLanes() {
    lanes().ifPresent(Lanes::close);
  }

  private void lost(Session broken) {
    if (!broken.equals(session)) {
      return;
    }
    session = null;
    closeLanes();
    LOG.info("Lost the connection to node {}", peer);
    if (state != State.CLOSED) {
      waitForRetry();
    }
    around.listeners().disconnected(peer);
  }

  private void waitForRetry() {
    state = State.WAITING;
    outbox.close();
    retry = loop.schedule(this::dial, backoff.nextNanos(), TimeUnit.NANOSECONDS);
  }

  private void cancelRetry() {
    if (retry != null) {
      retry.cancel(false);
      retry = null;
    }
  }

  /** The peer is not one any more. */
  void close() {
    state = State.CLOSED;
    cancelRetry();
    outbox.close();
    closeLanes();
    if (session != null) {
      session.channel().close();
    }
    tellIfSettled(new IOException("node " + peer + " is no longer a peer"));
  }
}
