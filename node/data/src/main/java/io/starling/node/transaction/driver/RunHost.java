package io.starling.node.transaction.driver;

import io.starling.node.command.CommandServices;
import io.starling.node.routing.Levels.WriteLevel;

/** Where a {@link LockingRun} runs: on its event loop, or on a worker. */
interface RunHost {
  long nanos();

  long wallMillis();

  CommandServices services();

  TransactionCounters counters();

  /** The replies to its steps come where the run runs. */
  StepSender newAttempt(WriteLevel level);

  /** Runs an action now or soon. If it throws, the run is aborted. */
  void execute(LockingRun run, Runnable action);

  void executeAtNextTick(LockingRun run, Runnable action);

  /** Changes the memory that a run holds; false if that is too much now. */
  boolean reserve(long moreBytes);
}
