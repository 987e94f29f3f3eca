package io.starling.chaos.evaluation.anomalies;

import io.starling.chaos.evaluation.anomalies.LabelledSeries.Window;
import io.starling.node.cli.anomalies.RecordedSeries;
import io.starling.node.cli.anomalies.RecordedSeries.Sample;
import io.starling.node.input.TextFile;
import io.starling.node.json.Json;
import io.starling.node.table.SeriesReader;
import io.starling.node.table.Table;
import io.starling.node.table.TableHints;
import io.starling.node.table.TimeColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Numenta Anomaly Benchmark, or a part of it, as it is published. */
final class NumentaFolder {
  private static final String WINDOWS = "labels/combined_windows.json";
  private static final String FILES = "data";
  private static final int LABEL_BYTES_MAX = 32 << 20;

  private NumentaFolder() {}

  static boolean isOne(Path folder) {
    return Files.exists(folder.resolve(WINDOWS));
  }

  /** Every series that is there, in the order of their names; labels of others are passed over. */
  static List<LabelledSeries> read(Path folder, TableHints hints) throws IOException {
    Map<String, Object> windows =
        Json.readMap(TextFile.read(folder.resolve(WINDOWS), LABEL_BYTES_MAX));
    Path root = folder.resolve(FILES);
    List<Path> files;
    try (Stream<Path> walk = Files.walk(root)) {
      files = walk.filter(file -> file.toString().matches(".*\\.csv(\\.gz)?")).sorted().toList();
    }
    List<LabelledSeries> series = new ArrayList<>();
    for (Path file : files) {
      String name = root.relativize(file).toString().replaceFirst("\\.gz$", "");
      series.add(series(name, samples(file, hints), windows.get(name)));
    }
    return series;
  }

  /** The benchmark scores rows as published, where a clock is once set back: that order stays. */
  private static List<Sample> samples(Path file, TableHints hints) throws IOException {
    try (Table table = Table.open(file, hints, Table.BYTES_MAX)) {
      List<Sample> samples =
          RecordedSeries.asRecorded(table, new SeriesReader(table, null, null, 1000));
      if (IntStream.range(1, samples.size())
              .filter(i -> samples.get(i).atMillis() < samples.get(i - 1).atMillis())
              .count()
          > 1) {
        samples.sort(Comparator.comparingLong(Sample::atMillis));
      }
      return samples;
    }
  }

  private static LabelledSeries series(String name, List<Sample> samples, @Nullable Object labels)
      throws IOException {
    long[] seconds = samples.stream().mapToLong(Sample::epochSecond).toArray();
    if (!(labels instanceof List<?> pairs)) {
      throw new IOException(WINDOWS + " has no labels for " + name);
    }
    List<Window> windows = new ArrayList<>();
    for (Object pair : pairs) {
      if (pair instanceof List<?> ends && ends.size() == 2) {
        windows.add(
            new Window(
                index(name, seconds, ends.getFirst()), index(name, seconds, ends.getLast())));
      }
    }
    return new LabelledSeries(
        name, seconds, samples.stream().mapToDouble(Sample::value).toArray(), windows);
  }

  private static int index(String name, long[] seconds, Object time) throws IOException {
    long second = epochSecond(name, time.toString());
    for (int i = 0; i < seconds.length; i++) {
      if (seconds[i] == second) {
        return i;
      }
    }
    throw new IOException("%s has no sample of %s".formatted(name, time));
  }

  private static long epochSecond(String name, String time) throws IOException {
    return TimeColumn.parse(time)
            .orElseThrow(() -> new IOException("%s: '%s' is not a time".formatted(name, time)))
        / 1000;
  }
}
