package io.starling.node.transaction.evaluation;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;

/** A number for each page of a file; 0 until it is set. It takes eight bytes for a page. */
final class PageIndex {
  private static final int CHUNK_SHIFT = 9;
  private static final int CHUNK_MASK = (1 << CHUNK_SHIFT) - 1;
  private static final long[] NONE = {};

  private final LongConsumer grown;
  private long[][] chunks = {};

  /**
   * @param grown is told the bytes before they are allocated
   */
  PageIndex(LongConsumer grown) {
    this.grown = grown;
  }

  long get(int page) {
    long[] chunk = page >> CHUNK_SHIFT < chunks.length ? chunks[page >> CHUNK_SHIFT] : NONE;
    return (page & CHUNK_MASK) < chunk.length ? chunk[page & CHUNK_MASK] : 0;
  }

  void set(int page, long value) {
    int at = page >> CHUNK_SHIFT;
    if (at >= chunks.length) {
      int old = chunks.length;
      int length = Math.max(at + 1, 2 * old);
      grown.accept((long) Long.BYTES * (length - old));
      chunks = Arrays.copyOf(chunks, length);
      Arrays.fill(chunks, old, length, NONE);
    }
    int within = page & CHUNK_MASK;
    if (within >= chunks[at].length) {
      int length = at > 0 ? CHUNK_MASK + 1 : 2 * Integer.highestOneBit(within | 1);
      grown.accept((long) Long.BYTES * (length - chunks[at].length));
      chunks[at] = Arrays.copyOf(chunks[at], length);
    }
    chunks[at][within] = value;
  }

  /** Shows the pages whose number has one of these bits, in ascending order. */
  void forEach(long bits, IntConsumer visitor) {
    for (int at = 0; at < chunks.length; at++) {
      for (int within = 0; within < chunks[at].length; within++) {
        if ((chunks[at][within] & bits) != 0) {
          visitor.accept(at << CHUNK_SHIFT | within);
        }
      }
    }
  }
}
