package io.starling.node.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.jr.ob.JSON;

/**
 * Writes and reads records, collections and maps as JSON. The names of a record's components are
 * its keys, so renaming one changes a format. Reading skips unknown keys, which a later release may
 * add, and throws {@link IOException} for text that is malformed or of another shape.
 */
public final class Json {
  private static final JSON COMPACT =
      JSON.builder(JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build())
          .disable(JSON.Feature.USE_FIELDS)
          .build();
  private static final JSON PRETTY = COMPACT.with(JSON.Feature.PRETTY_PRINT_OUTPUT);
  private static final JSON UNIQUE_KEYS = COMPACT.with(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS);

  private Json() {}

  /** On one line. */
  public static String write(Object value) {
    return COMPACT.asString(value);
  }

  /** Indented, without a final line break. */
  public static String pretty(Object value) {
    return PRETTY.asString(value);
  }

  /** The same for a large value, without holding its text in memory. Leaves the writer open. */
  public static void pretty(Object value, Writer out) throws IOException {
    try {
      PRETTY.write(value, out);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  public static <T> T read(Class<T> type, String text) throws IOException {
    return checked(() -> COMPACT.beanFrom(type, text));
  }

  public static <T> T read(Class<T> type, byte[] text) throws IOException {
    return checked(() -> COMPACT.beanFrom(type, text));
  }

  /** Like {@link #read(Class, String)}, but throws {@link UncheckedIOException}. */
  public static <T> T readUnchecked(Class<T> type, String text) {
    try {
      return read(type, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static <T> List<T> readList(Class<T> elementType, byte[] text) throws IOException {
    return checked(() -> COMPACT.listOfFrom(elementType, text));
  }

  /** Of a repeated key, the last value counts. */
  public static Map<String, Object> readMap(String text) throws IOException {
    return checked(() -> COMPACT.mapFrom(text));
  }

  /** Refuses a repeated key. */
  public static Map<String, Object> readMapWithUniqueKeys(String text) throws IOException {
    return checked(() -> UNIQUE_KEYS.mapFrom(text));
  }

  /** A map, list, string, number, boolean or null. */
  public static @Nullable Object readAny(String text) throws IOException {
    return checked(() -> COMPACT.anyFrom(text));
  }

  public static @Nullable Object readAny(byte[] text) throws IOException {
    return checked(() -> COMPACT.anyFrom(text));
  }

  /** The value at the parser's current token. Throws what the parser does. */
  public static @Nullable Object readAny(JsonParser parser) {
    return COMPACT.anyFrom(parser);
  }

  /** For a text with several values in a row. The parser throws {@link JacksonException}. */
  public static JsonParser parser(String text) {
    return COMPACT.createParser(text);
  }

  /** Jackson's exceptions are unchecked, but every caller has to handle bad input. */
  private static <T> T checked(Supplier<T> reading) throws IOException {
    try {
      return reading.get();
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
