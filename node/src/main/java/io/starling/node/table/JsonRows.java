package io.starling.node.table;

import io.starling.node.input.InputException;
import io.starling.node.json.Json;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;

/**
 * The JSON of a Prometheus range query, or of CloudWatch's get-metric-data or
 * get-metric-statistics, as a table with a row for each time and a column for each series. Pages
 * may follow each other.
 */
final class JsonRows implements RowSource {
  private static final int CHARS_MAX = 32 << 20;
  private static final long CELLS_MAX = 100_000_000;
  private static final Pattern START = Pattern.compile("\\s*+(\\{\\s*+[\"}]|\\[\\s*+[\\[{\\]])");

  private final Path file;
  private final Consumer<String> warnings;
  private final Map<String, Series> series = new LinkedHashMap<>();
  private final TreeSet<Long> times = new TreeSet<>();
  private long number;

  private record Series(String label, Map<Long, String> values) {}

  JsonRows(Path file, Reader text, Consumer<String> warnings) throws IOException {
    this.file = file;
    this.warnings = warnings;
    try (JsonParser parser = Json.parser(bounded(text))) {
      while (parser.nextToken() != null) {
        page(Json.readAny(parser));
      }
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      throw new InputException(
          file,
          at == null ? "JSON" : "line " + at.getLineNr() + ", column " + at.getColumnNr(),
          "the JSON is malformed or cut off");
    }
    if (times.isEmpty()) {
      throw new InputException(file, "the query returned no samples");
    }
    if ((long) times.size() * series.size() > CELLS_MAX) {
      throw new InputException(file, "too many series with different times; query fewer");
    }
  }

  static boolean recognises(String head) {
    return START.matcher(head).lookingAt();
  }

  List<String> header() {
    return Stream.concat(Stream.of("time"), series.values().stream().map(Series::label)).toList();
  }

  @Override
  public @Nullable Row next() {
    Long time = times.pollFirst();
    if (time == null) {
      return null;
    }
    List<String> cells = new ArrayList<>(List.of(Instant.ofEpochMilli(time).toString()));
    series.values().forEach(each -> cells.add(each.values().getOrDefault(time, "")));
    return new Row(++number, cells);
  }

  private String bounded(Reader text) throws IOException {
    StringBuilder all = new StringBuilder();
    char[] block = new char[1 << 16];
    for (int count = text.read(block); count >= 0; count = text.read(block)) {
      if (all.append(block, 0, count).length() > CHARS_MAX) {
        throw new InputException(file, "larger than the limit of 32 MiB for JSON");
      }
    }
    return all.toString();
  }

  private void page(@Nullable Object root) throws InputException {
    if (field(root, "MetricDataResults") != null) {
      for (Object result : list(root, "MetricDataResults")) {
        metricData(result);
      }
    } else if (field(root, "Datapoints") != null) {
      for (Object point : list(root, "Datapoints")) {
        statistics(point);
      }
    } else if ("error".equals(field(root, "status"))) {
      throw new InputException(file, "the Prometheus query failed: " + field(root, "error"));
    } else if (root instanceof List<?> results
        && !results.isEmpty()
        && field(results.getFirst(), "values") != null) {
      matrix(results);
    } else if ("matrix".equals(field(field(root, "data"), "resultType"))) {
      matrix(list(field(root, "data"), "result"));
    } else {
      throw new InputException(
          file,
          "this JSON is not the result of Prometheus query_range (data.resultType \"matrix\"), or of CloudWatch get-metric-data or get-metric-statistics");
    }
  }

  private void matrix(List<?> results) throws InputException {
    for (Object result : results) {
      String name = SeriesName.of(field(result, "metric"));
      for (Object sample : list(result, "values")) {
        if (!(sample instanceof List<?> pair) || pair.size() != 2) {
          throw new InputException(file, name, "a sample is not a pair of time and value");
        }
        add(name, name, pair.getFirst(), pair.getLast());
      }
    }
  }

  private void metricData(Object result) throws InputException {
    String id = Objects.toString(field(result, "Id"), "value");
    String label = Objects.toString(field(result, "Label"), id);
    List<?> stamps = list(result, "Timestamps");
    List<?> values = list(result, "Values");
    if (stamps.size() != values.size()) {
      throw new InputException(
          file, label, stamps.size() + " Timestamps but " + values.size() + " Values");
    }
    if (field(result, "StatusCode") instanceof String status && !status.equals("Complete")) {
      warnings.accept(file + ": CloudWatch reports " + status + " for " + label);
    }
    for (int i = 0; i < stamps.size(); i++) {
      add(id + " " + label, label, stamps.get(i), values.get(i));
    }
  }

  private void statistics(Object point) throws InputException {
    Map<String, Object> found = new LinkedHashMap<>();
    for (String name : List.of("Sum", "Average", "Maximum", "Minimum", "SampleCount")) {
      Optional.ofNullable(field(point, name)).ifPresent(value -> found.put(name, value));
    }
    if (field(point, "ExtendedStatistics") instanceof Map<?, ?> percentiles) {
      percentiles.forEach((name, value) -> found.put(String.valueOf(name), String.valueOf(value)));
    }
    for (Map.Entry<String, Object> each : found.entrySet()) {
      add(each.getKey(), each.getKey(), field(point, "Timestamp"), each.getValue());
    }
  }

  private void add(String id, String label, @Nullable Object time, @Nullable Object value)
      throws InputException {
    long millis =
        TimeColumn.parse(String.valueOf(time))
            .orElseThrow(() ->
                new InputException(
                    file,
                    label,
                    Table.quoted(String.valueOf(time)) + " is not an unambiguous time"));
    times.add(millis);
    series
        .computeIfAbsent(id, _ -> new Series(label, new HashMap<>()))
        .values()
        .put(millis, String.valueOf(value));
  }

  private static @Nullable Object field(@Nullable Object object, String name) {
    return object instanceof Map<?, ?> fields ? fields.get(name) : null;
  }

  private List<?> list(@Nullable Object object, String name) throws InputException {
    if (field(object, name) instanceof List<?> list) {
      return list;
    }
    throw new InputException(file, "\"" + name + "\" is missing or not an array");
  }
}
