package io.starling.node.lua.library;

import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Strings;
import java.util.List;
import java.util.Map;
import org.luaj.vm2.LuaValue;

/** A setting of cjson. Its value is a number, or the index of one of {@link #WORDS}. */
enum JsonOption {
  ENCODE_MAX_DEPTH(1000, 1, Integer.MAX_VALUE),
  DECODE_MAX_DEPTH(1000, 1, Integer.MAX_VALUE),
  ENCODE_NUMBER_PRECISION(14, 1, 14),
  ENCODE_KEEP_BUFFER(1, 0, 1),
  ENCODE_INVALID_NUMBERS(0, 0, 2),
  DECODE_INVALID_NUMBERS(1, 0, 1),
  SPARSE_CONVERT(0, 0, 1),
  SPARSE_RATIO(2, 0, Integer.MAX_VALUE),
  SPARSE_SAFE(10, 0, Integer.MAX_VALUE);

  static final int OFF = 0;
  static final int ON = 1;
  private static final List<String> WORDS = List.of("off", "on", "null");

  private final int initial;
  private final int least;
  private final int greatest;

  JsonOption(int initial, int least, int greatest) {
    this.initial = initial;
    this.least = least;
    this.greatest = greatest;
  }

  int in(Map<JsonOption, Integer> changed) {
    Integer value = changed.get(this);
    return value == null ? initial : value;
  }

  int parse(Parameters in, int index) {
    if (isNumber()) {
      int value = in.integer(index);
      in.check(
          value >= least && value <= greatest,
          1,
          "expected integer between " + least + " and " + greatest);
      return value;
    }
    if (in.get(index).isboolean()) {
      return in.get(index).toboolean() ? ON : OFF;
    }
    String word = Strings.excerpt(in.string(index));
    int value = WORDS.indexOf(word);
    in.check(value >= least && value <= greatest, index, "invalid option '" + word + "'");
    return value;
  }

  LuaValue show(int value) {
    if (isNumber()) {
      return LuaValue.valueOf(value);
    }
    return value > ON ? Strings.of(WORDS.get(value)) : LuaValue.valueOf(value == ON);
  }

  private boolean isNumber() {
    return greatest >= WORDS.size();
  }
}
