package io.starling.chaos.harness.process;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * What has to be undone before the JVM ends, the latest first. What would outlive a JVM that is
 * killed is undone by the next one ({@link CleanupJournal}). Safe for use by many threads.
 */
public final class AtExit {
  private static final Deque<Runnable> ACTIONS = new ArrayDeque<>();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(AtExit::runAll, "undo-faults"));
  }

  private static Optional<CleanupJournal> book = Optional.empty();
  private static boolean looked;

  private static volatile boolean begun;

  private AtExit() {}

  /** Whether this program was told to end: what fails from now on fails for that. */
  public static boolean hasBegun() {
    return begun;
  }

  /**
   * To be called before there is anything to undo.
   *
   * @throws IOException if it is too late
   */
  static synchronized void add(Runnable action) throws IOException {
    if (begun) {
      throw new IOException("shutdown is in progress");
    }
    if (action instanceof Borrowed thing) {
      if (!looked) {
        book = CleanupJournal.open();
        looked = true;
      }
      if (book.isPresent()) {
        book.get().take(thing);
      }
    }
    ACTIONS.push(action);
  }

  /** Starts a process that is undone, or never starts. */
  static synchronized Process begin(Runnable end, ProcessBuilder process) throws IOException {
    remove(end);
    add(end);
    return process.start();
  }

  /** To be called when it was undone, or shall not be. */
  static synchronized void remove(Runnable action) {
    boolean known = ACTIONS.remove(action);
    if (known && action instanceof Borrowed thing) {
      book.ifPresent(open -> open.strike(thing));
    }
  }

  private static synchronized void runAll() {
    begun = true;
    boolean isAllUndone = true;
    for (Runnable action : ACTIONS) {
      try {
        action.run();
      } catch (RuntimeException failed) {
        isAllUndone = false;
        System.err.println("Cleanup failed: " + failed.getMessage());
      }
    }
    if (isAllUndone) {
      book.ifPresent(AtExit::close);
    }
  }

  private static void close(CleanupJournal open) {
    try {
      open.close();
    } catch (IOException refused) {
      // The next program finds nothing to be given back in it.
    }
  }
}
