package io.starling.node.metrics;

import com.codahale.metrics.Metric;
import java.util.function.Consumer;

/**
 * A Prometheus metric family.
 *
 * @param samples writes the current values
 */
record Family(Type type, String help, Consumer<PrometheusText> samples) implements Metric {
  Family {
    if (help.isBlank()) {
      throw new IllegalArgumentException("a metric needs a help text");
    }
  }

  enum Type {
    GAUGE(""),
    COUNTER("_total"),
    HISTOGRAM("_seconds");

    private final String suffix;

    Type(String suffix) {
      this.suffix = suffix;
    }

    String exportedName(String name) {
      return "starling_" + name.replace('.', '_').replace('-', '_') + suffix;
    }
  }
}
