package io.starling.node.lua;

import io.starling.node.lua.vm.Strings;
import org.luaj.vm2.LuaString;

/** The fields by which a table stands for a reply that is not an array. */
final class ReplyFields {
  static final LuaString ERR = Strings.of("err");
  static final LuaString OK = Strings.of("ok");
  static final LuaString DOUBLE = Strings.of("double");
  static final LuaString BIG_NUMBER = Strings.of("big_number");
  static final LuaString VERBATIM_STRING = Strings.of("verbatim_string");
  static final LuaString FORMAT = Strings.of("format");
  static final LuaString STRING = Strings.of("string");
  static final LuaString MAP = Strings.of("map");
  static final LuaString SET = Strings.of("set");

  private ReplyFields() {}
}
