package io.starling.node.catalog.sync;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.catalog.sync.CatalogMessage.Delta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The replicated state: the writes that no later write has replaced, and a vector of all writes
 * seen.
 *
 * <p>A write that is seen but absent was replaced, so {@link #merge} never takes it back. That
 * holds without tombstones; they only let a deletion win over an earlier write that it had not
 * seen. Of concurrent writes to a name, the latest is visible.
 *
 * <p>Entries are removed only together with a new write, so states with equal vectors are equal.
 *
 * @param entries in the order of their stamps
 */
public record CatalogState(VersionVector seen, List<CatalogEntry> entries) {
  public static final CatalogState EMPTY = new CatalogState(VersionVector.EMPTY, List.of());

  /** For each section. A write to the section drops the oldest beyond this. */
  static final int TOMBSTONES_MAX = 1_024;

  public Delta since(VersionVector base) {
    return new Delta(
        base,
        seen,
        entries.stream().map(CatalogEntry::stamp).filter(base::covers).toList(),
        entries.stream().filter(entry -> !base.covers(entry.stamp())).toList());
  }

  /**
   * Merges the sender's state: commutative, associative and idempotent. This state must cover the
   * delta's base.
   */
  public CatalogState merge(Delta other) {
    TreeSet<WriteStamp> theirs = new TreeSet<>(other.retained());
    other.added().forEach(entry -> theirs.add(entry.stamp()));
    Stream<CatalogEntry> kept =
        entries.stream()
            .filter(entry -> theirs.contains(entry.stamp()) || !other.seen().covers(entry.stamp()));
    Stream<CatalogEntry> unseen =
        other.added().stream().filter(entry -> !seen.covers(entry.stamp()));
    return new CatalogState(
        seen.with(other.seen().stamps()),
        Stream.concat(kept, unseen).sorted(Comparator.comparing(CatalogEntry::stamp)).toList());
  }

  /** The visible content. It shares with {@code previous} what has not changed. */
  CatalogSnapshot content(CatalogSnapshot previous) {
    Stream<CatalogChange> clear = Arrays.stream(Section.values()).map(CatalogChange.Clear::new);
    return previous.with(
        Stream.concat(clear, entries.stream().map(CatalogEntry::asChange)).toList());
  }

  /**
   * Records the writes that turn this state's content, {@code before}, into {@code after}.
   *
   * @param now the writer and its wall clock
   */
  CatalogState write(CatalogSnapshot before, CatalogSnapshot after, WriteStamp now) {
    CatalogState next = this;
    for (Section section : Section.values()) {
      if (!before.section(section).equals(after.section(section))) {
        TreeSet<String> names = new TreeSet<>(before.section(section).keySet());
        names.addAll(after.section(section).keySet());
        names.removeIf(name -> Arrays.equals(before.get(section, name), after.get(section, name)));
        next = names.isEmpty() ? next : next.replace(section, names, after, now);
      }
    }
    return next;
  }

  private CatalogState replace(
      Section section, Set<String> names, CatalogSnapshot content, WriteStamp now) {
    List<CatalogEntry> next = new ArrayList<>(entries);
    next.removeIf(entry -> entry.section() == section && names.contains(entry.name()));
    long micros = Math.max(now.micros(), seen.latestMicros());
    for (String name : names) {
      micros++;
      next.add(
          new CatalogEntry(
              new WriteStamp(micros, now.writer()), section, name, content.get(section, name)));
    }
    // A tombstone goes together with the concurrent writes that it hides.
    Set<String> dropped =
        next.reversed().stream()
            .filter(
                entry -> entry.section() == section && content.get(section, entry.name()) == null)
            .map(CatalogEntry::name)
            .distinct()
            .skip(TOMBSTONES_MAX)
            .collect(Collectors.toCollection(TreeSet::new));
    next.removeIf(entry -> entry.section() == section && dropped.contains(entry.name()));
    return new CatalogState(
        seen.with(List.of(new WriteStamp(micros, now.writer()))), List.copyOf(next));
  }
}
