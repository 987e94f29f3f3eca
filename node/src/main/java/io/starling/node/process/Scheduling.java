package io.starling.node.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ObjIntConsumer;
import jnr.ffi.LibraryLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How the threads of a node take turns with others where processors are too few for all; see
 * sched(7). Does nothing where threads are not listed in {@code /proc}.
 */
final class Scheduling {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduling.class);
  private static final Path THREADS = Path.of("/proc/self/task");

  /** The first 15 letters of a thread's name are what the kernel has of it. */
  private static final String COMPILER = "C2 CompilerThre";

  private static final String CONTROL = "starling-contro";

  /** A tenth of the weight of other threads. */
  private static final int NICE = 10;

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
  }

  private Scheduling() {}

  /**
   * Has the optimising compiler of the virtual machine give way to the threads that serve. In the
   * first minute of a process it has work all the time, and would take half of two processors from
   * leases and clients.
   *
   * <p>The quick compiler stays as it is: until it has come by, a loop runs interpreted. The
   * virtual machine has an option for both together only (CompilerThreadPriority).
   */
  static void lowerCompiler() {
    forThreads(COMPILER, (libc, thread) -> libc.setpriority(PRIO_PROCESS, thread, NICE));
  }

  /**
   * Has a loop that is woken take a free processor at once, as ever, but not interrupt a thread
   * that runs. That is often the one that woke it, a client or another node on the machine, with
   * more to send: interrupted for each message, both sides would go round for one at a time. A
   * policy that the operator has chosen stays.
   *
   * <p>Likewise the control thread: a loop wakes it with each new epoch, before it has sent the
   * messages for which the clients of that segment wait.
   */
  static void batchLoops() {
    forThreads(Threads.LOOP, Scheduling::batch);
    forThreads(CONTROL, Scheduling::batch);
  }

  private static void batch(LibC libc, int thread) {
    if (libc.sched_getscheduler(thread) == SCHED_OTHER) {
      int unused = libc.sched_setscheduler(thread, SCHED_BATCH, new int[1]);
    }
  }

  private static void forThreads(String name, ObjIntConsumer<LibC> change) {
    if (!Files.isDirectory(THREADS)) {
      return;
    }
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
      LibC libc = LibraryLoader.create(LibC.class).load("c");
      for (Path thread : threads) {
        if (isNamed(thread, name)) {
          change.accept(libc, Integer.parseInt(thread.getFileName().toString()));
        }
      }
    } catch (IOException | UnsatisfiedLinkError e) {
      LOG.debug("{} is scheduled as it was", name, e);
    }
  }

  private static boolean isNamed(Path thread, String name) {
    try {
      return Files.readString(thread.resolve("comm")).startsWith(name);
    } catch (IOException ended) {
      return false;
    }
  }
}
