package io.starling.node.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.jr.ob.JSON;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads records, collections and maps as JSON. The names of a record's components are
 * its keys, so renaming one changes a format. Reading skips unknown keys, which a later release may
 * add, and throws {@link IOException} for text that is malformed or of another shape.
 */
public final class Json {
  private static final JSON COMPACT = JSON.std.without(JSON.Feature.USE_FIELDS);
  private static final JSON PRETTY = COMPACT.with(JSON.Feature.PRETTY_PRINT_OUTPUT);
  private static final JSON UNIQUE_KEYS = COMPACT.with(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS);

  private Json() {}

  /** On one line. */
  public static String write(Object value) {
    return write(COMPACT, value);
  }

  /** Indented, without a final line break. */
  public static String pretty(Object value) {
    return write(PRETTY, value);
  }

  /** The same for a large value, without holding its text in memory. Leaves the writer open. */
  public static void pretty(Object value, Writer out) throws IOException {
    try (JsonGenerator generator = COMPACT.getStreamingFactory().createGenerator(out)) {
      generator.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
      COMPACT.write(value, generator.useDefaultPrettyPrinter());
    }
  }

  private static String write(JSON format, Object value) {
    try {
      return format.asString(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static <T> T read(Class<T> type, String text) throws IOException {
    return COMPACT.beanFrom(type, text);
  }

  public static <T> T read(Class<T> type, byte[] text) throws IOException {
    return COMPACT.beanFrom(type, text);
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
    return COMPACT.listOfFrom(elementType, text);
  }

  /** Of a repeated key, the last value counts. */
  public static Map<String, Object> readMap(String text) throws IOException {
    return COMPACT.mapFrom(text);
  }

  /** Refuses a repeated key. */
  public static Map<String, Object> readMapWithUniqueKeys(String text) throws IOException {
    return UNIQUE_KEYS.mapFrom(text);
  }

  /** A map, list, string, number, boolean or null. */
  public static @Nullable Object readAny(String text) throws IOException {
    return COMPACT.anyFrom(text);
  }

  public static @Nullable Object readAny(byte[] text) throws IOException {
    return COMPACT.anyFrom(text);
  }

  /** The value at the parser's current token. */
  public static @Nullable Object readAny(JsonParser parser) throws IOException {
    return COMPACT.anyFrom(parser);
  }

  /** For a text with several values in a row. */
  public static JsonParser parser(String text) throws IOException {
    return COMPACT.createParser(text);
  }
}
