package io.starling.chaos.simulation.seeds;

import io.starling.chaos.report.Readme;
import io.starling.chaos.report.Table;
import io.starling.node.json.Json;
import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All seeds that were run to be counted, kept beside the source so that it can be gone on with. */
final class SeedRecord {
  /** Where the source is: the record and its table are part of it. */
  static final Path PAGE = Path.of("docs", "develop", "simulation-results.md");

  static final Path FILE = Path.of("docs", "data", "seeds.json");
  private static final String TABLE = "seeds";

  private final List<Range> ranges;

  /**
   * Seeds that follow each other, run with one state of the source. The names are those of the
   * JSON.
   *
   * @param operations of clients
   * @param virtualSeconds that the clusters lived, together
   * @param failed seeds of which not all was as it should be
   * @param seconds that it took; 0 if nobody noted it
   * @param neverHappened what none of them came to, of all that can happen between nodes; null if
   *     nobody noted it
   */
  record Range(
      String commit,
      long first,
      long seeds,
      long operations,
      long virtualSeconds,
      List<Long> failed,
      long seconds,
      @Nullable List<String> neverHappened) {
    Range {
      failed = List.copyOf(failed);
      neverHappened = neverHappened == null ? null : List.copyOf(neverHappened);
    }

    long next() {
      return first + seeds;
    }

    private boolean goesOnWith(Range later) {
      return later.first == next() && later.commit.equals(commit);
    }

    private Range plus(Range later) {
      List<Long> all = new ArrayList<>(failed);
      all.addAll(later.failed);
      return new Range(
          commit,
          first,
          seeds + later.seeds,
          operations + later.operations,
          virtualSeconds + later.virtualSeconds,
          all,
          seconds + later.seconds,
          inBoth(neverHappened, later.neverHappened));
    }

    private static @Nullable List<String> inBoth(
        @Nullable List<String> one, @Nullable List<String> other) {
      return one == null || other == null ? null : one.stream().filter(other::contains).toList();
    }
  }

  /** What is in the file. */
  record Kept(List<Range> ranges) {}

  SeedRecord(List<Range> ranges) {
    this.ranges = new ArrayList<>(ranges);
  }

  /** A file that is not there is an empty record. */
  static SeedRecord read(Path file) throws IOException {
    return new SeedRecord(
        Files.exists(file) ? Json.read(Kept.class, Files.readString(file)).ranges() : List.of());
  }

  /** The first seed that was not run yet. */
  long next() {
    return ranges.stream().mapToLong(Range::next).max().orElse(1);
  }

  void add(Range range) {
    if (!ranges.isEmpty() && ranges.getLast().goesOnWith(range)) {
      ranges.add(ranges.removeLast().plus(range));
    } else {
      ranges.add(range);
    }
  }

  /** Writes the file, and the table in the manual. */
  void write() throws IOException {
    DurableFiles.write(FILE, Json.pretty(new Kept(ranges)) + "\n");
    Readme.replace(PAGE, TABLE, text());
  }

  /** The latest range as Markdown. Earlier ranges stay in the JSON file. */
  String text() {
    Range last = ranges.getLast();
    Table table = new Table("<commit", ">seeds", ">operations", ">simulated hours", "<failed");
    table.row(
        last.commit, last.seeds, last.operations, last.virtualSeconds / 3600, list(last.failed));
    if (last.neverHappened == null) {
      return table.markdown();
    }
    long rate = Math.round((double) last.seeds / Math.max(1, last.seconds));
    return "%s\n%d seeds per second. Messages, transitions and rejections not reached: %s.\n"
        .formatted(table.markdown(), rate, list(last.neverHappened));
  }

  private static String list(List<?> items) {
    return items.isEmpty()
        ? "none"
        : items.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
