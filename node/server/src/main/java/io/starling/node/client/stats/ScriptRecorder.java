package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.reply.ErrorCode;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the commands of scripts. They stay out of the histograms, which show what clients wait.
 */
final class ScriptRecorder implements ScriptStatistics {
  private static final long NANOS_PER_MICRO = 1_000;

  private final LoopStatistics loop;

  /** Bounded by the work limit of a request. */
  private final List<Runnable> held = new ArrayList<>();

  private long startedMicros;

  ScriptRecorder(LoopStatistics loop) {
    this.loop = loop;
  }

  @Override
  public void started() {
    startedMicros = nowMicros();
  }

  @Override
  public void evaluated(Command command, boolean failed) {
    long micros = nowMicros() - startedMicros;
    held.add(() -> count(command, micros, failed));
  }

  private void count(Command command, long micros, boolean failed) {
    CommandCounters counters = loop.of(command.id());
    counters.record(1, micros, /* inHistogram= */ false);
    if (failed) {
      counters.countError(/* rejected= */ false);
    }
  }

  @Override
  public void rejected(Command command) {
    held.add(() -> loop.of(command.id()).countError(/* rejected= */ true));
  }

  @Override
  public void handled(ErrorCode error) {
    held.add(
        () -> {
          loop.errors(error).increment();
          loop.handledErrors().increment();
        });
  }

  @Override
  public void log(Runnable write) {
    held.add(write);
  }

  @Override
  public void discard() {
    held.clear();
  }

  @Override
  public void flush() {
    if (!held.isEmpty()) {
      held.forEach(Runnable::run);
      held.clear();
    }
  }

  /** Rounding the instants, not the duration, keeps the sum right for calls under a microsecond. */
  private static long nowMicros() {
    return System.nanoTime() / NANOS_PER_MICRO;
  }
}
