package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.table.CommandTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the commands of scripts. They stay out of the histograms, which show what clients wait.
 *
 * <p>What it holds is bounded however many commands a request calls. One thread at a time may use
 * it, and only the event loop may call {@link #flush}.
 */
final class ScriptRecorder implements ScriptStatistics {
  /** Of one request: lines of redis.log, and as many entries of the ACL log. */
  static final int ENTRIES_MAX = 4096;

  private static final Logger LOG = LoggerFactory.getLogger(ScriptRecorder.class);
  private static final long NANOS_PER_MICRO = 1_000;

  private static final class Calls {
    final int commandId;
    long count;
    long micros;
    long failed;
    long rejected;
    boolean held;

    Calls(int commandId) {
      this.commandId = commandId;
    }
  }

  private final LoopStatistics loop;
  private final LongSupplier nanoTime;
  private final @Nullable Calls[] byCommand = new Calls[CommandTable.byId().size()];
  private final List<Calls> held = new ArrayList<>();
  private final Map<ErrorCode, Long> handled = new EnumMap<>(ErrorCode.class);
  private final List<Runnable> lines = new ArrayList<>();
  private final List<Runnable> denials = new ArrayList<>();
  private long dropped;
  private boolean empty = true;
  private long startedMicros;

  ScriptRecorder(LoopStatistics loop, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.loop = loop;
  }

  @Override
  public void started() {
    startedMicros = nowMicros();
  }

  @Override
  public void evaluated(Command command, boolean failed) {
    Calls calls = callsOf(command);
    calls.count++;
    calls.micros += nowMicros() - startedMicros;
    calls.failed += failed ? 1 : 0;
  }

  @Override
  public void rejected(Command command) {
    callsOf(command).rejected++;
  }

  private Calls callsOf(Command command) {
    Calls calls = byCommand[command.id()];
    if (calls == null) {
      calls = new Calls(command.id());
      byCommand[command.id()] = calls;
    }
    if (!calls.held) {
      calls.held = true;
      held.add(calls);
      empty = false;
    }
    return calls;
  }

  @Override
  public void handled(ErrorCode error) {
    handled.merge(error, 1L, Long::sum);
    empty = false;
  }

  @Override
  public void print(Runnable write) {
    hold(write, lines);
  }

  @Override
  public void log(Runnable write) {
    hold(write, denials);
  }

  private void hold(Runnable write, List<Runnable> entries) {
    if (entries.size() < ENTRIES_MAX) {
      entries.add(write);
    } else {
      dropped++;
    }
    empty = false;
  }

  @Override
  public void discard() {
    for (Calls calls : held) {
      calls.count = 0;
      calls.micros = 0;
      calls.failed = 0;
      calls.rejected = 0;
      calls.held = false;
    }
    held.clear();
    if (!handled.isEmpty()) {
      handled.clear();
    }
    lines.clear();
    denials.clear();
    dropped = 0;
    empty = true;
  }

  @Override
  public void flush() {
    if (!empty) {
      record();
      discard();
    }
  }

  private void record() {
    for (Calls calls : held) {
      loop.of(calls.commandId)
          .recordNested(calls.count, calls.micros, calls.failed, calls.rejected);
    }
    if (!handled.isEmpty()) {
      handled.forEach((error, count) -> {
        loop.errors(error).add(count);
        loop.handledErrors().add(count);
      });
    }
    lines.forEach(Runnable::run);
    denials.forEach(Runnable::run);
    if (dropped > 0) {
      LOG.warn(
          "Dropped {} log entries of a script, which may cause at most {} lines and as many ACL denials",
          dropped,
          ENTRIES_MAX);
    }
  }

  /** Rounding the instants, not the duration, keeps the sum right for calls under a microsecond. */
  private long nowMicros() {
    return nanoTime.getAsLong() / NANOS_PER_MICRO;
  }
}
