package io.starling.node.command.engine;

import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.Optional;

/** All that a running script can reach. A script cannot catch what these methods throw. */
public interface ScriptHost extends ScriptMeter {
  /** Evaluates a command, given with its name first. */
  Reply call(List<byte[]> command);

  /** Whether the user may run a command; empty if there is no such command. */
  Optional<Boolean> permits(List<byte[]> command);

  long randomSeed();

  /** Writes to a log, perhaps later, and not at all if this run will be repeated. */
  default void log(Runnable write) {
    write.run();
  }
}
