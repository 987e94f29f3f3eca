package io.starling.node.command.hyperloglog;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Runs of equal registers: {@code 00nnnnnn} and {@code 01nnnnnn nnnnnnnn} for n + 1 zeros, and
 * {@code 1rrrrrnn} for n + 1 registers of rank r + 1. An instance reads them one by one.
 */
final class SparseEncoding {
  static final int RANK_MAX = 32;
  static final byte[] EMPTY = {0x7f, (byte) 0xff};

  private static final int LONG_ZEROS = 0x40;
  private static final int RANKED = 0x80;
  private static final int RANKED_RUN_MAX = 4;

  private final byte[] bytes;
  private int position;
  private int first;
  private int end;
  private int rank;

  private SparseEncoding(byte[] bytes) {
    this.bytes = bytes;
  }

  static void mergeInto(Registers registers, byte[] bytes) {
    SparseEncoding run = new SparseEncoding(bytes);
    while (run.end < Registers.COUNT || run.position < bytes.length) {
      run.next();
      for (int index = run.first; run.rank > 0 && index < run.end; index++) {
        registers.raise(index, run.rank);
      }
    }
  }

  /** The runs with one register raised; null if it was as high. */
  static byte @Nullable [] raise(byte[] bytes, int index, int rank) {
    SparseEncoding run = new SparseEncoding(bytes);
    int start = 0;
    while (run.end <= index) {
      start = run.position;
      run.next();
    }
    if (run.rank >= rank) {
      return null;
    }
    ByteBuffer out = ByteBuffer.allocate(bytes.length + 2 * Short.BYTES).put(bytes, 0, start);
    put(out, run.rank, index - run.first);
    put(out, rank, 1);
    put(out, run.rank, run.end - index - 1);
    out.put(bytes, run.position, bytes.length - run.position);
    return Arrays.copyOf(out.array(), out.position());
  }

  /** Null if a rank is too high for this encoding. */
  static byte @Nullable [] encode(Registers registers) {
    ByteBuffer out = ByteBuffer.allocate(Registers.COUNT);
    int end = 0;
    while (end < Registers.COUNT) {
      int first = end;
      int rank = registers.get(first);
      if (rank > RANK_MAX) {
        return null;
      }
      int endMax = rank == 0 ? Registers.COUNT : Math.min(Registers.COUNT, first + RANKED_RUN_MAX);
      while (end < endMax && registers.get(end) == rank) {
        end++;
      }
      put(out, rank, end - first);
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void put(ByteBuffer out, int rank, int count) {
    if (count > LONG_ZEROS) {
      out.putShort((short) (LONG_ZEROS << Byte.SIZE | (count - 1)));
    } else if (count > 0) {
      out.put((byte) (rank == 0 ? count - 1 : RANKED | (rank - 1) << 2 | (count - 1)));
    }
  }

  private void next() {
    int code = nextByte();
    first = end;
    if (code >= RANKED) {
      rank = 1 + (code - RANKED) / RANKED_RUN_MAX;
      end += 1 + code % RANKED_RUN_MAX;
    } else {
      rank = 0;
      end += 1 + (code < LONG_ZEROS ? code : (code - LONG_ZEROS) << Byte.SIZE | nextByte());
    }
    if (end > Registers.COUNT) {
      throw corrupt();
    }
  }

  private int nextByte() {
    if (position == bytes.length) {
      throw corrupt();
    }
    return bytes[position++] & 0xff;
  }

  private static RefusedException corrupt() {
    return new RefusedException(ErrorCode.INVALIDOBJ, "Corrupted HLL object detected");
  }
}
