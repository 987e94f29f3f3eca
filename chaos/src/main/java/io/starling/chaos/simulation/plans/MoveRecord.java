package io.starling.chaos.simulation.plans;

import io.starling.chaos.simulation.fault.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What became of one move in all runs; the order in which they end changes nothing. */
final class MoveRecord {
  /** Kinds of faults that are named to people, the most frequent ones. */
  private static final int KINDS_NAMED = 3;

  private final Step step;
  private final List<Long> tookNanos = new ArrayList<>();
  private final TreeMap<FaultKind, Integer> faults = new TreeMap<>();
  private final TreeSet<String> obstacles = new TreeSet<>();
  private int runs;
  private int undone;
  private int missingMax;

  MoveRecord(Step step) {
    this.step = step;
  }

  void add(Fate fate) {
    runs++;
    undone += fate.undone();
    missingMax = Math.max(missingMax, fate.missingMax());
    fate.faults().forEach((kind, count) -> faults.merge(kind, count, Integer::sum));
    if (fate.arrived()) {
      tookNanos.add(fate.tookNanos());
      Collections.sort(tookNanos);
    } else {
      obstacles.add(fate.lastError().isEmpty() ? "never started" : fate.lastError());
    }
  }

  /** Whether it came to its end every time. */
  boolean alwaysArrived() {
    return obstacles.isEmpty();
  }

  /** What kept it from its end, in words; empty if nothing ever did. */
  String obstacle() {
    return String.join("; ", obstacles);
  }

  Step step() {
    return step;
  }

  /** A cell for each column of the table in {@link PlanFindings}. */
  String[] cells() {
    return new String[] {
      Integer.toString(step.segment()),
      step.copy() ? "copy" : "role",
      KnownCluster.shortened(step.from()),
      KnownCluster.shortened(step.to()),
      tookNanos.size() + "/" + runs,
      seconds(0.5),
      seconds(1),
      Integer.toString(undone),
      Integer.toString(missingMax),
      faultsInWords()
    };
  }

  private String seconds(double quantile) {
    return tookNanos.isEmpty()
        ? "never"
        : String.format(Locale.ROOT, "%.1f s", tookSeconds(quantile));
  }

  private double tookSeconds(double quantile) {
    return tookNanos.get((int) Math.ceil(quantile * tookNanos.size()) - 1) / 1e9;
  }

  private String faultsInWords() {
    List<Map.Entry<FaultKind, Integer>> kinds = new ArrayList<>(faults.entrySet());
    kinds.sort(Comparator.comparingInt(kind -> -kind.getValue()));
    String named =
        kinds.stream()
            .limit(KINDS_NAMED)
            .map(kind -> kind.getValue() + " " + words(kind.getKey()))
            .collect(Collectors.joining(", "));
    int others = kinds.stream().skip(KINDS_NAMED).mapToInt(Map.Entry::getValue).sum();
    return others == 0 ? named : named + ", " + others + " others";
  }

  private static String words(FaultKind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("segment", step.segment());
    json.put("copy", step.copy());
    json.put("from", step.from());
    json.put("to", step.to());
    json.put("runs", runs);
    json.put("arrived", tookNanos.size());
    if (!tookNanos.isEmpty()) {
      json.put("medianSeconds", tookSeconds(0.5));
      json.put("worstSeconds", tookSeconds(1));
    }
    json.put("undone", undone);
    json.put("copiesMissingMax", missingMax);
    Map<String, Object> met = new LinkedHashMap<>();
    faults.forEach((kind, count) -> met.put(kind.name(), count));
    json.put("faults", met);
    json.put("obstacles", List.copyOf(obstacles));
    return json;
  }
}
