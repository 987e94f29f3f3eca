package io.starling.node.lua.library;

import io.starling.node.lua.vm.Table;
import org.luaj.vm2.LuaInteger;
import org.luaj.vm2.LuaValue;

/** The keys of a table, by which the codecs choose between an array and a map. */
final class TableShape {
  private int count;
  private int greatestIndex;
  private boolean indexesOnly = true;

  private TableShape() {}

  static TableShape of(Table table) {
    TableShape shape = new TableShape();
    table.forEach((key, value) -> shape.add(key));
    return shape;
  }

  int count() {
    return count;
  }

  /** The greatest key if all are positive integers, otherwise -1. */
  int arrayLength() {
    return indexesOnly ? greatestIndex : -1;
  }

  private void add(LuaValue key) {
    count++;
    if (key instanceof LuaInteger index && index.v > 0) {
      greatestIndex = Math.max(greatestIndex, index.v);
    } else {
      indexesOnly = false;
    }
  }
}
