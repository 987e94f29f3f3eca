package io.starling.chaos.harness.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a workload saw.
 *
 * @param operations that ended, in whatever way
 * @param answered those that did not end in an error, with their times
 * @param errors each with how often
 * @param seconds of the run, one after the other
 * @param unreadKeys that could not be read at the end
 * @param findings what is wrong with the answers
 */
public record WorkloadReport(
    long operations,
    AnsweredCalls answered,
    SortedMap<CallError, Long> errors,
    List<LoadSecond> seconds,
    long unreadKeys,
    Findings findings) {
  /** On average: a cluster that does nothing loses nothing, and a run with fewer shows nothing. */
  public static final int ANSWERS_PER_SECOND_MIN = 100;

  static WorkloadReport of(
      List<WorkerLog> logs,
      AnsweredCalls answered,
      List<LoadSecond> seconds,
      long unreadKeys,
      Findings findings) {
    SortedMap<CallError, Long> errors = new TreeMap<>();
    for (WorkerLog log : logs) {
      log.errors().forEach((error, count) -> errors.merge(error, count, Long::sum));
    }
    long operations = logs.stream().mapToLong(WorkerLog::operations).sum();
    return new WorkloadReport(operations, answered, errors, seconds, unreadKeys, findings);
  }

  /** Calls that were answered in a second of the run, on average. */
  public long answersPerSecond() {
    return answered.calls() / Math.max(1, seconds.size());
  }

  /** Calls that ended in an error, of whatever kind. */
  public long errorCount() {
    return errors.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The failed checks of throughput and consistency. Error replies alone are not failures. */
  public List<String> failures() {
    List<String> failures = new ArrayList<>();
    if (answersPerSecond() < ANSWERS_PER_SECOND_MIN) {
      failures.add("throughput was only %,d replies per second".formatted(answersPerSecond()));
    }
    if (!findings.isClean()) {
      failures.add("the client history failed the consistency check");
      failures.addAll(findings.examples());
    }
    if (unreadKeys > 0) {
      failures.add("%,d keys were unreadable at the end".formatted(unreadKeys));
    }
    return failures;
  }
}
