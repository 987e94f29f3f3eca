package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.starling.gossip.transport.ConnectionTerms.LaneName;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Lane}s that belong to one session of a {@link PeerLink}, and end with it. A lane that
 * breaks ends the session in turn, so a peer is connected or disconnected as a whole. The node with
 * the lower id dials them, one after the other. Safe in any thread.
 */
final class Lanes {
  private static final Logger LOG = LoggerFactory.getLogger(Lanes.class);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration SWITCH_MAX = Duration.ofSeconds(10);

  // The steps of a switch, in messages of kind LANE: step (1 byte), index (4 bytes), id (8 bytes).
  private static final byte MARK = 1;
  private static final byte MARK_REACHED = 2;

  private final Session session;
  private final FrameWriter oneWay;
  private final LinkContext around;
  private final AtomicReferenceArray<@Nullable Lane> lanes;
  private final boolean dials;
  private final AtomicBoolean dialing = new AtomicBoolean();
  private volatile boolean used;
  private boolean closed;

  Lanes(Session session, FrameWriter oneWay, LinkContext around) {
    this.session = session;
    this.oneWay = oneWay;
    this.around = around;
    int peerLoops = session.peer().terms().loops();
    this.lanes = new AtomicReferenceArray<>(Math.max(around.loops().size(), peerLoops));
    this.dials = peerLoops > 0 && around.local().nodeId().compareTo(peer()) < 0;
  }

  private NodeId peer() {
    return session.peer().nodeId();
  }

  /** What takes a message of a loop, whose first one has the lanes dialed. In that loop. */
  FrameWriter writerFor(int loop, int kind) {
    Lane lane = lanes.get(loop);
    if (lane != null) {
      return lane.takes(kind) ? lane.writer() : oneWay;
    }
    if (dials
        && around.local().requiredLevel() >= FeatureLevel.RESILIENT
        && dialing.compareAndSet(false, true)) {
      around.loops().get(loop).execute(this::dialNext);
    }
    return oneWay;
  }

  int openCount() {
    int open = 0;
    for (int index = 0; index < lanes.length(); index++) {
      Lane lane = lanes.get(index);
      open += lane != null && lane.isOpen() ? 1 : 0;
    }
    return open;
  }

  private EventLoop loopOf(int index) {
    return around.loops().get(index % around.loops().size());
  }

  private void dialNext() {
    int index = 0;
    while (index < lanes.length() && lanes.get(index) != null) {
      index++;
    }
    Optional<PeerAddress> address = around.addresses().find(peer());
    if (index == lanes.length() || address.isEmpty() || !session.channel().isActive()) {
      dialing.set(false);
      return;
    }
    LaneName name = new LaneName(index, around.random().nextLong());
    EventLoop loop = loopOf(index);
    around
        .dialer()
        .dialLane(address.get(), session.peer(), name, loop)
        .whenCompleteAsync((dialed, failure) -> dialed(name, dialed, failure), loop);
  }

  private void dialed(LaneName name, @Nullable Session dialed, @Nullable Throwable failure) {
    Lane lane = dialed == null ? null : attach(name, dialed);
    if (lane != null) {
      switchTo(name.index(), lane);
      dialNext();
      return;
    }
    LOG.debug("Could not open lane {} to node {}", name.index(), peer(), failure);
    if (dialed != null) {
      dialed.channel().close();
    }
    loopOf(name.index()).schedule(() -> dialing.set(false), RETRY.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Takes over an authenticated connection; null if it does not belong here. */
  @Nullable Lane attach(LaneName name, Session connection) {
    int index = name.index();
    Lane lane;
    synchronized (this) {
      if (closed
          || index < 0
          || index >= lanes.length()
          || lanes.get(index) != null
          || connection.peer().incarnation() != session.peer().incarnation()) {
        return null;
      }
      lane = new Lane(name.id(), connection, oneWay.outbox().sibling(), around.counters());
      lanes.set(index, lane);
    }
    lane.channel().closeFuture().addListener(ended -> lost(index));
    return lane;
  }

  private void lost(int index) {
    synchronized (this) {
      if (!used) {
        lanes.set(index, null);
        return;
      }
    }
    session.channel().close();
  }

  /** A lane beyond this node's loops carries nothing in this direction but heartbeats. */
  private void switchTo(int index, Lane lane) {
    synchronized (this) {
      if (lanes.get(index) != lane) {
        return;
      }
      used = true;
    }
    EventLoop loop = loopOf(index);
    loop.execute(() -> {
      lane.beginSwitch();
      tell(MARK, index, lane);
      loop.schedule(() -> closeUnlessOpen(lane), SWITCH_MAX.toNanos(), TimeUnit.NANOSECONDS);
    });
  }

  private static void closeUnlessOpen(Lane lane) {
    if (!lane.isOpen()) {
      lane.close();
    }
  }

  private void tell(byte step, int index, Lane lane) {
    if (!oneWay.send(
        MessageKind.LANE, out -> out.writeByte(step).writeInt(index).writeLong(lane.id()))) {
      lane.close();
    }
  }

  /** Takes a message of kind {@link MessageKind#LANE}. */
  void receive(ByteBuf message) {
    byte step = message.readByte();
    int index = message.readInt();
    Lane lane = index >= 0 && index < lanes.length() ? lanes.get(index) : null;
    if (lane == null || lane.id() != message.readLong()) {
      return;
    }
    EventLoop reader = lane.channel().eventLoop();
    if (step == MARK_REACHED) {
      reader.execute(lane::open);
    } else if (step == MARK) {
      if (!dials) {
        switchTo(index, lane);
      }
      // Earlier messages may still wait as tasks of that loop, and the lane's would pass them.
      reader.execute(() -> tell(MARK_REACHED, index, lane));
    }
  }

  /** Closes the lanes there are. If they were in use, that ends the session. */
  void closeAll() {
    for (int index = 0; index < lanes.length(); index++) {
      Lane lane = lanes.get(index);
      if (lane != null) {
        lane.close();
      }
    }
  }

  /** The session has ended. */
  void close() {
    synchronized (this) {
      closed = true;
    }
    closeAll();
  }
}
