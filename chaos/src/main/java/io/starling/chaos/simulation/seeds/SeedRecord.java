package io.starling.chaos.simulation.seeds;

import com.fasterxml.jackson.jr.ob.JSON;
import io.starling.chaos.report.Readme;
import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All seeds that were run to be counted, kept beside the source so that it can be gone on with. */
final class SeedRecord {
  /** Where the source is: the record and its table are part of it. */
  private static final Path README = Path.of("chaos", "README.md");

  private static final Path FILE = Path.of("chaos", "doc", "seeds.json");
  private static final String TABLE = "seeds";
  private static final JSON PRETTY =
      JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).without(JSON.Feature.USE_FIELDS);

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
  static SeedRecord read() throws IOException {
    return new SeedRecord(
        Files.exists(FILE)
            ? JSON.std.beanFrom(Kept.class, Files.readString(FILE)).ranges()
            : List.of());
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

  /** Writes the file, and the table of the README. */
  void write() throws IOException {
    DurableFiles.write(FILE, PRETTY.asString(new Kept(ranges)) + "\n");
    Readme.replace(README, TABLE, text());
  }

  String text() {
    StringBuilder text =
        new StringBuilder("| commit | seeds | operations | hours of virtual time | failed |\n");
    text.append("| --- | ---: | ---: | ---: | --- |\n");
    ranges.forEach(range -> text.append(line(range.commit, range)));
    if (ranges.size() > 1) {
      Range all = ranges.stream().reduce(Range::plus).orElseThrow();
      text.append(line("all", all));
    }
    ranges.stream()
        .filter(range -> range.neverHappened != null)
        .reduce((one, later) -> later)
        .ifPresent(range -> text.append('\n').append(coverage(range)));
    return text.toString();
  }

  private static String coverage(Range range) {
    List<String> never = range.neverHappened == null ? List.of() : range.neverHappened;
    return String.format(
        Locale.ROOT,
        "With %s it were %,.0f seeds a second. Of all kinds of messages, transitions and refusals"
            + " between nodes %s.%n",
        range.commit,
        (double) range.seeds / Math.max(1, range.seconds),
        never.isEmpty() ? "each happened" : "these never happened: " + String.join(", ", never));
  }

  private static String line(String name, Range range) {
    String failed = range.failed.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "| %s | %,d | %,d | %,d | %s |%n",
        name,
        range.seeds,
        range.operations,
        range.virtualSeconds / 3600,
        failed.isEmpty() ? "none" : failed);
  }
}
