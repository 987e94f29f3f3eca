package io.starling.chaos.evaluation.traces;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.TableOptions;
import io.starling.node.cli.series.Load;
import io.starling.node.cli.series.LoadOptions;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A recorded trace in a data directory. The days before the held-out ones may be tuned on. */
public enum PublicTrace {
  BITBRAINS_CPU("bitbrains_vms/cpu_mhz.csv", 12, 15),
  BITBRAINS_DISK("bitbrains_vms/disk_kb_per_s.csv", 12, 15),
  WORLD_CUP("worldcup98/requests_per_minute.csv", 45, 50),
  /** An outage of 38 hours begins on day 29. */
  NASA("web_rate_traces/nasa_requests_per_second.txt", 22, 28),
  WIKIPEDIA("wikipedia_keys/page_hour_counts.csv", 16, 20);

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Pattern SUMMARY =
      Pattern.compile("(?i)(grand )?(totals?|sum|mean|average):?");

  private final String path;
  private final int firstHeldOutDay;
  private final int lastDay;

  PublicTrace(String path, int firstHeldOutDay, int lastDay) {
    this.path = path;
    this.firstHeldOutDay = firstHeldOutDay;
    this.lastDay = lastDay;
  }

  public Days heldOutDays() {
    return new Days(firstHeldOutDay, lastDay);
  }

  /** The days to tune on, after three days of history. */
  public Days tuningDays() {
    return new Days(4, firstHeldOutDay - 1);
  }

  /** Whether the trace gives each segment its own load, or only a total. */
  public boolean isKeyed() {
    return this != WORLD_CUP && this != NASA;
  }

  /** The gzipped file, or else the uncompressed one. */
  public Path file(Path data) throws CommandFailedException {
    Path gzipped = data.resolve(path + ".gz");
    for (Path file : List.of(gzipped, data.resolve(path))) {
      if (Files.isRegularFile(file)) {
        return file;
      }
    }
    throw new CommandFailedException(
        "trace %s is missing: no file %s; see docs/develop/measuring.md for its source and format"
            .formatted(this, gzipped));
  }

  /** One load per segment if the trace is keyed, otherwise the total. */
  public List<Load> read(Path data, int segments, TableOptions format)
      throws IOException, CommandFailedException {
    Path file = file(data);
    return switch (this) {
      case BITBRAINS_CPU, BITBRAINS_DISK ->
          bySegment(
              file, LoadOptions.of(format, null, Duration.ofMinutes(5), null).read(file), segments);
      case WORLD_CUP -> LoadOptions.of(format, "count", MINUTE, null).read(file);
      // At about one request per second, single seconds are mostly sampling noise.
      case NASA -> LoadOptions.of(format, null, Duration.ofSeconds(1), MINUTE).read(file);
      case WIKIPEDIA ->
          LoadOptions.of(format, "requests", Duration.ofHours(1), null)
              .keyedBy("key_id", segments)
              .read(file);
    };
  }

  /** Sums machines by the segment of their name. A gap holds the value before it. */
  private static List<Load> bySegment(Path file, List<Load> machines, int segments)
      throws CommandFailedException {
    if (machines.size() < 2) {
      throw new CommandFailedException(
          file + ": expected the header V1,V2,... and a row for each of two or more machines");
    }
    Load first = machines.getFirst();
    int steps = first.samples().length;
    SegmentLayout layout = new SegmentLayout(segments);
    double[][] sums = new double[segments][steps];
    for (Load machine : machines) {
      if (SUMMARY.matcher(machine.name()).matches()) {
        throw new CommandFailedException(
            file + ": row '" + machine.name() + "' is a summary, not a machine; remove it");
      }
      double[] samples = machine.samples();
      if (samples.length != steps) {
        throw new CommandFailedException(
            "%s: %s has %d values, but %s has %d"
                .formatted(file, machine.name(), samples.length, first.name(), steps));
      }
      double[] sum = sums[layout.segmentOfKey(machine.name().getBytes(StandardCharsets.UTF_8))];
      double last = 0;
      for (int i = 0; i < steps; i++) {
        last = Double.isNaN(samples[i]) ? last : samples[i];
        sum[i] += last;
      }
    }
    return IntStream.range(0, segments)
        .mapToObj(i -> new Load("segment " + i, first.startMillis(), first.stepMillis(), sums[i]))
        .toList();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
