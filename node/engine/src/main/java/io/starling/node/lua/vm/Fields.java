package io.starling.node.lua.vm;

import java.nio.ByteBuffer;
import org.luaj.vm2.LuaNumber;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * The hash part of a table, in the order of insertion. A removed key keeps its position until an
 * insertion needs the room, so a traversal may remove keys. Collisions are paid for.
 */
final class Fields {
  /** Four array elements, and a boxed key and value. */
  private static final int ENTRY_BYTES = 56;

  private static final int OVERHEAD_BYTES = 96;

  /** LuaJ hashes only some bytes of a longer string. */
  private static final int FULLY_HASHED_BYTES = 31;

  private final Budget budget;
  private LuaValue[] keys = LuaValue.NOVALS;
  private LuaValue[] values = LuaValue.NOVALS;

  /** The first position of each bucket, and the next one of each position, plus one. */
  private int[] heads = {};

  private int[] links = {};
  private int end;

  Fields(Budget budget) {
    this.budget = budget;
    budget.allocate(OVERHEAD_BYTES);
    rebuild();
  }

  LuaValue get(LuaValue key) {
    int position = find(key);
    return position < 0 ? LuaValue.NIL : values[position];
  }

  void put(LuaValue key, LuaValue value) {
    int position = find(key);
    if (position >= 0) {
      values[position] = value;
    } else if (!value.isnil()) {
      if (end == keys.length) {
        rebuild();
      }
      add(key, value);
    }
  }

  /** The position of a key, or -1. */
  int find(LuaValue key) {
    for (int at = heads[bucket(key)] - 1; at >= 0; at = links[at] - 1) {
      if (keys[at].raweq(key)) {
        return at;
      }
      budget.step(key instanceof LuaString string ? 1 + string.m_length / 16 : 1);
    }
    return -1;
  }

  /** The first key and value at or after a position, or nil. */
  Varargs from(int position) {
    for (int at = position; at < end; at++) {
      if (!values[at].isnil()) {
        return LuaValue.varargsOf(keys[at], values[at]);
      }
      budget.step(1);
    }
    return LuaValue.NIL;
  }

  void addContentTo(LiveMemory live) {
    live.addBytes(OVERHEAD_BYTES + (long) ENTRY_BYTES * keys.length);
    live.add(keys);
    live.add(values);
  }

  private void add(LuaValue key, LuaValue value) {
    int bucket = bucket(key);
    keys[end] = key;
    values[end] = value;
    links[end] = heads[bucket];
    heads[bucket] = ++end;
  }

  private void rebuild() {
    int live = 0;
    for (LuaValue value : values) {
      live += value.isnil() ? 0 : 1;
    }
    int capacity = Math.max(4, live > end / 2 ? end * 2 : end);
    budget.allocate((long) (capacity - end) * ENTRY_BYTES);

    LuaValue[] oldKeys = keys;
    LuaValue[] oldValues = values;
    keys = new LuaValue[capacity];
    values = new LuaValue[capacity];
    heads = new int[capacity];
    links = new int[capacity];
    end = 0;
    for (int i = 0; i < oldKeys.length; i++) {
      budget.step(3);
      if (!oldValues[i].isnil()) {
        add(oldKeys[i], oldValues[i]);
      }
    }
  }

  private int bucket(LuaValue key) {
    return (hash(key) * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(heads.length - 1);
  }

  /** Uses no identity hash, which would make the cost differ between runs. */
  private int hash(LuaValue key) {
    if (key instanceof LuaString string) {
      if (string.m_length <= FULLY_HASHED_BYTES) {
        return string.hashCode();
      }
      budget.scan(2L * string.m_length);
      return ByteBuffer.wrap(string.m_bytes, string.m_offset, string.m_length).hashCode();
    }
    if (key instanceof Table table) {
      return table.serial();
    }
    return key instanceof LuaNumber ? Double.hashCode(key.todouble()) : key.type();
  }
}
