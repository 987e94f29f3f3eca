package io.starling.node.client.stats;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.table.CommandTable;
import io.starling.node.metrics.LoopCounter;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/** The command counters of one event loop, which alone writes them. */
final class LoopStatistics {
  private final CommandCounters[] commands = new CommandCounters[CommandTable.byId().size()];
  private final Map<ErrorCode, LoopCounter> errors = new EnumMap<>(ErrorCode.class);
  private final LoopCounter handledErrors = new LoopCounter();
  private final LoopCounter hits = new LoopCounter();
  private final LoopCounter misses = new LoopCounter();

  LoopStatistics() {
    Arrays.setAll(commands, id -> new CommandCounters());
    for (ErrorCode code : ErrorCode.values()) {
      errors.put(code, new LoopCounter());
    }
  }

  CommandCounters of(int commandId) {
    return commands[commandId];
  }

  LoopCounter errors(ErrorCode code) {
    return Objects.requireNonNull(errors.get(code));
  }

  LoopCounter hits() {
    return hits;
  }

  LoopCounter misses() {
    return misses;
  }

  LoopCounter handledErrors() {
    return handledErrors;
  }
}
