package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.workload.AnsweredCalls;
import java.util.ArrayList;
import java.util.List;

/**
 * For how long a fault kept clients from writing, between it and the next one.
 *
 * @param scenario state and fault
 * @param victim number of the node, from 1
 * @param primaries segments that it was primary of
 * @param second of the run in which it began
 * @param millis without any acknowledged write
 * @param laneMillis without any in the hash slot that had to wait longest
 * @param recoveryMillis until all nodes were ready again, the fault's own duration included
 */
record Outage(
    String scenario,
    int victim,
    int primaries,
    double second,
    long millis,
    long laneMillis,
    long recoveryMillis) {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final double NANOS_PER_SECOND = 1e9;

  /** The same in a run that began so many seconds earlier. */
  Outage after(long seconds) {
    return new Outage(
        scenario, victim, primaries, second + seconds, millis, laneMillis, recoveryMillis);
  }

  /** For how long clients were told not to call. */
  long silentMillis() {
    return scenario.startsWith(State.IDLE.word() + "/") ? recoveryMillis : 0;
  }

  /**
   * A fault that has happened; times in ticks of {@link System#nanoTime}.
   *
   * @param preparedAt when the cluster began to be brought into the state in which it happened
   */
  record Past(PlannedFault fault, int primaries, long preparedAt, long begunAt, long readyAt) {
    /**
     * What clients noticed of each fault, until something was done to the cluster for the next one.
     *
     * @param passedOverAt when something was done for a fault that had no effect
     * @param start of the run
     * @param end of the run
     */
    static List<Outage> all(
        List<Past> past, List<Long> passedOverAt, AnsweredCalls answered, long start, long end) {
      List<Outage> outages = new ArrayList<>();
      for (int i = 0; i < past.size(); i++) {
        long next = i + 1 < past.size() ? past.get(i + 1).preparedAt() : end;
        long ready = past.get(i).readyAt();
        long until =
            passedOverAt.stream()
                .filter(at -> at - ready > 0 && at - next < 0)
                .findFirst()
                .orElse(next);
        outages.add(past.get(i).outage(answered, start, until));
      }
      return outages;
    }

    private Outage outage(AnsweredCalls answered, long start, long until) {
      // Where nobody asked nobody was kept waiting: what counts is what they find in the morning.
      long askedFrom = fault.scenario().state() == State.IDLE ? readyAt : begunAt;
      return new Outage(
          fault.scenario().word(),
          fault.victim() + 1,
          primaries,
          (begunAt - start) / NANOS_PER_SECOND,
          answered.longestGapOfWritesNanos(askedFrom, until) / NANOS_PER_MILLI,
          answered.longestGapOfALaneNanos(askedFrom, until) / NANOS_PER_MILLI,
          (readyAt - begunAt) / NANOS_PER_MILLI);
    }
  }
}
