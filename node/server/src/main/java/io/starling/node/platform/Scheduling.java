package io.starling.node.platform;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import jnr.ffi.LibraryLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the threads of a node take turns with others where processors are too few for all; see
 * sched(7).
 */
public final class Scheduling {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduling.class);
  static final Path THREADS = Path.of("/proc/self/task");

  /** The first 15 letters of a thread's name are what the kernel has of it. */
  private static final String COMPILER = "C2 CompilerThre";

  private static final String QUICK_COMPILER = "C1 CompilerThre";

  private static final String CONTROL = "starling-contro";

  /** A tenth of the weight of other threads. */
  private static final int NICE = 10;

  /**
   * They work in bursts, most of all when a node joins or leaves, and no request waits for them.
   */
  private static final List<String> BACKGROUND =
      List.of(CONTROL, "starling-scalin", "starling-dimens", "starling-stores", "starling-files");

  /** A third of the weight: a relief must still be decided beside a saturated loop. */
  private static final int BACKGROUND_NICE = 5;

  private static final Duration LOOK = Duration.ofMillis(250);

  /** One thread sees to the loops of all nodes of a process. */
  private static final AtomicBoolean FOLLOWED = new AtomicBoolean();

  private static final AtomicBoolean SHARED = new AtomicBoolean();

  private static final int CALLER = 0;
  private static final int PRIO_PROCESS = 0;
  private static final int SCHED_OTHER = 0;
  private static final int SCHED_BATCH = 3;

  /** The calls that are needed, under their names in the C library. Each is about one thread. */
  public interface LibC {
    /** See setpriority(2). */
    int setpriority(int which, int who, int priority);

    /** See sched_getscheduler(2). */
    int sched_getscheduler(int who);

    /** See sched_setscheduler(2). */
    int sched_setscheduler(int who, int policy, int[] priority);

    /** See sched_getaffinity(2). */
    int sched_getaffinity(int who, long bytes, long[] mask);

    /** See sched_setaffinity(2). */
    int sched_setaffinity(int who, long bytes, long[] mask);
  }

  private final LibC libc;

  private Scheduling(LibC libc) {
    this.libc = libc;
  }

  /** Empty where threads are not listed in {@code /proc}, or the C library cannot be called. */
  public static Optional<Scheduling> ofThisProcess() {
    try {
      return Files.isDirectory(THREADS)
          ? Optional.of(
              new Scheduling(LibraryLoader.create(LibC.class).failImmediately().load("c")))
          : Optional.empty();
    } catch (LinkageError e) {
      LOG.debug("Cannot load the C library; thread scheduling is unchanged", e);
      return Optional.empty();
    }
  }

  /**
   * Has the optimising compiler of the virtual machine give way to the threads that serve. In the
   * first minute of a process it has work all the time, and would take half of two processors from
   * leases and clients.
   *
   * <p>The quick compiler stays as it is: until it has come by, a loop runs interpreted. The
   * virtual machine has an option for both together only (CompilerThreadPriority).
   */
  public void lowerCompiler() {
    forThreads(COMPILER, thread -> libc.setpriority(PRIO_PROCESS, thread, NICE));
  }

  /** Has the event loop go first within a small CPU quota: see {@link QuotaAffinity}. */
  public void shareQuota() {
    List<Integer> loops = new ArrayList<>();
    forThreads(Threads.LOOP, loops::add);
    if (!loops.isEmpty() && !SHARED.getAndSet(true)) {
      Threads.daemon("starling-quota")
          .newThread(() ->
              QuotaAffinity.run(
                  libc,
                  loops.getFirst(),
                  () -> lower(BACKGROUND),
                  () -> lower(List.of(QUICK_COMPILER))))
          .start();
    }
  }

  /** Only a privileged process could raise them again. */
  private void lower(List<String> names) {
    forThreads(names, thread -> libc.setpriority(PRIO_PROCESS, thread, BACKGROUND_NICE));
  }

  /**
   * Has a loop that is woken take a free processor at once, as ever, but not interrupt a thread
   * that runs. That is often the one that woke it, a client or another node on the machine, with
   * more to send: interrupted for each message, both sides would go round for one at a time.
   *
   * <p>Not so while the compilers are busy, as they are after a start and whenever a node does
   * something new. They take every processor that is free, and each message would wait for the next
   * tick of the kernel, up to 4 ms as a rule, however little weight they have.
   *
   * <p>The control thread never interrupts: a loop wakes it with each new epoch, before it has sent
   * the messages for which the clients of that segment wait. A policy that the operator has chosen
   * for the process stays.
   */
  public void batchLoops() {
    if (libc.sched_getscheduler(CALLER) != SCHED_OTHER) {
      return;
    }
    schedule(CONTROL, SCHED_BATCH);
    CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
    if (compilers == null || !compilers.isCompilationTimeMonitoringSupported()) {
      schedule(Threads.LOOP, SCHED_BATCH);
    } else if (!FOLLOWED.getAndSet(true)) {
      Threads.daemon("starling-scheduling").newThread(() -> follow(compilers)).start();
    }
  }

  /** For as long as the process lives. */
  private void follow(CompilationMXBean compilers) {
    CompilerWork work = new CompilerWork(took(compilers), System.nanoTime());
    int policy = SCHED_OTHER;
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(LOOK.toNanos());
      int wanted = work.isBusy(took(compilers), System.nanoTime()) ? SCHED_OTHER : SCHED_BATCH;
      if (wanted != policy) {
        policy = wanted;
        schedule(Threads.LOOP, policy);
      }
    }
  }

  private static Duration took(CompilationMXBean compilers) {
    return Duration.ofMillis(compilers.getTotalCompilationTime());
  }

  /** Leaves alone what somebody else has given another policy than these two. */
  private void schedule(String name, int policy) {
    forThreads(
        name,
        thread -> {
          int present = libc.sched_getscheduler(thread);
          if (present == SCHED_OTHER || present == SCHED_BATCH) {
            int _ = libc.sched_setscheduler(thread, policy, new int[1]);
          }
        });
  }

  private static void forThreads(String name, IntConsumer change) {
    forThreads(List.of(name), change);
  }

  private static void forThreads(List<String> names, IntConsumer change) {
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      for (Path thread : threads) {
        if (isNamed(thread, names)) {
          change.accept(Integer.parseInt(thread.getFileName().toString()));
        }
      }
    } catch (IOException e) {
      LOG.debug("Could not change the scheduling of threads {}", names, e);
    }
  }

  private static boolean isNamed(Path thread, List<String> names) {
    try {
      return names.stream().anyMatch(Files.readString(thread.resolve("comm"))::startsWith);
    } catch (IOException ended) {
      return false;
    }
  }
}
