package io.starling.node.rdb;

import io.starling.storage.entry.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/** Reads the numbers and strings of the RDB format from untrusted bytes. It never reads ahead. */
public final class RdbInput {
  static final int BYTES_PER_UNIT = 32;
  static final int LENGTH_32_BITS = 0x80;
  static final int LENGTH_64_BITS = 0x81;
  private static final int INTEGER_8_BITS = 0xC0;
  private static final int COMPRESSED = 0xC3;
  private static final int SKIP_BYTES = 8 << 10;
  private static final String TRUNCATED = "the data ends early";

  private final InputStream in;
  private final LongConsumer work;
  private final Origin origin;
  private long remaining;

  /**
   * Who wrote the bytes, and who hears of what cannot be taken from them.
   *
   * @param refusals if it returns, reading goes on, and an element that is too long reads as empty
   * @param losses hears of what is left out of a value that is still taken
   * @param takesLong whether an element of this length, above that of an entry, is read; it may
   *     throw
   * @param readsLong if not, a long element that is taken reads as empty
   */
  record Origin(
      boolean valkey,
      Consumer<RdbException> refusals,
      Consumer<String> losses,
      LongPredicate takesLong,
      boolean readsLong) {
    /** A payload, which the first refusal ends. */
    static Origin ofPayload(boolean valkey) {
      return new Origin(
          valkey,
          refusal -> {
            throw refusal;
          },
          loss -> {},
          length -> false,
          /* readsLong= */ true);
    }
  }

  /**
   * @param length how much may be read; {@link Long#MAX_VALUE} if that is unknown
   * @param work is told of work before it is done, in units of about 100 ns, and may throw to stop
   *     it
   */
  public RdbInput(InputStream in, long length, LongConsumer work) {
    this(in, length, work, Origin.ofPayload(/* valkey= */ false));
  }

  RdbInput(InputStream in, long length, LongConsumer work, Origin origin) {
    this.origin = origin;
    this.in = in;
    this.remaining = length;
    this.work = work;
  }

  /**
   * The rest of this input, which also reads elements that are longer than an entry.
   *
   * @param check is told of the length of each before memory is taken, and may throw to refuse it
   */
  public RdbInput withLongElements(LongConsumer check) {
    LongPredicate takesLong =
        length -> {
          check.accept(length);
          return true;
        };
    return new RdbInput(
        in,
        remaining,
        work,
        new Origin(
            origin.valkey(), origin.refusals(), origin.losses(), takesLong, /* readsLong= */ true));
  }

  boolean takesLong(long length) {
    return origin.takesLong().test(length);
  }

  public long remaining() {
    return remaining;
  }

  public void requireEnd() {
    RdbException.require(remaining == 0, "there are bytes after the end");
  }

  public int unsignedByte() {
    consume(1);
    try {
      int octet = in.read();
      RdbException.require(octet >= 0, TRUNCATED);
      return octet;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An unsigned number of up to eight bytes. */
  public long littleEndian(int width) {
    return Long.reverseBytes(bigEndian(width)) >>> (Long.SIZE - Byte.SIZE * width);
  }

  long bigEndian(int width) {
    long number = 0;
    for (int i = 0; i < width; i++) {
      number = (number << Byte.SIZE) | unsignedByte();
    }
    return number;
  }

  /** A signed little-endian number, as text. */
  byte[] integer(int width) {
    return decimal(Long.reverseBytes(bigEndian(width)) >> (Long.SIZE - Byte.SIZE * width));
  }

  byte[] decimal(long number) {
    work.accept(1);
    return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
  }

  /** Any 64 bits in the encoding of lengths. */
  public long number() {
    return numberFrom(unsignedByte());
  }

  /** A {@link #number} that is not negative. */
  public long count() {
    long count = number();
    RdbException.require(count >= 0, "a count is out of range");
    return count;
  }

  private long numberFrom(int first) {
    work.accept(1);
    if (first < LENGTH_32_BITS) {
      return first < 0x40 ? first : ((first & 0x3fL) << 8) | unsignedByte();
    }
    RdbException.require(first <= LENGTH_64_BITS, "unknown length encoding");
    return bigEndian(first == LENGTH_32_BITS ? Integer.BYTES : Long.BYTES);
  }

  /**
   * At most the bytes of one element. Unless a long one was admitted, memory is taken as they
   * arrive.
   */
  public byte[] bytes(long count) {
    if (count > Entry.VALUE_LENGTH_MAX && count <= remaining) {
      if (!takesLong(count)) {
        refuse(RdbException.tooLong("an element", count, Entry.VALUE_LENGTH_MAX));
      } else if (origin.readsLong()) {
        return longElement(Math.toIntExact(count));
      }
      skip(count);
      return new byte[0];
    }
    consume(count);
    work.accept(1 + count / BYTES_PER_UNIT);
    try {
      byte[] bytes = in.readNBytes((int) count);
      RdbException.require(bytes.length == count, TRUNCATED);
      return bytes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] longElement(int length) {
    ByteBuffer element = ByteBuffer.allocate(length);
    while (element.hasRemaining()) {
      element.put(bytes(Math.min(element.remaining(), SKIP_BYTES)));
    }
    return element.array();
  }

  public byte[] string() {
    RdbInput content = openString();
    return content.bytes(content.remaining);
  }

  /**
   * The content of a string of any length. It must be read to its end before this input is used
   * again.
   */
  public RdbInput openString() {
    int first = unsignedByte();
    if (first == COMPRESSED) {
      long compressed = count();
      long length = count();
      RdbException.require(length > 0, "a compressed string is empty");
      return new RdbInput(new LzfStream(slice(compressed), length), length, work, origin);
    }
    if (first >= INTEGER_8_BITS && first < COMPRESSED) {
      byte[] text = integer(1 << (first - INTEGER_8_BITS));
      return new RdbInput(new ByteArrayInputStream(text), text.length, work);
    }
    return slice(numberFrom(first));
  }

  /** Refuses the current value for a reason that does not keep it from being read to its end. */
  void refuse(RdbException reason) {
    origin.refusals().accept(reason);
  }

  void reportLoss(String what) {
    origin.losses().accept(what);
  }

  boolean isOfValkey() {
    return origin.valkey();
  }

  void charge(long units) {
    work.accept(units);
  }

  void skipString() {
    RdbInput content = openString();
    content.skip(content.remaining);
  }

  void skip(long count) {
    for (long left = count; left > 0; left -= SKIP_BYTES) {
      bytes(Math.min(left, SKIP_BYTES));
    }
  }

  private RdbInput slice(long length) {
    consume(length);
    return new RdbInput(in, length, work, origin);
  }

  private void consume(long count) {
    RdbException.require(count >= 0 && count <= remaining, TRUNCATED);
    remaining -= count;
  }
}
