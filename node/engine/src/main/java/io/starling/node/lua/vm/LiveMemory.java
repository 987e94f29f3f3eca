package io.starling.node.lua.vm;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.UpValue;
import org.luaj.vm2.Varargs;

/**
 * One measurement of the memory that some roots keep alive, in the sizes that {@link Budget} was
 * paid. Its work is paid for too.
 *
 * <p>Remembering every string would take as much memory as the strings do. So a short one counts
 * once for each reference, unless it was met lately.
 */
final class LiveMemory {
  private static final int SHORT_STRING_BYTES = 256;
  private static final int RECENT_STRINGS = 4096;

  private final Budget budget;
  private final int mark;
  private final Deque<LuaValue> unvisited = new ArrayDeque<>();

  /** Functions, chunks and arrays, which are equal only to themselves. */
  private final Set<Object> counted = new LinkedHashSet<>();

  private final LuaString[] recent = new LuaString[RECENT_STRINGS];
  private long bytes;

  /**
   * @param mark differs from that of all earlier measurements of this machine
   */
  LiveMemory(Budget budget, int mark) {
    this.budget = budget;
    this.mark = mark;
  }

  void addBytes(long count) {
    bytes += count;
  }

  void add(LuaValue[] values) {
    for (LuaValue value : values) {
      add(value);
    }
  }

  void add(Varargs values) {
    int count = values.narg();
    bytes += (long) Table.ELEMENT_BYTES * count;
    for (int i = 1; i <= count; i++) {
      add(values.arg(i));
    }
  }

  /** A register that was never written is null. */
  void add(@Nullable LuaValue value) {
    budget.step(1);
    if (value instanceof LuaString string) {
      addString(string);
    } else if (value instanceof Table table && table.mark(mark)) {
      unvisited.push(table);
    } else if (value instanceof LuaFunction function && counted.add(function)) {
      unvisited.push(function);
    }
  }

  /** A substring keeps the whole array alive. */
  @SuppressWarnings("ReferenceEquality") // Equal strings may each take memory.
  private void addString(LuaString string) {
    int slot = string.hashCode() & (RECENT_STRINGS - 1);
    if (recent[slot] != string) {
      recent[slot] = string;
      int length = string.m_bytes.length;
      bytes +=
          Strings.OVERHEAD_BYTES
              + (length <= SHORT_STRING_BYTES || counted.add(string.m_bytes) ? length : 0);
    }
  }

  /** Follows all references from the roots. */
  long total() {
    while (!unvisited.isEmpty()) {
      budget.step(2);
      LuaValue next = unvisited.pop();
      if (next instanceof Table table) {
        table.addContentTo(this);
      } else if (next instanceof Builtin builtin) {
        builtin.addContentTo(this);
      } else if (next instanceof LuaClosure closure) {
        addContent(closure);
      }
    }
    return bytes;
  }

  private void addContent(LuaClosure closure) {
    Code code = (Code) closure.p;
    bytes += code.closureBytes() + (counted.add(code.top) ? code.top.chunkBytes : 0);
    for (UpValue upvalue : closure.upValues) {
      add(upvalue.getValue());
    }
  }
}
