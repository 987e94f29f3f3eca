package io.starling.node.command.engine;

import io.starling.node.command.reply.Reply;
import java.util.List;
import java.util.Optional;

/** All that a running script can reach. A script cannot catch what these methods throw. */
public interface ScriptHost {
  /** Evaluates a command, given with its name first. */
  Reply call(List<byte[]> command);

  /** Whether the user may run a command; empty if there is no such command. */
  Optional<Boolean> permits(List<byte[]> command);

  /** Counts work in units of about 100 ns, and throws to stop the script. */
  void charge(long units);

  long randomSeed();

  /** Writes to a log, perhaps later, and not at all if this run will be repeated. */
  default void log(Runnable write) {
    write.run();
  }
}
