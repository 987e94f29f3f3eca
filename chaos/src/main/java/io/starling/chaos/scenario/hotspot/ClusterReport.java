package io.starling.chaos.scenario.hotspot;

import io.starling.chaos.harness.traffic.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The phases of one cluster.
 *
 * @param quotaCores of each node
 * @param even the control with the hot rate on all nodes
 * @param off the control with the hot spot
 * @param phases those with moves
 * @param lostKeys were seen without an acknowledged write, or with a value never written
 */
public record ClusterReport(
    int nodes,
    double quotaCores,
    int hotSegments,
    HotSpotRates rates,
    PhaseReport even,
    PhaseReport off,
    List<PhaseReport> phases,
    long acknowledgedWrites,
    int lostKeys) {
  /** The seconds in ten of a control that may go the other way, as it begins or by noise. */
  private static final int EXCEPTIONS_MAX = 2;

  public ClusterReport {
    phases = List.copyOf(phases);
  }

  List<PhaseReport> all() {
    return Stream.concat(Stream.of(off, even), phases.stream()).toList();
  }

  /** Why these phases say nothing about balancing. */
  List<String> invalidities() {
    List<String> reasons = new ArrayList<>();
    if (even.slowSeconds() > EXCEPTIONS_MAX) {
      reasons.add(even.phase() + ": the evenly spread load was slow; lower --overload or --cores");
    }
    if (off.seconds() - off.slowSeconds() > EXCEPTIONS_MAX * off.seconds() / Controls.SECONDS) {
      reasons.add(off.phase() + ": the hot spot was not slow without moves; raise --overload");
    }
    for (PhaseReport phase : phases) {
      // Its segments are not those of the control, so its nodes may have been able to serve it.
      if (phase.phase().startsWith(Phase.COPYING + "-")
          && phase.moved().copies() == 0
          && phase.slowSeconds() <= EXCEPTIONS_MAX) {
        reasons.add(
            phase.phase() + ": the hot spot was not slow though no copy moved; raise --overload");
      }
    }
    for (PhaseReport phase : all()) {
      if (!new Timeline(phase.timeline()).clientKeptUp()) {
        reasons.add(phase.phase() + ": the client lacked CPU time; lower --cores");
      }
    }
    return reasons;
  }

  /** The failed requests of each phase that lasted as long as the control, beside the control's. */
  List<String> comparisons() {
    return phases.stream()
        .filter(phase -> phase.seconds() == off.seconds())
        .map(phase ->
            "%s: %,d requests failed in %d s, and %,d with moves off."
                .formatted(phase.phase(), phase.failed(), phase.seconds(), off.failed()))
        .toList();
  }

  List<String> failures() {
    List<String> failures = new ArrayList<>();
    if (lostKeys > 0) {
      failures.add(nodes + " nodes: acknowledged writes were lost");
    }
    for (PhaseReport phase : phases) {
      if (phase.reliefSeconds() == null) {
        failures.add(phase.phase() + ": the hot spot was not relieved");
      }
    }
    return failures;
  }
}
