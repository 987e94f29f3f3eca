package io.starling.chaos.report;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;

/** The JSON format of reports and recorded results. */
public final class Json {
  private static final JSON PRETTY =
      JSON.std.with(JSON.Feature.PRETTY_PRINT_OUTPUT).without(JSON.Feature.USE_FIELDS);

  private Json() {}

  public static String pretty(Object value) throws IOException {
    return PRETTY.asString(value);
  }
}
