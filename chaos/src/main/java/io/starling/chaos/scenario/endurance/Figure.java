package io.starling.chaos.scenario.endurance;

import java.util.List;

/** What must level off. */
enum Figure {
  HEAP("heap after collection, MiB"),
  NATIVE("native memory, MiB"),
  THREADS("threads"),
  DESCRIPTORS("file descriptors"),
  FILES("files"),
  JOURNAL("journal's peak, MiB"),
  P99("p99, ms");

  private final String title;

  Figure(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** One value for some samples: the highest for the journal, and otherwise the median. */
  double summary(List<Double> samples) {
    List<Double> sorted = samples.stream().sorted().toList();
    return this == JOURNAL ? sorted.getLast() : sorted.get(sorted.size() / 2);
  }
}
