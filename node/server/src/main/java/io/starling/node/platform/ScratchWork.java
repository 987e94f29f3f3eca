package io.starling.node.platform;

import com.sun.management.OperatingSystemMXBean;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Work in a node's process that is not the node's own: it appears neither in the log nor in the
 * node's measured load. It is what one thread does, and all threads that descend from it.
 * Thread-safe.
 */
public final class ScratchWork {
  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private @Nullable Phase phase;
  private long excludedNanos;

  /** From {@link #begin} to {@link #end}. */
  private static final class Phase {
    private final ThreadGroup group = new ThreadGroup("scratch");
    private final PrintStream log = System.err;
    private final Map<Long, Long> nanosByThread = new HashMap<>();
    private long ownNanos;
  }

  /** Returns the group in which the work must run. */
  public synchronized ThreadGroup begin() {
    Phase begun = new Phase();
    long _ = ownThreadsSinceLastCall(begun);
    begun.ownNanos = ownCpuNanos();
    phase = begun;
    System.setErr(
        new PrintStream(new LogFilter(begun.group, begun.log), true, begun.log.charset()));
    return begun.group;
  }

  /** From now on, all threads log and count again. */
  public synchronized void end() {
    Phase ended = phase;
    if (ended != null) {
      long own = ownCpuNanos();
      excludedNanos = system.getProcessCpuTime() - own;
      phase = null;
      System.setErr(ended.log);
    }
  }

  public synchronized boolean isUnderWay() {
    return phase != null;
  }

  /**
   * The CPU time of the process, less that of scratch work. The compilers and the collector count
   * as scratch work while it is under way.
   */
  public synchronized long ownCpuNanos() {
    Phase current = phase;
    if (current == null) {
      return system.getProcessCpuTime() - excludedNanos;
    }
    current.ownNanos += ownThreadsSinceLastCall(current);
    return current.ownNanos;
  }

  private long ownThreadsSinceLastCall(Phase current) {
    long[] all = threads.getAllThreadIds();
    Thread[] members = new Thread[2 * all.length];
    Set<Long> scratch = new HashSet<>();
    for (int i = current.group.enumerate(members) - 1; i >= 0; i--) {
      scratch.add(members[i].threadId());
    }
    long sum = 0;
    for (long thread : all) {
      long nanos = scratch.contains(thread) ? -1 : threads.getThreadCpuTime(thread);
      if (nanos >= 0) {
        Long before = current.nanosByThread.put(thread, nanos);
        sum += before == null ? nanos : nanos - before;
      }
    }
    return sum;
  }

  /** The logger has no filter by thread, but it writes from the thread that logs. */
  private static final class LogFilter extends OutputStream {
    private final ThreadGroup silent;
    private final PrintStream log;

    LogFilter(ThreadGroup silent, PrintStream log) {
      this.silent = silent;
      this.log = log;
    }

    @Override
    public void write(int octet) {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      if (!silent.parentOf(Thread.currentThread().getThreadGroup())) {
        log.write(bytes, offset, length);
      }
    }

    @Override
    public void flush() {
      log.flush();
    }
  }
}
