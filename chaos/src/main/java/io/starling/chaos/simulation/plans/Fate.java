package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.fault.FaultKind;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What became of a move in one run.
 *
 * @param arrived whether it came to its end
 * @param tookNanos of virtual time until then, or until it was given up
 * @param undone how often it was begun and came to nothing
 * @param missingMax members of the segment that did not run or were suspect, at most
 * @param faults that happened meanwhile, anywhere in the cluster
 * @param lastError why it had to begin anew or found no room, the last time; empty if it never did
 */
record Fate(
    Step step,
    boolean arrived,
    long tookNanos,
    int undone,
    int missingMax,
    SortedMap<FaultKind, Integer> faults,
    String lastError) {
  Fate {
    faults = Collections.unmodifiableSortedMap(new TreeMap<>(faults));
  }
}
