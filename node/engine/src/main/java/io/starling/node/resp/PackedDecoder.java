package io.starling.node.resp;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Finds the arguments of small, complete and regular requests in a copy of a connection's input.
 * All others are left to {@link RequestDecoder}. One instance serves the connections of a loop in
 * turn.
 */
public final class PackedDecoder {
  public static final int NONE = -1;
  public static final int ARGUMENTS_MAX = 32;
  public static final int REQUEST_BYTES_MAX = 8 << 10;
  public static final int WINDOW_BYTES = 2 * REQUEST_BYTES_MAX;

  private static final int DIGITS_MAX = 4;
  private static final int CRLF_LENGTH = 2;

  private final byte[] window = new byte[WINDOW_BYTES];
  private @Nullable ByteBuf source;

  /** The index in the source at which the window begins. */
  private int origin;

  private int limit;
  private int position;
  private int argumentCount;

  /** Whether limits allow all that this accepts. */
  public static boolean fits(RequestLimits limits) {
    return limits.argumentCountMax() >= ARGUMENTS_MAX
        && limits.argumentLengthMax() >= REQUEST_BYTES_MAX
        && limits.requestBytesMax()
            >= REQUEST_BYTES_MAX + ARGUMENTS_MAX * RequestLimits.ARGUMENT_OVERHEAD_BYTES;
  }

  /**
   * Returns where in the {@link #window} the unread bytes of a buffer begin. Until {@link #forget},
   * the buffer may only be read.
   */
  @SuppressWarnings("ReferenceEquality") // Buffers are equal by their content.
  public int load(ByteBuf in) {
    int start = in.readerIndex() - origin;
    if (in != source || (limit - start < REQUEST_BYTES_MAX && origin + limit < in.writerIndex())) {
      source = in;
      origin = in.readerIndex();
      limit = Math.min(in.readableBytes(), WINDOW_BYTES);
      in.getBytes(origin, window, 0, limit);
      return 0;
    }
    return start;
  }

  public void forget() {
    source = null;
  }

  public byte[] window() {
    return window;
  }

  /**
   * Reads the request at an offset of the window.
   *
   * @param bounds from index {@code first} on, gets the offset in the window and the length of each
   *     argument
   * @return the end of the request, or {@link #NONE}
   */
  public int parse(int start, char[] bounds, int first) {
    position = start;
    int count = number('*');
    if (count < 1 || count > ARGUMENTS_MAX) {
      return NONE;
    }
    int end = Math.min(limit, start + REQUEST_BYTES_MAX);
    for (int i = 0; i < count; i++) {
      int length = number('$');
      if (length < 0 || position + length + CRLF_LENGTH > end) {
        return NONE;
      }
      bounds[first + 2 * i] = (char) position;
      bounds[first + 2 * i + 1] = (char) length;
      position += length + CRLF_LENGTH;
    }
    argumentCount = count;
    return position;
  }

  /** Of the request that was parsed last. */
  public int argumentCount() {
    return argumentCount;
  }

  /** Reads a line of a mark and a number without leading zeros. */
  private int number(char mark) {
    byte[] bytes = window;
    int first = position + 1;
    if (first >= limit || bytes[position] != mark) {
      return NONE;
    }
    int number = 0;
    int at = first;
    for (int end = Math.min(limit, first + DIGITS_MAX);
        at < end && bytes[at] >= '0' && bytes[at] <= '9';
        at++) {
      number = 10 * number + bytes[at] - '0';
    }
    if (at == first
        || at + CRLF_LENGTH > limit
        || bytes[at] != '\r'
        || (bytes[first] == '0' && at > first + 1)) {
      return NONE;
    }
    position = at + CRLF_LENGTH;
    return number;
  }
}
