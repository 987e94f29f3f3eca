package io.starling.gossip.lineage;

import java.util.ArrayList;
import java.util.List;

/**
 * The past of a data directory: the latest processes that have used it in the cluster, and how far
 * each came. A copy of the directory has a prefix of its original's lineage.
 *
 * @param generation the number of the last run; the first is 1
 * @param runs the latest ones, the oldest first
 */
public record Lineage(long generation, List<Run> runs) {
  /** Of a directory that no peer has seen. */
  public static final Lineage NONE = new Lineage(0, List.of());

  static final int RUNS_MAX = 8;

  /**
   * One process.
   *
   * @param id random
   * @param progress rises about once a second while the directory changes
   * @param repairs whether it began by disowning a directory that had been rolled back
   * @param restoredAtMillis when it did so as part of a restore of the cluster; otherwise 0
   */
  public record Run(long id, long progress, boolean repairs, long restoredAtMillis) {}

  /** Where one lineage stands relative to another. */
  public enum Order {
    EARLIER,
    SAME,
    LATER,
    DIVERGED;

    /** Whether it has all that the other has. */
    public boolean isCurrent() {
      return this == SAME || this == LATER;
    }
  }

  public Lineage {
    if (generation < 0 || runs.size() != Math.min(generation, RUNS_MAX)) {
      throw new IllegalArgumentException(runs.size() + " runs in generation " + generation);
    }
    runs = List.copyOf(runs);
  }

  Lineage withRun(long id, boolean repairs) {
    return with(new Run(id, 0, repairs, 0));
  }

  Lineage with(Run run) {
    List<Run> next = new ArrayList<>(runs.subList(runs.size() == RUNS_MAX ? 1 : 0, runs.size()));
    next.add(run);
    return new Lineage(generation + 1, next);
  }

  Lineage advanced() {
    List<Run> next = new ArrayList<>(runs);
    Run last = next.removeLast();
    next.add(new Run(last.id(), last.progress() + 1, last.repairs(), last.restoredAtMillis()));
    return new Lineage(generation, next);
  }

  /** Lineages that are too far apart to share a run are ordered by their generations. */
  public Order relativeTo(Lineage other) {
    int byGeneration = Long.compare(generation, other.generation);
    long last = Math.min(generation, other.generation);
    for (long number = Math.max(first(), other.first()); number <= last; number++) {
      if (run(number).id() != other.run(number).id()) {
        return Order.DIVERGED;
      }
      int byProgress = Long.compare(run(number).progress(), other.run(number).progress());
      if (byProgress != 0) {
        boolean lesserWentOn = number < (byProgress < 0 ? generation : other.generation);
        return lesserWentOn ? Order.DIVERGED : order(byProgress);
      }
    }
    return order(byGeneration);
  }

  long restoredAtMillis() {
    return runs.stream().mapToLong(Run::restoredAtMillis).max().orElse(0);
  }

  /** A repair continues the latest lineage that its node could learn, and others may know more. */
  boolean supersedes(Lineage known) {
    Order order = relativeTo(known);
    return order == Order.LATER || (order == Order.DIVERGED && disowns(known));
  }

  /** Whether it has a repair that the other lacks, and the other has none that it lacks. */
  boolean disowns(Lineage other) {
    return hasRepairUnknownTo(other) && !other.hasRepairUnknownTo(this);
  }

  private boolean hasRepairUnknownTo(Lineage other) {
    for (long number = Math.max(first(), other.first()); number <= generation; number++) {
      if (run(number).repairs()
          && (number > other.generation || other.run(number).id() != run(number).id())) {
        return true;
      }
    }
    return false;
  }

  private static Order order(int comparison) {
    return comparison == 0 ? Order.SAME : comparison < 0 ? Order.EARLIER : Order.LATER;
  }

  private long first() {
    return generation - runs.size() + 1;
  }

  private Run run(long number) {
    return runs.get((int) (number - first()));
  }
}
