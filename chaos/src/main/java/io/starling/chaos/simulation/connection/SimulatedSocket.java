package io.starling.chaos.simulation.connection;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.node.client.ClientConnection;
import io.starling.node.client.io.ClientSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Both directions of a client's socket. Each keeps its order, and loses nothing while it is open.
 */
final class SimulatedSocket implements ClientSocket {
  private static final SocketAddress ADDRESS =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

  /** A process that dies frees no buffer, so all are on the heap. */
  private static final ByteBufAllocator HEAP =
      new AbstractByteBufAllocator() {
        @Override
        protected ByteBuf newHeapBuffer(int capacity, int capacityMax) {
          return new UnpooledHeapByteBuf(this, capacity, capacityMax);
        }

        @Override
        protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
          return newHeapBuffer(capacity, capacityMax);
        }

        @Override
        public boolean isDirectBufferPooled() {
          return false;
        }
      };

  private record Written(byte[] bytes, @Nullable Consumer<Boolean> sent) {}

  private final SimulatedPort port;
  private final PortNode node;
  private final long backNanos;
  private final Consumer<byte[]> client;
  private final Deque<byte[]> unread = new ArrayDeque<>();
  private final Deque<Written> unflushed = new ArrayDeque<>();
  private @Nullable ClientConnection connection;
  private long arrivesNanos;
  private boolean reading = true;
  private boolean closed;

  /**
   * @param backNanos from the node to the client
   */
  SimulatedSocket(SimulatedPort port, long backNanos, Consumer<byte[]> client) {
    this.port = port;
    this.node = port.node();
    this.backNanos = backNanos;
    this.client = client;
  }

  /** The client sends a packet. */
  void send(byte[] packet, long delayNanos) {
    EventQueue queue = node.cluster().queue();
    arrivesNanos = Math.max(arrivesNanos, queue.nowNanos() + delayNanos);
    queue.after(
        arrivesNanos - queue.nowNanos(),
        () -> {
          unread.add(packet);
          node.process().inLoop(this::read);
        });
  }

  private void read() {
    if (closed) {
      return;
    }
    ClientConnection open = connection == null ? port.open(this) : connection;
    connection = open;
    while (reading && !unread.isEmpty()) {
      open.receive(HEAP.buffer().writeBytes(unread.remove()));
    }
    open.completeBatch();
  }

  /** Whether the client waits in a blocking command, as CLIENT LIST would show. */
  boolean isBlocked() {
    return connection != null && connection.handle().session().isBlocked();
  }

  RequestDelays delays() {
    return node.delays();
  }

  NodeProcess process() {
    return node.process();
  }

  @Override
  public ByteBufAllocator allocator() {
    return HEAP;
  }

  @Override
  public void write(ByteBuf bytes, @Nullable Consumer<Boolean> sent) {
    unflushed.add(new Written(ByteBufUtil.getBytes(bytes), sent));
    bytes.release();
  }

  @Override
  public void flush() {
    while (!unflushed.isEmpty()) {
      Written next = unflushed.remove();
      if (!closed) {
        node.cluster().queue().after(backNanos, () -> client.accept(next.bytes()));
      }
      if (next.sent() != null) {
        next.sent().accept(!closed);
      }
    }
  }

  @Override
  public long unsentBytes() {
    return unflushed.stream().mapToLong(each -> each.bytes().length).sum();
  }

  @Override
  public long partlySentBytes() {
    return 0;
  }

  @Override
  public void setReading(boolean wanted) {
    if (wanted && !reading && !unread.isEmpty()) {
      node.execute(this::read);
    }
    reading = wanted;
  }

  @Override
  public void closeAfterOutput(boolean inputEnded) {
    flush();
    close();
  }

  /** Either end may close it. */
  @Override
  public void close() {
    ClientConnection open = connection;
    if (!closed && open != null) {
      node.execute(() -> port.closed(open));
    }
    closed = true;
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public boolean isOpen() {
    return !closed && node.process().isAlive();
  }

  @Override
  public SocketAddress remoteAddress() {
    return ADDRESS;
  }

  @Override
  public SocketAddress localAddress() {
    return ADDRESS;
  }
}
