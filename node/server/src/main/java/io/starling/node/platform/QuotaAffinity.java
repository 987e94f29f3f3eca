package io.starling.node.platform;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process whose CPU quota is at most one core on one processor while the optimising
 * compiler works. A low priority counts only among the threads of a processor: on another one, the
 * compiler would take half of the quota from the event loop. For one thread.
 */
final class QuotaAffinity implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QuotaAffinity.class);
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration QUOTA_POLL = Duration.ofSeconds(5);

  /** While bound, the JVM counts one processor, so a raised quota must be noticed soon. */
  private static final int POLLS_PER_QUOTA = 50;

  /** Then it is released for one poll, so that the kernel can find the loop a better processor. */
  static final int BOUND_POLLS_MAX = 15;

  /** Of a thread's {@code stat} file, counted from its state; see proc_pid_stat(5). */
  private static final int PROCESSOR_FIELD = 36;

  /** As in the C library: 1,024 processors. */
  private static final int MASK_WORDS = 16;

  private static final int MASK_BYTES = MASK_WORDS * Long.BYTES;
  private static final int CALLER = 0;

  private final Scheduling.LibC libc;
  private final RandomAccessFile compiler;
  private final RandomAccessFile loop;
  private final byte[] buffer = new byte[1024];
  private final long[] allowed = new long[MASK_WORDS];
  private int boundPolls;

  /** Takes the ids of the two threads. */
  QuotaAffinity(Scheduling.LibC libc, int compiler, int loop) throws IOException {
    this.libc = libc;
    this.compiler = stat(compiler);
    this.loop = stat(loop);
  }

  private static RandomAccessFile stat(int thread) throws IOException {
    return new RandomAccessFile(Scheduling.THREADS.resolve(thread + "/stat").toFile(), "r");
  }

  /** Polls while the quota is small, until it is interrupted or either thread ends. */
  static void run(Scheduling.LibC libc, int compiler, int loop) {
    try (QuotaAffinity affinity = new QuotaAffinity(libc, compiler, loop)) {
      while (!Thread.currentThread().isInterrupted()) {
        if (CpuQuota.cores(Path.of("/")) > 1) {
          affinity.release();
          LockSupport.parkNanos(QUOTA_POLL.toNanos());
          continue;
        }
        for (int polls = 0; polls < POLLS_PER_QUOTA; polls++) {
          affinity.poll();
          LockSupport.parkNanos(POLL.toNanos());
        }
      }
    } catch (IOException e) {
      LOG.debug("The compiler is no longer kept on the event loop's processor", e);
    }
  }

  void poll() throws IOException {
    if (!fields(compiler).startsWith("R") || boundPolls >= BOUND_POLLS_MAX) {
      release();
    } else if (boundPolls > 0 || bind()) {
      boundPolls++;
    }
  }

  private boolean bind() throws IOException {
    int process = (int) ProcessHandle.current().pid();
    int processor = Integer.parseInt(fields(loop).split(" ", -1)[PROCESSOR_FIELD]);
    // Fails with more processors than a mask holds.
    if (libc.sched_getaffinity(process, MASK_BYTES, allowed) != 0) {
      return false;
    }
    allowAnyUnlessRestricted();
    long[] one = new long[MASK_WORDS];
    one[processor / Long.SIZE] = 1L << (processor % Long.SIZE);
    // Whatever part of it succeeds is released later.
    boolean unused = setForAllThreads(one);
    return true;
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
  private void release() {
    if (boundPolls > 0 && setForAllThreads(allowed) && setForAllThreads(allowed)) {
      boundPolls = 0;
    }
  }

  /** Returns false if the threads cannot be listed now, as without a free file descriptor. */
  private boolean setForAllThreads(long[] mask) {
    String[] threads = Scheduling.THREADS.toFile().list();
    if (threads == null) {
      return false;
    }
    for (String thread : threads) {
      int unused = libc.sched_setaffinity(Integer.parseInt(thread), MASK_BYTES, mask);
    }
    return true;
  }

  /** Those after the thread's name, which may have spaces. */
  private String fields(RandomAccessFile stat) throws IOException {
    stat.seek(0);
    String line = new String(buffer, 0, Math.max(0, stat.read(buffer)), ISO_8859_1);
    int name = line.lastIndexOf(") ");
    if (name < 0) {
      throw new IOException("a thread has ended");
    }
    return line.substring(name + 2);
  }

  @Override
  public void close() throws IOException {
    try (compiler;
        loop) {
      release();
    }
  }
}
