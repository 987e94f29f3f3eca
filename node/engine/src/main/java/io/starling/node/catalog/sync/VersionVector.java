package io.starling.node.catalog.sync;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The latest write seen of each writer. It stands for that writer's earlier writes too. */
public record VersionVector(SortedMap<Long, Long> microsByWriter) {
  public static final VersionVector EMPTY = new VersionVector(Collections.emptySortedMap());

  public VersionVector with(Collection<WriteStamp> stamps) {
    TreeMap<Long, Long> merged = new TreeMap<>(microsByWriter);
    stamps.forEach(stamp -> merged.merge(stamp.writer(), stamp.micros(), Math::max));
    return new VersionVector(Collections.unmodifiableSortedMap(merged));
  }

  public List<WriteStamp> stamps() {
    return microsByWriter.entrySet().stream()
        .map(each -> new WriteStamp(each.getValue(), each.getKey()))
        .toList();
  }

  public boolean covers(WriteStamp stamp) {
    return microsByWriter.getOrDefault(stamp.writer(), 0L) >= stamp.micros();
  }

  boolean coversAll(VersionVector other) {
    return other.stamps().stream().allMatch(this::covers);
  }

  long latestMicros() {
    return microsByWriter.values().stream().reduce(0L, Math::max);
  }
}
