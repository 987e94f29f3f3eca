package io.starling.node.lua.library;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.ScriptError;
import io.starling.node.lua.vm.Strings;
import io.starling.node.lua.vm.Table;
import java.io.Reader;
import java.util.Map;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonFactoryBuilder;
import tools.jackson.core.json.JsonReadFeature;

/**
 * One call of cjson.decode. Strings may hold any bytes, so those above 127 pass through Jackson as
 * lone surrogates, which no valid escape produces.
 */
final class JsonDecoder {
  private static final int RAW_BYTES = 0xDC00;

  /** Jackson collects a long token in pieces, and then joins them. */
  private static final int BUFFERED_BYTES_PER_CHAR = 4;

  private static final JsonFactory STRICT = builder().build();
  private static final JsonFactory LENIENT =
      builder()
          .enable(
              JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS,
              JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS,
              JsonReadFeature.ALLOW_LEADING_PLUS_SIGN_FOR_NUMBERS)
          .build();

  private final Machine machine;
  private final Map<JsonOption, Integer> options;

  /** Read since the latest value began. */
  private long bufferedChars;

  JsonDecoder(Machine machine, Map<JsonOption, Integer> options) {
    this.machine = machine;
    this.options = options;
  }

  private static JsonFactoryBuilder builder() {
    return JsonFactory.builder()
        .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
        .enable(
            JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS,
            JsonReadFeature.ALLOW_TRAILING_DECIMAL_POINT_FOR_NUMBERS)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(Integer.MAX_VALUE)
                .maxNameLength(Integer.MAX_VALUE)
                .maxStringLength(Integer.MAX_VALUE)
                .maxNumberLength(Integer.MAX_VALUE)
                .build());
  }

  LuaValue decode(LuaString json) {
    machine.budget().step(40);
    JsonFactory factory =
        JsonOption.DECODE_INVALID_NUMBERS.in(options) == JsonOption.ON ? LENIENT : STRICT;
    try (JsonParser parser =
        factory.createParser(ObjectReadContext.empty(), new Characters(json))) {
      return readDocument(parser, json.length());
    }
  }

  /** Pays for the text as it is read. */
  private final class Characters extends Reader {
    private final LuaString json;
    private int at;

    Characters(LuaString json) {
      this.json = json;
    }

    @Override
    public int read(char[] into, int offset, int length) {
      int count = Math.min(length, json.length() - at);
      machine.budget().step(count / 3);
      bufferedChars += count;
      machine.budget().cover(BUFFERED_BYTES_PER_CHAR * bufferedChars);
      byte[] bytes = json.m_bytes;
      int from = json.m_offset + at;
      for (int i = 0; i < count; i++) {
        int c = bytes[from + i] & 0xff;
        into[offset + i] = (char) (c < 0x80 ? c : RAW_BYTES + c);
      }
      at += count;
      return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public void close() {}
  }

  private LuaValue readDocument(JsonParser parser, int length) {
    try {
      if (parser.nextToken() == null) {
        throw machine.error("Expected value but found T_END at character " + (length + 1));
      }
      LuaValue value = read(parser, 1);
      if (parser.nextToken() != null) {
        throw error("Expected the end but found a value", parser);
      }
      return value;
    } catch (JacksonException malformed) {
      machine.budget().step(1000 + 10L * machine.budget().levels());
      throw error("Expected value but found invalid token", parser);
    }
  }

  private LuaValue read(JsonParser parser, int depth) {
    machine.budget().step(3);
    bufferedChars = 0;
    if (parser.currentToken().isScalarValue()) {
      return scalar(parser);
    }
    if (depth > JsonOption.DECODE_MAX_DEPTH.in(options)) {
      throw error("Found too many nested data structures (" + depth + ")", parser);
    }
    machine.budget().descend(1);
    Table table = machine.table(0);
    for (int index = 1; !parser.nextToken().isStructEnd(); index++) {
      LuaValue key = LuaValue.valueOf(index);
      if (parser.currentToken() == JsonToken.PROPERTY_NAME) {
        key = string(parser);
        parser.nextToken();
      }
      table.rawset(key, read(parser, depth + 1));
    }
    machine.budget().ascend(1);
    return table;
  }

  private LuaValue scalar(JsonParser parser) {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> string(parser);
      case VALUE_TRUE -> LuaValue.TRUE;
      case VALUE_FALSE -> LuaValue.FALSE;
      case VALUE_NULL -> JsonLibrary.NULL;
      default -> machine.numbers().parse(Strings.of(parser.getString()));
    };
  }

  private LuaString string(JsonParser parser) {
    char[] chars = parser.getStringCharacters();
    int from = parser.getStringOffset();
    int length = parser.getStringLength();
    Output out = new Output(machine.budget(), length);
    int ascii = out.appendAscii(chars, from, length);
    String text = ascii == length ? "" : new String(chars, from + ascii, length - ascii);
    int at = 0;
    while (at < text.length()) {
      machine.budget().visit(at);
      int c = text.codePointAt(at);
      at += Character.charCount(c);
      if (c < 0x80 || (c >= RAW_BYTES + 0x80 && c <= RAW_BYTES + 0xff)) {
        out.write(c);
      } else if (Character.getType(c) == Character.SURROGATE) {
        throw error("Expected value but found invalid unicode escape code", parser);
      } else {
        byte[] encoded = Character.toString(c).getBytes(UTF_8);
        out.write(encoded, 0, encoded.length);
      }
    }
    return out.finish();
  }

  private ScriptError error(String problem, JsonParser parser) {
    return machine.error(
        problem + " at character " + (parser.currentTokenLocation().getCharOffset() + 1));
  }
}
