package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.reply.ErrorCode;

/**
 * Records the commands of scripts. They stay out of the histograms, which show what clients wait.
 */
final class ScriptRecorder implements ScriptStatistics {
  private static final long NANOS_PER_MICRO = 1_000;

  private final LoopStatistics loop;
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
    CommandCounters counters = loop.of(command.id());
    counters.record(1, nowMicros() - startedMicros, /* inHistogram= */ false);
    if (failed) {
      counters.countError(/* rejected= */ false);
    }
  }

  @Override
  public void rejected(Command command) {
    loop.of(command.id()).countError(/* rejected= */ true);
  }

  @Override
  public void handled(ErrorCode error) {
    loop.errors(error).increment();
    loop.handledErrors().increment();
  }

  /** Rounding the instants, not the duration, keeps the sum right for calls under a microsecond. */
  private static long nowMicros() {
    return System.nanoTime() / NANOS_PER_MICRO;
  }
}
