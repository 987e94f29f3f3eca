package io.starling.chaos.application;

import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.ApplicationClient.Response;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a queue of unique jobs loses, duplicates, invents and reorders none, in O(n log n). A
 * request with an unknown outcome may take effect at any later time, so each such pop excuses one
 * missing job.
 */
final class QueueHistory {
  private final Consumer<String> violated;
  private final Map<String, Job> jobs = new LinkedHashMap<>();
  private final List<Take> takes = new ArrayList<>();
  private final Map<String, Fate> removals = new LinkedHashMap<>();
  private int unknownPops;
  private int unknownMoves;

  /** A pushed job; {@code previous} is the one before it in the same command, if any. */
  private record Job(Response push, String previous) {}

  /** A job left the queue; the name is empty if there was none. */
  private record Take(String job, boolean moved, long sentNanos, long endedNanos) {}

  QueueHistory(Consumer<String> violated) {
    this.violated = violated;
  }

  void pushed(List<String> batch, Response response) {
    if (response.fate() != Fate.NOT_APPLIED) {
      for (int i = 0; i < batch.size(); i++) {
        jobs.put(batch.get(i), new Job(response, i == 0 ? "" : batch.get(i - 1)));
      }
    }
  }

  void taken(boolean moved, Response response) {
    if (response.isApplied()) {
      takes.add(
          new Take(
              response.values().getFirst(), moved, response.sentNanos(), response.endedNanos()));
    } else if (response.fate() == Fate.UNKNOWN) {
      unknownMoves += moved ? 1 : 0;
      unknownPops += moved ? 0 : 1;
    }
  }

  /** The only attempt to remove a job whose move was acknowledged. */
  void removed(String job, Response response) {
    removals.put(job, response.fate());
    if (response.isApplied() && !response.values().equals(List.of("1"))) {
      violated.accept(job + " was active " + response.values().getFirst() + " times");
    }
  }

  /** Checks the history against the final contents of both lists. Call it once. */
  void check(List<String> waiting, List<String> active, long nowNanos) {
    for (int i = 0; i < waiting.size(); i++) {
      takes.add(new Take(waiting.get(i), false, nowNanos + i + 1, nowNanos + i + 1));
    }
    Map<String, Take> byJob = new LinkedHashMap<>();
    for (Take take : takes) {
      if (!take.job().isEmpty() && byJob.put(take.job(), take) != null) {
        violated.accept(take.job() + " was delivered twice");
      }
    }
    Set<String> seen = new LinkedHashSet<>(byJob.keySet());
    seen.addAll(active);
    seen.stream()
        .filter(job -> !jobs.containsKey(job))
        .forEach(job -> violated.accept(job + " was never pushed"));
    List<String> lost =
        jobs.keySet().stream().filter(job -> isAcknowledged(job) && !seen.contains(job)).toList();
    if (lost.size() > unknownPops) {
      violated.accept(
          lost.size()
              + " jobs are lost, such as "
              + lost.getFirst()
              + ", with "
              + unknownPops
              + " unknown pops");
    }
    if (seen.size() - byJob.size() > unknownMoves) {
      violated.accept("jobs are active that nobody moved");
    }
    checkActive(active, byJob.values());
    checkOrder(byJob);
  }

  private boolean isAcknowledged(String name) {
    Job job = jobs.get(name);
    return job != null && job.push().isApplied();
  }

  private void checkActive(List<String> active, Collection<Take> delivered) {
    Set<String> distinct = new LinkedHashSet<>(active);
    if (distinct.size() < active.size()) {
      violated.accept("a job is active twice");
    }
    for (Take take : delivered) {
      Fate removal = removals.getOrDefault(take.job(), Fate.NOT_APPLIED);
      boolean expected = take.moved() && removal == Fate.NOT_APPLIED;
      if (removal != Fate.UNKNOWN && distinct.contains(take.job()) != expected) {
        violated.accept(
            take.job() + (expected ? " is lost from the active list" : " should not be active"));
      }
    }
  }

  /** No take may end while a job that was certainly ahead has yet to be asked for. */
  private void checkOrder(Map<String, Take> byJob) {
    NavigableMap<Long, Take> lastTaken = lastTakenByPushTime(byJob);
    for (Take take : takes) {
      Job job = jobs.get(take.job());
      Map.Entry<Long, Take> ahead =
          lastTaken.lowerEntry(job == null ? take.sentNanos() : job.push().sentNanos());
      checkAhead(ahead == null ? null : ahead.getValue(), take);
      checkAhead(job == null ? null : byJob.get(job.previous()), take);
    }
  }

  private void checkAhead(@Nullable Take ahead, Take take) {
    if (ahead != null && take.endedNanos() < ahead.sentNanos()) {
      violated.accept(
          (take.job().isEmpty() ? "an empty reply" : take.job()) + " overtook " + ahead.job());
    }
  }

  /** For each time, the last take among the jobs that were acknowledged by then. */
  private NavigableMap<Long, Take> lastTakenByPushTime(Map<String, Take> byJob) {
    BinaryOperator<Take> later = BinaryOperator.maxBy(Comparator.comparingLong(Take::sentNanos));
    NavigableMap<Long, Take> lastTaken = new TreeMap<>();
    jobs.forEach((name, job) -> {
      Take take = byJob.get(name);
      if (take != null && job.push().isApplied()) {
        lastTaken.merge(job.push().endedNanos(), take, later);
      }
    });
    Take last = null;
    for (Map.Entry<Long, Take> entry : lastTaken.entrySet()) {
      last = last == null ? entry.getValue() : later.apply(last, entry.getValue());
      entry.setValue(last);
    }
    return lastTaken;
  }
}
