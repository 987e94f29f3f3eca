package io.starling.node.table;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Names a Prometheus series by its selector, such as {@code up{job="a"}}. */
public final class SeriesName {
  private SeriesName() {}

  /** The name for the parsed {@code metric} object of a query result; "value" without labels. */
  public static String of(@Nullable Object metric) {
    if (!(metric instanceof Map<?, ?> labels) || labels.isEmpty()) {
      return "value";
    }
    return Objects.toString(labels.get("__name__"), "")
        + labels.entrySet().stream()
            .filter(label -> !"__name__".equals(label.getKey()))
            .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
            .sorted()
            .collect(Collectors.joining(",", "{", "}"));
  }
}
