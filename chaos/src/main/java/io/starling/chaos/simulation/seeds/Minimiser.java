package io.starling.chaos.simulation.seeds;

import io.starling.chaos.simulation.RunReport;
import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.RunSetup;
import io.starling.chaos.simulation.Simulation;
import io.starling.chaos.simulation.cluster.Incidents.Incident;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out what a failing run does not need to fail: first large parts of what is done to the
 * cluster, then smaller ones, down to single questions of clients (after Zeller and Hildebrandt,
 * Simplifying and Isolating Failure-Inducing Input, 2002). What is left violates the same
 * invariant.
 */
final class Minimiser {
  private static final int RUNS_MAX = 3000;

  private final RunSetup failing;
  private final TreeSet<Incident> leftOut = new TreeSet<>();

  /** A candidate that has not failed in twice the time of the original is given up. */
  private final long horizonNanos;

  private RunReport last;
  private int runs;

  /**
   * @param report of the failing run
   */
  Minimiser(RunSetup failing, RunReport report) {
    this.failing = failing;
    this.last = report;
    this.horizonNanos = 2 * report.virtualNanos();
    if (report.failure() == null) {
      throw new IllegalArgumentException("seed " + failing.seed() + " does not fail");
    }
  }

  /** The smallest run that was found. */
  record Minimum(RunSetup setup, int incidents, int incidentsBefore, int runs) {}

  Minimum minimise() {
    int before = kept().size();
    int size = Math.max(1, before / 2);
    while (runs < RUNS_MAX) {
      boolean shrank = leaveOutParts(size);
      if (size == 1 && !shrank) {
        break;
      }
      size = Math.max(1, Math.min(size, kept().size()) / 2);
    }
    return new Minimum(failing.without(leftOut), kept().size(), before, runs);
  }

  /** Tries to do without each part of so many incidents, the last ones first. */
  private boolean leaveOutParts(int size) {
    boolean shrank = false;
    List<Incident> kept = kept();
    for (int end = kept.size(); end > 0 && runs < RUNS_MAX; end -= size) {
      List<Incident> part = kept.subList(Math.max(0, end - size), end);
      shrank |= leaveOut(part);
    }
    return shrank;
  }

  private boolean leaveOut(List<Incident> part) {
    TreeSet<Incident> more = new TreeSet<>(leftOut);
    if (!more.addAll(part)) {
      return false;
    }
    runs++;
    RunReport report = Simulation.runUpTo(failing.without(more), horizonNanos);
    boolean fails = isSame(last.failure(), report.failure());
    if (fails) {
      leftOut.addAll(part);
      last = report;
    }
    return fails;
  }

  private static boolean isSame(@Nullable Failure wanted, @Nullable Failure found) {
    return wanted != null && found != null && wanted.invariant() == found.invariant();
  }

  /** What was done in the last run that failed, in order of sources. */
  private List<Incident> kept() {
    List<Incident> kept = new ArrayList<>();
    last.incidents()
        .forEach((source, count) -> {
          for (int number = 0; number < count; number++) {
            Incident incident = new Incident(source, number);
            if (!leftOut.contains(incident)) {
              kept.add(incident);
            }
          }
        });
    return kept;
  }
}
