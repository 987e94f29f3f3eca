package io.starling.node.platform;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process on one processor while it uses most of a CPU quota of at most one core. A low
 * priority counts only among the threads of a processor: on another one, a compiler or the
 * controller would take half of the quota from the event loop. For one thread.
 */
final class QuotaAffinity implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QuotaAffinity.class);

  /** While bound, the JVM counts one processor, so a raised quota must be noticed soon. */
  private static final Duration POLL = Duration.ofMillis(500);

  private static final Duration QUOTA_POLL = Duration.ofSeconds(5);

  /** The loop is free for this long in each poll, so that the kernel can find it a better place. */
  private static final Duration FREE = Duration.ofMillis(20);

  /** Below this share of the quota, one background thread cannot leave the loop too little. */
  private static final double BUSY = 0.4;

  /**
   * CPU time within which a process may still have thousands of methods queued for the quick
   * compiler. Its loop interprets them meanwhile, which costs more than to let the compiler run.
   */
  private static final Duration NEW_PROCESS = Duration.ofSeconds(30);

  private static final int UNBOUND = -1;

  /** Of a thread's {@code stat} file, counted from its state; see proc_pid_stat(5). */
  private static final int PROCESSOR_FIELD = 36;

  /** As in the C library: 1,024 processors. */
  private static final int MASK_WORDS = 16;

  private static final int MASK_BYTES = MASK_WORDS * Long.BYTES;
  private static final int CALLER = 0;

  private final Scheduling.LibC libc;
  private final int loop;
  private final RandomAccessFile loopStat;
  private final byte[] buffer = new byte[1024];
  private final long[] allowed = new long[MASK_WORDS];
  private int boundTo = UNBOUND;

  /** Takes the thread id of the event loop. */
  QuotaAffinity(Scheduling.LibC libc, int loop) throws IOException {
    this.libc = libc;
    this.loop = loop;
    this.loopStat = new RandomAccessFile(Scheduling.THREADS.resolve(loop + "/stat").toFile(), "r");
  }

  /**
   * Polls until it is interrupted or the loop ends.
   *
   * @param lowerBackground called before the threads are bound, since some start late
   * @param lowerQuickCompiler called once, when they are bound and the process is no longer new
   */
  static void run(
      Scheduling.LibC libc, int loop, Runnable lowerBackground, Runnable lowerQuickCompiler) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    boolean compilerLowered = false;
    try (QuotaAffinity affinity = new QuotaAffinity(libc, loop)) {
      while (!Thread.currentThread().isInterrupted()) {
        double cores = CpuQuota.cores(Path.of("/"));
        if (cores > 1) {
          affinity.release();
          LockSupport.parkNanos(QUOTA_POLL.toNanos());
          continue;
        }
        long before = system.getProcessCpuTime();
        LockSupport.parkNanos(POLL.toNanos());
        if (system.getProcessCpuTime() - before < BUSY * cores * (double) POLL.toNanos()) {
          affinity.release();
        } else if (affinity.boundTo == UNBOUND) {
          lowerBackground.run();
          affinity.bind();
        } else {
          if (!compilerLowered && before >= NEW_PROCESS.toNanos()) {
            compilerLowered = true;
            lowerQuickCompiler.run();
          }
          affinity.freeLoop();
          LockSupport.parkNanos(FREE.toNanos());
          affinity.bind();
        }
      }
    } catch (IOException e) {
      LOG.debug("Threads are no longer kept on the event loop's processor", e);
    }
  }

  /** Lets the loop alone run on any allowed processor, until the next {@link #bind}. */
  void freeLoop() {
    if (boundTo != UNBOUND) {
      int _ = libc.sched_setaffinity(loop, MASK_BYTES, allowed);
    }
  }

  /** Binds all threads to the processor on which the loop last ran. */
  void bind() throws IOException {
    int processor = loopProcessor();
    if (boundTo == UNBOUND) {
      // Fails with more processors than a mask holds.
      if (libc.sched_getaffinity((int) ProcessHandle.current().pid(), MASK_BYTES, allowed) != 0) {
        return;
      }
      allowAnyUnlessRestricted();
    }
    long[] one = new long[MASK_WORDS];
    one[processor / Long.SIZE] = 1L << (processor % Long.SIZE);
    if (processor == boundTo) {
      int _ = libc.sched_setaffinity(loop, MASK_BYTES, one);
    } else if (setForAllThreads(one)) {
      boundTo = processor;
    }
  }

  /** The kernel remembers a mask, so the present one would exclude what a cpuset gains later. */
  private void allowAnyUnlessRestricted() {
    long[] any = new long[MASK_WORDS];
    Arrays.fill(any, -1);
    long[] possible = new long[MASK_WORDS];
    if (libc.sched_setaffinity(CALLER, MASK_BYTES, any) == 0
        && libc.sched_getaffinity(CALLER, MASK_BYTES, possible) == 0
        && Arrays.equals(possible, allowed)) {
      Arrays.fill(allowed, -1);
    }
  }

  /** The second pass finds a thread that a bound one has started during the first. */
  void release() {
    if (boundTo != UNBOUND && setForAllThreads(allowed) && setForAllThreads(allowed)) {
      boundTo = UNBOUND;
    }
  }

  /** Returns false if the threads cannot be listed now, as without a free file descriptor. */
  private boolean setForAllThreads(long[] mask) {
    String[] threads = Scheduling.THREADS.toFile().list();
    if (threads == null) {
      return false;
    }
    for (String thread : threads) {
      int _ = libc.sched_setaffinity(Integer.parseInt(thread), MASK_BYTES, mask);
    }
    return true;
  }

  private int loopProcessor() throws IOException {
    loopStat.seek(0);
    String line = new String(buffer, 0, Math.max(0, loopStat.read(buffer)), ISO_8859_1);
    // The thread's name may have spaces.
    int name = line.lastIndexOf(") ");
    if (name < 0) {
      throw new IOException("the event loop has ended");
    }
    return Integer.parseInt(line.substring(name + 2).split(" ", -1)[PROCESSOR_FIELD]);
  }

  @Override
  public void close() throws IOException {
    try (loopStat) {
      release();
    }
  }
}
