package io.starling.node.loop;

import io.starling.node.ping.ClusterTime;
import io.starling.node.ping.Distrust;
import io.starling.node.replication.protocol.Now;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;
import jnr.ffi.annotations.IgnoreError;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clocks of this machine. The monotonic one is {@code CLOCK_BOOTTIME} where there is one:
 * unlike {@link System#nanoTime} it counts the time in which the machine was suspended, and a lease
 * that ran out meanwhile must not look alive. The wall clock gives way to those of other nodes
 * ({@link ClusterTime}). Safe in any thread.
 */
public final class NodeClock implements InstantSource {
  private static final Logger LOG = LoggerFactory.getLogger(NodeClock.class);
  private static final int CLOCK_BOOTTIME = 7;
  private static final int TIMESPEC_BYTES = 16;

  private final LongSupplier monotonic;
  private final ClusterTime clusterTime;
  private volatile long wallMillisMax = Long.MAX_VALUE;

  /** The call that is needed; the name is that of the C library. */
  public interface LibC {
    /** See clock_gettime(2). */
    @IgnoreError
    int clock_gettime(int clock, Pointer timespec);
  }

  private NodeClock(LongSupplier monotonic, @Nullable Distrust stored) {
    this.monotonic = monotonic;
    this.clusterTime = new ClusterTime(ownNow(), stored);
  }

  /** The clocks of the machine that this process runs on. */
  public static NodeClock system() {
    return system(null);
  }

  /**
   * @param stored what an earlier process has found wrong with the wall clock
   */
  public static NodeClock system(@Nullable Distrust stored) {
    if (!"Linux".equals(System.getProperty("os.name"))) {
      return portable(stored);
    }
    try {
      LibC libc = LibraryLoader.create(LibC.class).load("c");
      ThreadLocal<Pointer> timespec =
          ThreadLocal.withInitial(
              () -> Runtime.getRuntime(libc).getMemoryManager().allocateDirect(TIMESPEC_BYTES));
      return libc.clock_gettime(CLOCK_BOOTTIME, timespec.get()) == 0
          ? new NodeClock(() -> bootTimeNanos(libc, timespec.get()), stored)
          : portable(stored);
    } catch (LinkageError noNativeCalls) {
      LOG.debug("Cannot load the C library", noNativeCalls);
      return portable(stored);
    }
  }

  private static NodeClock portable(@Nullable Distrust stored) {
    LOG.warn(
        "CLOCK_BOOTTIME is not available; reads may be stale just after this machine resumes from suspend");
    return new NodeClock(System::nanoTime, stored);
  }

  private static long bootTimeNanos(LibC libc, Pointer buffer) {
    if (libc.clock_gettime(CLOCK_BOOTTIME, buffer) != 0) {
      throw new IllegalStateException("clock_gettime(CLOCK_BOOTTIME) failed");
    }
    return TimeUnit.SECONDS.toNanos(buffer.getLong(0)) + buffer.getLong(8);
  }

  /** Both times, now. */
  public Now now() {
    long nanos = monotonicNanos();
    long millis = clusterTime.wallMillis(nanos, System.currentTimeMillis());
    return new Now(nanos, Math.min(millis, wallMillisMax));
  }

  /** Both times by this machine alone. */
  public Now ownNow() {
    return new Now(monotonicNanos(), System.currentTimeMillis());
  }

  public ClusterTime clusterTime() {
    return clusterTime;
  }

  /** The wall time. It goes on during a {@linkplain #holdAt hold}. */
  @Override
  public long millis() {
    return instant().toEpochMilli();
  }

  @Override
  public Instant instant() {
    long nanos = monotonicNanos();
    Instant own = Instant.now();
    return own.plusMillis(clusterTime.wallMillis(nanos, own.toEpochMilli()) - own.toEpochMilli());
  }

  /** The monotonic time, in nanoseconds since some moment before this process began. */
  public long monotonicNanos() {
    return monotonic.getAsLong();
  }

  /**
   * Stops the wall time at this instant, so that no later deadline passes; {@link Long#MAX_VALUE}
   * lets it run.
   */
  public void holdAt(long wallMillis) {
    wallMillisMax = wallMillis;
  }

  boolean isHeld() {
    return wallMillisMax != Long.MAX_VALUE;
  }
}
