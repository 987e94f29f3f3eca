package io.starling.node.script;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Decides which loaded scripts give way to a new one (docs/design/catalog.md#scripts). Any thread.
 *
 * <p>Time is the number of loads in the cluster, so nothing is written while nothing is loaded. A
 * script's mark is the time of its last run by hash, or the negative time of its load.
 */
final class ScriptUses {
  private static final String CLOCK = "loads";

  /** This part of the capacity is freed at a time, and kept for scripts that have yet to run. */
  private static final int PARTS = 16;

  private final Catalog catalog;
  private final BooleanSupplier isEnabled;
  private final Set<String> unmarked = new ConcurrentSkipListSet<>();
  private final AtomicBoolean marking = new AtomicBoolean();

  /**
   * @param isEnabled whether the feature level allows marks; without them no script gives way
   */
  ScriptUses(Catalog catalog, BooleanSupplier isEnabled) {
    this.catalog = catalog;
    this.isEnabled = isEnabled;
  }

  /** A client of this node runs a script by hash. */
  void used(String digest) {
    CatalogSnapshot snapshot = catalog.snapshot();
    if (!hasRunLately(snapshot, digest) && snapshot.get(Section.SCRIPTS, digest) != null) {
      unmarked.add(digest);
      markSoon();
    }
  }

  /** If not, the next load on another node may displace it. */
  boolean hasRunLately(CatalogSnapshot snapshot, String digest) {
    long mark = markOf(snapshot, digest);
    return (mark > 0 && isRecent(snapshot, mark)) || !isEnabled.getAsBoolean();
  }

  private static boolean isRecent(CatalogSnapshot snapshot, long mark) {
    long age = markOf(snapshot, CLOCK) - Math.abs(mark);
    return age <= snapshot.section(Section.SCRIPTS).size() / PARTS;
  }

  /** One update at a time. After a failure, the next use tries again. */
  private void markSoon() {
    if (!unmarked.isEmpty() && marking.compareAndSet(false, true)) {
      List<String> digests = List.copyOf(unmarked);
      var _ =
          catalog
              .update(snapshot -> marks(snapshot, digests))
              .thenRun(() -> {
                digests.forEach(unmarked::remove);
                marking.set(false);
                markSoon();
              });
    }
  }

  private static List<CatalogChange> marks(CatalogSnapshot snapshot, List<String> digests) {
    long now = markOf(snapshot, CLOCK) + 1;
    return digests.stream()
        .filter(digest -> snapshot.get(Section.SCRIPTS, digest) != null)
        .map(digest -> mark(digest, now))
        .toList();
  }

  /** The changes that store a script, and make room for it. */
  List<CatalogChange> load(CatalogSnapshot snapshot, String digest, byte[] source, boolean hasRun) {
    List<CatalogChange> changes = new ArrayList<>();
    if (isEnabled.getAsBoolean() && snapshot.get(Section.SCRIPTS, digest) == null) {
      for (String victim : victims(snapshot, digest.length() + source.length)) {
        changes.add(new CatalogChange.Delete(Section.SCRIPTS, victim));
        changes.add(new CatalogChange.Delete(Section.SCRIPT_USES, victim));
      }
      if (!changes.isEmpty()) {
        changes.addAll(orphanedMarks(snapshot));
      }
      long now = markOf(snapshot, CLOCK) + 1;
      changes.add(mark(CLOCK, now));
      changes.add(mark(digest, hasRun ? now : -now));
    } else if (isEnabled.getAsBoolean() && !isRecent(snapshot, markOf(snapshot, digest))) {
      long now = markOf(snapshot, CLOCK) + 1;
      changes.add(mark(digest, hasRun || markOf(snapshot, digest) > 0 ? now : -now));
    }
    changes.add(new CatalogChange.Put(Section.SCRIPTS, digest, source));
    return changes;
  }

  /** A mark outlives its script if two nodes drop and mark it at the same time. */
  private static List<CatalogChange.Delete> orphanedMarks(CatalogSnapshot snapshot) {
    return snapshot.section(Section.SCRIPT_USES).keySet().stream()
        .filter(name -> !name.equals(CLOCK) && snapshot.get(Section.SCRIPTS, name) == null)
        .map(name -> new CatalogChange.Delete(Section.SCRIPT_USES, name))
        .toList();
  }

  private List<String> victims(CatalogSnapshot snapshot, int newBytes) {
    Map<String, byte[]> scripts = snapshot.section(Section.SCRIPTS);
    long excessBytes = snapshot.bytes(Section.SCRIPTS) + newBytes - Section.SCRIPTS.bytesMax();
    long excessCount = scripts.size() + 1L - Section.SCRIPTS.entriesMax();
    List<String> victims = new ArrayList<>();
    if (excessBytes <= 0 && excessCount <= 0) {
      return victims;
    }
    for (String digest : leastUsefulFirst(snapshot)) {
      boolean mustGo = excessBytes > 0 || excessCount > 0;
      boolean wantsSpare =
          excessBytes > -Section.SCRIPTS.bytesMax() / PARTS
              || excessCount > -Section.SCRIPTS.entriesMax() / PARTS;
      if (!mustGo && (!wantsSpare || hasRun(snapshot, digest))) {
        break;
      }
      victims.add(digest);
      excessBytes -= sizeOf(snapshot, digest);
      excessCount--;
    }
    return victims;
  }

  /** Those that never ran, except the latest; then those that ran; then those latest. */
  private List<String> leastUsefulFirst(CatalogSnapshot snapshot) {
    List<String> neverRun = new ArrayList<>();
    List<String> run = new ArrayList<>();
    snapshot.section(Section.SCRIPTS).keySet().stream()
        .filter(name -> !name.equals(ScriptRegistry.GENERATION))
        .map(digest -> Map.entry(digest, lastUse(snapshot, digest)))
        .sorted(Comparator.comparingLong(Map.Entry::getValue))
        .forEach(each -> (hasRun(snapshot, each.getKey()) ? run : neverRun).add(each.getKey()));
    int latest = neverRun.size();
    long bytes = 0;
    while (latest > 0 && neverRun.size() - latest < Section.SCRIPTS.entriesMax() / PARTS) {
      bytes += sizeOf(snapshot, neverRun.get(latest - 1));
      if (bytes > Section.SCRIPTS.bytesMax() / PARTS) {
        break;
      }
      latest--;
    }
    neverRun.addAll(latest, run);
    return neverRun;
  }

  private boolean hasRun(CatalogSnapshot snapshot, String digest) {
    return markOf(snapshot, digest) > 0 || unmarked.contains(digest);
  }

  private long lastUse(CatalogSnapshot snapshot, String digest) {
    return unmarked.contains(digest) ? Long.MAX_VALUE : Math.abs(markOf(snapshot, digest));
  }

  private static int sizeOf(CatalogSnapshot snapshot, String digest) {
    byte[] source = snapshot.get(Section.SCRIPTS, digest);
    return source == null ? 0 : digest.length() + source.length;
  }

  /** 0 for a script that was loaded at a lower feature level. */
  private static long markOf(CatalogSnapshot snapshot, String name) {
    byte[] mark = snapshot.get(Section.SCRIPT_USES, name);
    return mark == null || mark.length != Long.BYTES ? 0 : ByteBuffer.wrap(mark).getLong();
  }

  private static CatalogChange mark(String name, long time) {
    return new CatalogChange.Put(
        Section.SCRIPT_USES, name, ByteBuffer.allocate(Long.BYTES).putLong(time).array());
  }
}
