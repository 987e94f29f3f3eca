package io.starling.node.lua.vm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;

/**
 * Lua 5.1 gives a function with variable arguments a local table {@code arg}. LuaJ does not, so a
 * source that would read it as a global gets declarations.
 */
final class ImplicitArg {
  private static final LuaString NAME = Strings.of("arg");
  private static final String DECLARATION = " local arg={n=select('#',...),...};";

  /**
   * What begins a long string or comment (group 1 has its level), a comment, a string or a
   * function, and what ends parameters.
   */
  private static final Pattern TOKEN =
      Pattern.compile("(?:--)?\\[(=*+)\\[|--[^\\n]*+|[\"')]|\\bfunction\\b|\\.\\.\\.");

  private ImplicitArg() {}

  static boolean isUsedBy(Prototype function) {
    for (int instruction : function.code) {
      int key = Lua.GETARG_C(instruction);
      if (Lua.GET_OPCODE(instruction) == Lua.OP_GETTABUP
          && Lua.ISK(key)
          && NAME.raweq(function.k[Lua.INDEXK(key)])
          && LuaValue.ENV.raweq(function.upvalues[Lua.GETARG_B(instruction)].name)) {
        return true;
      }
    }
    return Arrays.stream(function.p).anyMatch(ImplicitArg::isUsedBy);
  }

  /** The source must compile. Its lines keep their numbers. */
  static byte[] declareIn(byte[] source) {
    String text = new String(source, ISO_8859_1);
    StringBuilder declared = new StringBuilder();
    Matcher token = TOKEN.matcher(text);
    boolean inParameters = false;
    boolean variable = false;
    int at = 0;
    while (token.find(at)) {
      int end = endOf(token, text);
      declared.append(text, at, end);
      at = end;
      switch (token.group()) {
        case "function" -> inParameters = true;
        case "..." -> variable = inParameters;
        case ")" -> {
          declared.append(variable ? DECLARATION : "");
          inParameters = false;
          variable = false;
        }
        default -> {}
      }
    }
    return declared.append(text, at, text.length()).toString().getBytes(ISO_8859_1);
  }

  private static int endOf(Matcher token, String text) {
    if (token.group(1) != null) {
      String closing = "]" + token.group(1) + "]";
      int found = text.indexOf(closing, token.end());
      return found < 0 ? text.length() : found + closing.length();
    }
    char quote = text.charAt(token.start());
    if (quote != '"' && quote != '\'') {
      return token.end();
    }
    int at = token.end();
    while (at < text.length() && text.charAt(at) != quote) {
      at += text.charAt(at) == '\\' ? 2 : 1;
    }
    return Math.min(text.length(), at + 1);
  }
}
