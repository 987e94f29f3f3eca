package io.starling.node.lua.library;

import io.starling.node.lua.vm.Builtin;
import io.starling.node.lua.vm.Machine;
import io.starling.node.lua.vm.Output;
import io.starling.node.lua.vm.Parameters;
import io.starling.node.lua.vm.Table;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/** The functions find, match, gmatch and gsub. */
final class StringSearch {

  private final Machine machine;

  StringSearch(Machine machine) {
    this.machine = machine;
  }

  Varargs find(Parameters in) {
    LuaString subject = in.string(1);
    LuaString pattern = in.string(2);
    if (in.get(4).toboolean() || isPlain(pattern)) {
      return findPlain(subject, pattern, start(in));
    }
    try (PatternMatcher matcher = new PatternMatcher(machine, subject, pattern, true)) {
      return matcher.find(start(in))
          ? LuaValue.varargsOf(
              LuaValue.valueOf(matcher.start() + 1),
              LuaValue.valueOf(matcher.end()),
              matcher.captures(0))
          : LuaValue.NIL;
    }
  }

  Varargs match(Parameters in) {
    try (PatternMatcher matcher = new PatternMatcher(machine, in.string(1), in.string(2), true)) {
      return matcher.find(start(in)) ? matcher.captures(1) : LuaValue.NIL;
    }
  }

  Varargs matches(Parameters in) {
    LuaString subject = in.string(1);
    LuaString pattern = in.string(2);

    // The iterator may live long, so it keeps no parsed pattern.
    int[] resume = {0};
    return new Builtin(
        machine,
        _ -> {
          try (PatternMatcher matcher = new PatternMatcher(machine, subject, pattern, false)) {
            boolean found = matcher.find(resume[0]);
            resume[0] = matcher.resume();
            return found ? matcher.captures(1) : LuaValue.NONE;
          }
        },
        LuaValue.varargsOf(subject, pattern));
  }

  Varargs replace(Parameters in) {
    LuaString subject = in.string(1);
    try (PatternMatcher matcher = new PatternMatcher(machine, subject, in.string(2), true)) {
      return replace(subject, matcher, in);
    }
  }

  private Varargs replace(LuaString subject, PatternMatcher matcher, Parameters in) {
    LuaValue replacement = in.get(3);
    int countMax = in.integer(4, Integer.MAX_VALUE);
    in.check(
        replacement.isstring() || replacement.isfunction() || replacement instanceof Table,
        3,
        "string/function/table expected");
    Output out = new Output(machine.budget());
    int copied = 0;
    int count = 0;
    for (; count < countMax && matcher.findNext(); count++) {
      out.append(subject, copied, matcher.start());
      if (replacement.isstring()) {
        expand(machine.toText(replacement), matcher, out);
      } else {
        out.append(lookUp(replacement, matcher));
      }
      copied = matcher.end();
      out.unpinOthers();
    }
    out.append(subject, copied, subject.length());
    return LuaValue.varargsOf(out.finish(), LuaValue.valueOf(count));
  }

  private void expand(LuaString template, PatternMatcher matcher, Output out) {
    machine.budget().step(1);
    int at = 0;
    while (at < template.length()) {
      machine.budget().step(at & 1);
      int c = template.luaByte(at++);
      boolean escaped = c == '%';
      if (escaped) {
        c = at < template.length() ? template.luaByte(at++) : 0;
      }
      if (escaped && Character.isDigit(c)) {
        out.append(c == '0' ? matcher.whole() : machine.toText(matcher.capture(c - '1')));
      } else {
        out.write(c);
      }
    }
  }

  private LuaString lookUp(LuaValue source, PatternMatcher matcher) {
    LuaValue value =
        source instanceof Table
            ? source.get(matcher.capture(0))
            : machine.operators().call(source, matcher.captures(1)).arg1();
    if (!value.toboolean()) {
      return matcher.whole();
    }
    if (!value.isstring()) {
      throw machine.error("invalid replacement value (a " + value.typename() + ")");
    }
    return machine.toText(value);
  }

  private static int start(Parameters in) {
    LuaString subject = in.string(1);
    return Math.clamp(StringLibrary.position(in.integer(3, 1), subject) - 1L, 0, subject.length());
  }

  private boolean isPlain(LuaString pattern) {
    for (int i = 0; i < pattern.length() && pattern.luaByte(i) != 0; i++) {
      machine.budget().step(1);
      if ("^$*+?.([%-".indexOf(pattern.luaByte(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  private Varargs findPlain(LuaString subject, LuaString wanted, int from) {
    for (int at = from; at + wanted.length() <= subject.length(); at++) {
      int equal = 0;
      while (equal < wanted.length() && subject.luaByte(at + equal) == wanted.luaByte(equal)) {
        equal++;
      }
      machine.budget().step(equal / 4 + (at & 1));
      if (equal == wanted.length()) {
        return LuaValue.varargsOf(LuaValue.valueOf(at + 1), LuaValue.valueOf(at + equal));
      }
    }
    return LuaValue.NIL;
  }
}
