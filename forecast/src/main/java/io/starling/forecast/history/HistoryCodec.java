package io.starling.forecast.history;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A history as bytes, for a disk or another node: all of it, or what has changed since some moment.
 * Seconds are left out: they are over before anybody could use them.
 *
 * <pre>
 * format, columns                     a byte each
 * for each resolution:                minutes, then hours
 *   first cell, count                 8 and 2 bytes
 *   for each column                   a byte: whether there is anything in it; then 2 bytes a cell
 * </pre>
 */
public final class HistoryCodec {
  /** More bytes than any history has. */
  public static final int BYTES_MAX = 128 << 10;

  private static final byte FORMAT = 1;
  private static final List<Resolution> TOLD = List.of(Resolution.MINUTE, Resolution.HOUR);

  private HistoryCodec() {}

  /** What a history holds of the cells that were not over at a moment; 0: all of it. */
  public static byte[] encode(LoadHistory<?> history, long sinceMillis) {
    ByteBuffer out = ByteBuffer.allocate(bytesMax(history, sinceMillis));
    out.put(FORMAT).put((byte) history.columnCount());
    for (Resolution resolution : TOLD) {
      Ring ring = history.ring(resolution);
      int count = ring.countSince(resolution.cellAt(sinceMillis));
      long first = ring.last() - count + 1;
      out.putLong(first).putShort((short) count);
      for (int column = 0; column < history.columnCount(); column++) {
        write(ring, column, first, count, out);
      }
    }
    byte[] bytes = new byte[out.position()];
    out.flip().get(bytes);
    return bytes;
  }

  private static int bytesMax(LoadHistory<?> history, long sinceMillis) {
    int bytes = 2 * Byte.BYTES;
    for (Resolution resolution : TOLD) {
      int count = history.ring(resolution).countSince(resolution.cellAt(sinceMillis));
      bytes += Long.BYTES + Short.BYTES;
      bytes += history.columnCount() * (Byte.BYTES + count * Short.BYTES);
    }
    return bytes;
  }

  private static void write(Ring ring, int column, long first, int count, ByteBuffer out) {
    int start = out.position();
    boolean any = false;
    out.put((byte) 1);
    for (long cell = first; cell < first + count; cell++) {
      short amount = ring.packed(column, cell);
      any |= amount != 0;
      out.putShort(amount);
    }
    if (!any) {
      out.position(start).put((byte) 0);
    }
  }

  /**
   * Merges into a history what {@link #encode} wrote, here or elsewhere: of each cell that is kept
   * which was observed for longer.
   *
   * @param nowMillis what is told of later cells is of a clock that is ahead, and left out
   * @return when the earliest cell begins that it has told more of; the latest moment if none
   * @throws IllegalArgumentException if these bytes are something else; a part may be merged
   */
  public static long merge(LoadHistory<?> into, byte[] told, long nowMillis) {
    ByteBuffer in = ByteBuffer.wrap(told);
    long earliest = Long.MAX_VALUE;
    try {
      if (in.get() != FORMAT || in.get() != into.columnCount()) {
        throw new IllegalArgumentException("unsupported load history format");
      }
      for (Resolution resolution : TOLD) {
        long first = merge(into.ring(resolution), resolution, in, nowMillis);
        earliest = Math.min(earliest, first);
      }
    } catch (BufferUnderflowException tooShort) {
      throw new IllegalArgumentException("truncated load history", tooShort);
    }
    if (in.hasRemaining()) {
      throw new IllegalArgumentException("trailing bytes after the load history");
    }
    return earliest;
  }

  private static long merge(Ring ring, Resolution resolution, ByteBuffer in, long nowMillis) {
    long first = in.getLong();
    int count = in.getShort();
    if (count < 0 || count > resolution.cells()) {
      throw new IllegalArgumentException(
          "invalid cell count " + count + " for resolution " + resolution);
    }
    short[][] cells = new short[count][ring.columnCount()];
    for (int column = 0; column < ring.columnCount(); column++) {
      if (in.get() != 0) {
        for (short[] cell : cells) {
          cell[column] = finite(in.getShort());
        }
      }
    }
    long earliest = Long.MAX_VALUE;
    for (int i = 0; i < count && first + i <= resolution.cellAt(nowMillis); i++) {
      if (ring.merge(first + i, cells[i])) {
        earliest = Math.min(earliest, resolution.startMillis(first + i));
      }
    }
    return earliest;
  }

  private static short finite(short packed) {
    if (!Double.isFinite(PackedAmount.unpack(packed))) {
      throw new IllegalArgumentException("load history value is not finite");
    }
    return packed;
  }
}
