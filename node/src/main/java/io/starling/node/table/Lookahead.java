package io.starling.node.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows that can be inspected before they are consumed, as far as about 128 MiB of heap reach. */
final class Lookahead {
  private static final long BYTES_MAX = 128 << 20;
  private static final int ROW_BYTES = 104;
  private static final int CELL_BYTES = 48;

  private final RowSource source;
  private final List<Row> rows = new ArrayList<>();
  private int head;
  private long bytes;

  Lookahead(RowSource source) {
    this.source = source;
  }

  /** The row so many after the next; null beyond the end or the bound. */
  @Nullable Row peek(int ahead) throws IOException {
    while (head + ahead >= rows.size()) {
      Row row = bytes < BYTES_MAX ? source.next() : null;
      if (row == null) {
        return null;
      }
      rows.add(row);
      bytes += size(row);
    }
    return rows.get(head + ahead);
  }

  /** Up to so many of the next rows. */
  List<Row> first(int count) throws IOException {
    int end = peek(count - 1) == null ? rows.size() : head + count;
    return List.copyOf(rows.subList(head, end));
  }

  @Nullable Row next() throws IOException {
    if (head == rows.size()) {
      return source.next();
    }
    Row row = rows.get(head++);
    bytes -= size(row);
    if (head > rows.size() / 2) {
      rows.subList(0, head).clear();
      head = 0;
    }
    return row;
  }

  private static long size(Row row) {
    return ROW_BYTES
        + row.cells().stream().mapToLong(cell -> (long) CELL_BYTES + cell.length()).sum();
  }
}
