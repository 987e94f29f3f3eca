package io.starling.node.client;

import io.starling.node.client.connection.Session;
import io.starling.node.client.limits.ArgumentMemory.Reservation;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.limits.TransferQuota.Permit;
import io.starling.node.client.reply.PendingReply;
import io.starling.node.command.argument.Limits;
import io.starling.node.resp.RequestDecoder;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a connection holds of the {@link MemoryBudget}. Before it receives a large request it needs
 * a transfer permit, a reservation, and the array for a long argument. Belongs to the connection's
 * event loop.
 */
final class InputMemory implements RequestDecoder.Memory {
  /** Clearing a longer array would hold up the event loop. */
  private static final int LOOP_ALLOCATION_BYTES_MAX = 8 << 20;

  private final Supplier<ConnectionSettings> settings;
  private final MemoryBudget budget;
  private final MemoryBudget.Share buffers;
  private final Session session;
  private final Executor loop;

  /** Each reservation has at most one task in its queue. */
  private final Executor allocator;

  private final Runnable onReady;
  private @Nullable Permit permit;
  private @Nullable Reservation reservation;
  private byte @Nullable [] allocated;
  private boolean allocating;

  /**
   * @param onReady runs in the event loop when a wait has ended
   */
  InputMemory(ClientPort port, Session session, Executor loop, Runnable onReady) {
    this.settings = port.settings();
    this.budget = port.memory();
    this.allocator = port.background();
    this.buffers = budget.new Share();
    this.session = session;
    this.loop = loop;
    this.onReady = onReady;
  }

  /**
   * A request of about this size has begun. Permits pace what is forwarded in one message, so a
   * small request needs none, and neither does a very large one.
   */
  void expect(long requestBytes) {
    if (permit == null
        && requestBytes >= ClientInput.SMALL_BYTES
        && requestBytes <= Limits.REQUEST_BYTES_MAX) {
      permit = budget.requests().request(requestBytes, this::wake);
    }
  }

  private void wake() {
    loop.execute(onReady);
  }

  @Override
  public boolean fits(long requestBytes) {
    return session.queuedBytes() + requestBytes <= budget.arguments().requestBytesMax();
  }

  @Override
  public boolean reserve(long requestBytes, boolean last) {
    expect(requestBytes);
    if (permit != null && !permit.isGranted()) {
      return false;
    }
    return growTo(session.queuedBytes() + requestBytes, last && session.transaction() == null);
  }

  private boolean growTo(long bytes, boolean last) {
    if (reservation == null) {
      reservation = budget.arguments().new Reservation(this::wake);
    }
    if (bytes <= reservation.bytes()) {
      return true;
    }
    boolean granted = reservation.growTo(bytes, last);
    if (permit != null && (!granted || bytes > Limits.REQUEST_BYTES_MAX)) {
      permit.release();
    }
    return granted;
  }

  @Override
  public byte @Nullable [] allocate(int length) {
    if (length <= LOOP_ALLOCATION_BYTES_MAX) {
      return new byte[length];
    }
    byte[] ready = allocated;
    allocated = null;
    if (ready == null && !allocating) {
      allocating = true;
      allocator.execute(() -> {
        byte[] array = new byte[length];
        loop.execute(() -> provide(array));
      });
    }
    return ready;
  }

  private void provide(byte[] array) {
    allocating = false;
    allocated = reservation == null ? null : array;
    onReady.run();
  }

  /**
   * How much input may wait. Much is read only from a client that leaves replies unread: Jedis,
   * redis-py and go-redis write a whole pipeline before they read, and both sides would wait for
   * each other. A blocked client is read to notice when it leaves. Any other is held back by its
   * socket.
   */
  long readAheadBytes(boolean clientReads) {
    return (!clientReads || session.isBlocked()) && budget.hasRoomToReadAhead()
        ? settings.get().limits().queryBufferBytes()
        : ClientInput.SMALL_BYTES;
  }

  /** Whether nothing can be decoded until {@code onReady} runs. */
  boolean isWaiting() {
    return (permit != null && !permit.isGranted())
        || (reservation != null && (allocating || reservation.isWaiting()));
  }

  /**
   * Whether an incomplete request or transaction has a reservation. Other threads may see it late.
   */
  boolean isInUse() {
    return reservation != null;
  }

  /**
   * Counts the connection's buffers, and what it holds of requests without a reservation.
   *
   * @return false if they have grown beyond the budget
   */
  boolean hold(long bufferBytes, long requestBytes) {
    long reservedBytes = reservation == null ? 0 : reservation.bytes();
    return buffers.hold(
        bufferBytes + Math.max(0, requestBytes + session.queuedBytes() - reservedBytes));
  }

  /** Hands over the permit of the request that was just decoded; null if it needed none. */
  @Nullable Permit takePermit() {
    Permit taken = permit;
    permit = null;
    return taken;
  }

  /**
   * A request was dispatched. Its reply takes over the reservation, unless a transaction goes on.
   */
  void dispatched(PendingReply reply) {
    long queuedBytes = session.queuedBytes();
    if (queuedBytes > RequestDecoder.FREE_BYTES) {
      boolean _ = growTo(queuedBytes, /* last= */ false);
    } else if (reservation != null) {
      reservation.complete();
      reply.hold(reservation);
      reservation = null;
    }
  }

  void release() {
    if (permit != null) {
      permit.release();
      permit = null;
    }
    if (reservation != null) {
      reservation.release();
      reservation = null;
    }
    allocated = null;
  }

  /** The connection is gone. */
  void end() {
    release();
    buffers.end();
  }
}
