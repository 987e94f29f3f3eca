package io.starling.node.catalog;

import io.starling.node.command.argument.RefusedException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of the catalog at one moment. Immutable; callers must not modify the arrays.
 *
 * <p>Successive snapshots share unchanged sections and values, so identity is a cheap test of
 * whether something derived from them is still current.
 */
public final class CatalogSnapshot {
  public static final CatalogSnapshot EMPTY = new CatalogSnapshot(new EnumMap<>(Section.class));

  private final EnumMap<Section, SortedMap<String, byte[]>> sections;

  private CatalogSnapshot(EnumMap<Section, SortedMap<String, byte[]>> sections) {
    this.sections = sections;
  }

  public SortedMap<String, byte[]> section(Section section) {
    return sections.getOrDefault(section, Collections.emptySortedMap());
  }

  public byte @Nullable [] get(Section section, String name) {
    return section(section).get(name);
  }

  /** This snapshot after the changes; the same object if they have no effect. Checks no limit. */
  public CatalogSnapshot with(List<CatalogChange> changes) {
    EnumMap<Section, SortedMap<String, byte[]>> edited = new EnumMap<>(Section.class);
    for (CatalogChange change : changes) {
      SortedMap<String, byte[]> entries =
          edited.computeIfAbsent(change.section(), section -> new TreeMap<>(section(section)));
      switch (change) {
        case CatalogChange.Put put -> {
          byte[] old = get(put.section(), put.name());
          entries.put(
              put.name(), old != null && Arrays.equals(old, put.value()) ? old : put.value());
        }
        case CatalogChange.Delete delete -> entries.remove(delete.name());
        case CatalogChange.Clear _ -> entries.clear();
      }
    }
    edited.entrySet().removeIf(each -> each.getValue().equals(section(each.getKey())));
    if (edited.isEmpty()) {
      return this;
    }
    EnumMap<Section, SortedMap<String, byte[]>> next = new EnumMap<>(sections);
    edited.forEach(
        (section, entries) -> next.put(section, Collections.unmodifiableSortedMap(entries)));
    return new CatalogSnapshot(next);
  }

  /**
   * As {@link #with}, for a client's update. A section that concurrent updates have taken over its
   * limit may still shrink.
   *
   * @throws RefusedException if the changes exceed a limit
   */
  public CatalogSnapshot withinLimits(List<CatalogChange> changes) {
    CatalogSnapshot next = with(changes);
    EnumSet<Section> written = EnumSet.noneOf(Section.class);
    for (CatalogChange change : changes) {
      if (change instanceof CatalogChange.Put(Section section, String name, byte[] value)) {
        requireAtMost(CatalogChange.NAME_LENGTH_MAX, name.length(), 0, section, "bytes in a name");
        requireAtMost(CatalogChange.VALUE_BYTES_MAX, value.length, 0, section, "bytes each");
        written.add(section);
      }
    }
    for (Section section : written) {
      requireAtMost(
          section.entriesMax(),
          next.section(section).size(),
          section(section).size(),
          section,
          "entries");
      requireAtMost(
          section.bytesMax(), next.bytes(section), bytes(section), section, "bytes in total");
    }
    return next;
  }

  private static void requireAtMost(
      int limit, long after, long before, Section section, String unit) {
    if (after > limit && after > before) {
      throw new RefusedException(
          "the limit for " + section.name().toLowerCase(Locale.ROOT) + " is " + limit + " " + unit);
    }
  }

  /** The size of a section's names and values. */
  public long bytes(Section section) {
    return section(section).entrySet().stream()
        .mapToLong(entry -> (long) entry.getKey().length() + entry.getValue().length)
        .sum();
  }
}
