package io.starling.node.actions.cluster;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;

/** JSON encoding of the cluster reports. Unknown fields are skipped on reading. */
final class Json {
  private static final JSON CODEC = JSON.std.without(JSON.Feature.USE_FIELDS);

  private Json() {}

  static String write(Object report) {
    try {
      return CODEC.asString(report);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static <T> T read(Class<T> type, String json) {
    try {
      return CODEC.beanFrom(type, json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Rounds a rate to two decimals, which keeps long arrays short. */
  static double rounded(double rate) {
    return Math.rint(100 * rate) / 100;
  }
}
