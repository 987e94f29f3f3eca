package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import java.util.List;

/** Calls that were answered, for tests of what is made of them. */
public final class Answered {
  private Answered() {}

  /** So many reads in one lane, one in each tick. */
  public static AnsweredCalls reads(int count) {
    WorkerLog log = new WorkerLog();
    for (int tick = 0; tick < count; tick++) {
      Outcome outcome = new Outcome.Returned("v");
      log.add(new Operation(0, tick, tick, new Call.Read("k"), outcome), 0, Answer.of(outcome));
    }
    return AnsweredCalls.of(List.of(log), 1);
  }
}
