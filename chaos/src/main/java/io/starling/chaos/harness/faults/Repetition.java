package io.starling.chaos.harness.faults;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Something that a thread of its own does over and over until it is taken back. */
final class Repetition {
  private Repetition() {}

  /** What is done once. */
  @FunctionalInterface
  interface Step {
    void run() throws IOException, InterruptedException;
  }

  /** Begins; what goes wrong meanwhile comes out when it is taken back. */
  static Undo of(Step step) {
    AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    AtomicBoolean over = new AtomicBoolean();
    Thread thread =
        Thread.ofPlatform().name("fault").daemon().start(() -> repeat(step, over, failure));
    return () -> {
      over.set(true);
      thread.interrupt();
      thread.join();
      IOException failed = failure.get();
      if (failed != null) {
        throw failed;
      }
    };
  }

  /** A step that breaks off because it is over has not failed. */
  private static void repeat(
      Step step, AtomicBoolean over, AtomicReference<@Nullable IOException> failure) {
    try {
      while (!over.get()) {
        step.run();
      }
    } catch (IOException | IllegalStateException failed) {
      if (!over.get()) {
        failure.set(failed instanceof IOException known ? known : new IOException(failed));
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
