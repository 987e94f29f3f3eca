package io.starling.node.rdb;

import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.Scored;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.node.rdb.ValuePart.StringRange;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads values in all of Redis' encodings, and holds one part at a time. Finding duplicates is left
 * to the visitor.
 */
public final class ValueReader {
  private static final int PLAIN_NODE = 1;
  private static final int PACKED_NODE = 2;

  /** Lengths from here on stand for NaN, infinity and minus infinity. */
  private static final int SCORE_NAN = 253;

  private static final String BAD_SCORE = "a score is not a number";

  private final RdbInput in;
  private final Consumer<ValuePart> visitor;

  private ValueReader(RdbInput in, Consumer<ValuePart> visitor) {
    this.in = in;
    this.visitor = visitor;
  }

  /**
   * Reads one value.
   *
   * @param typeCode the byte that precedes the value in a payload, or its key in a file
   * @throws RdbException perhaps after some parts have been visited; the input cannot be used
   *     further
   */
  public static void read(int typeCode, RdbInput in, Consumer<ValuePart> visitor) {
    new ValueReader(in, visitor).value(typeCode);
  }

  private void value(int code) {
    if (!TypeCodes.isReadable(code, in.isOfValkey())) {
      throw RdbException.unsupported(TypeCodes.describeUnsupported(code, in.isOfValkey()));
    }
    switch (code) {
      case TypeCodes.STRING -> string();
      case TypeCodes.LIST -> counted(ValueType.LIST, () -> new Element(in.string()));
      case TypeCodes.SET -> counted(ValueType.SET, () -> new Element(in.string()));
      case TypeCodes.HASH -> counted(ValueType.HASH, () -> new HashField(in.string(), in.string()));
      case TypeCodes.ZSET_TEXT -> counted(ValueType.ZSET, () -> scored(in.string(), textScore()));
      case TypeCodes.ZSET ->
          counted(
              ValueType.ZSET,
              () -> scored(in.string(), Double.longBitsToDouble(in.littleEndian(Long.BYTES))));
      case TypeCodes.HASH_ZIPMAP -> packed(ValueType.HASH, PackedElements.zipmap(in));
      case TypeCodes.LIST_ZIPLIST -> packed(ValueType.LIST, PackedElements.ziplist(in));
      case TypeCodes.SET_INTSET -> packed(ValueType.SET, PackedElements.intset(in));
      case TypeCodes.ZSET_ZIPLIST -> packed(ValueType.ZSET, PackedElements.ziplist(in));
      case TypeCodes.HASH_ZIPLIST -> packed(ValueType.HASH, PackedElements.ziplist(in));
      case TypeCodes.HASH_LISTPACK -> packed(ValueType.HASH, PackedElements.listpack(in));
      case TypeCodes.ZSET_LISTPACK -> packed(ValueType.ZSET, PackedElements.listpack(in));
      case TypeCodes.SET_LISTPACK -> packed(ValueType.SET, PackedElements.listpack(in));

      case TypeCodes.QUICKLIST_1, TypeCodes.QUICKLIST_2 -> quicklist(code);
      case TypeCodes.STREAM_1,
          TypeCodes.STREAM_2,
          TypeCodes.STREAM_3,
          TypeCodes.STREAM_4,
          TypeCodes.STREAM_5 ->
          new StreamReader(code, in, visitor).read();
      default -> expiringHash(code);
    }
  }

  private void expiringHash(int code) {
    long firstMillis = code >= TypeCodes.EXPIRING_TABLE_2 ? in.littleEndian(Long.BYTES) : 1;
    if (code == TypeCodes.EXPIRING_TABLE_1 || code == TypeCodes.EXPIRING_TABLE_2) {
      counted(ValueType.HASH, () -> in.isOfValkey() ? fieldOfValkey() : fieldOfRedis(firstMillis));
      return;
    }
    Elements triples = PackedElements.listpack(in);
    visitor.accept(new Start(ValueType.HASH, ValuePart.UNCOUNTED));
    triples.forEach(
        name -> visitor.accept(new HashField(name, triples.next(), parseDeadline(triples.next()))));
  }

  /** The deadline comes first: 0 for none, and 1 for the earliest of the hash. */
  private HashField fieldOfRedis(long firstMillis) {
    long offset = in.number();
    return new HashField(
        in.string(), in.string(), offset == 0 ? EntryHeader.NEVER : firstMillis + offset - 1);
  }

  /** The deadline comes last, with -1 for none. */
  private HashField fieldOfValkey() {
    byte[] name = in.string();
    byte[] value = in.string();
    long deadline = in.littleEndian(Long.BYTES);
    return new HashField(name, value, deadline == -1 ? EntryHeader.NEVER : Math.max(1, deadline));
  }

  private static long parseDeadline(byte[] text) {
    try {
      return Long.parseLong(new String(text, StandardCharsets.US_ASCII));
    } catch (NumberFormatException malformed) {
      throw RdbException.damaged("the deadline of a field is not a number");
    }
  }

  /** A string that fits one entry comes whole. */
  private void string() {
    RdbInput content = in.openString();
    long length = content.remaining();
    long step = length <= Entry.VALUE_LENGTH_MAX ? length : StringRange.BYTES;
    visitor.accept(new Start(ValueType.STRING, length));
    do {
      visitor.accept(
          new StringRange(
              length - content.remaining(), content.bytes(Math.min(step, content.remaining()))));
    } while (content.remaining() > 0);
  }

  private void counted(ValueType type, Supplier<ValuePart> next) {
    long count = in.count();
    visitor.accept(new Start(type, count));
    for (long i = 0; i < count; i++) {
      visitor.accept(next.get());
    }
  }

  private void packed(ValueType type, Elements elements) {
    visitor.accept(new Start(type, ValuePart.UNCOUNTED));
    elements.forEach(first ->
        visitor.accept(
            switch (type) {
              case HASH -> new HashField(first, elements.next());
              case ZSET -> scored(first, parseScore(elements.next()));
              default -> new Element(first);
            }));
  }

  private void quicklist(int code) {
    visitor.accept(new Start(ValueType.LIST, ValuePart.UNCOUNTED));
    Consumer<byte[]> element = bytes -> visitor.accept(new Element(bytes));
    for (long nodes = in.count(); nodes > 0; nodes--) {
      if (code == TypeCodes.QUICKLIST_1) {
        PackedElements.ziplist(in).forEach(element);
        continue;
      }
      long container = in.number();
      if (container == PLAIN_NODE) {
        element.accept(in.string());
      } else {
        RdbException.require(container == PACKED_NODE, "unknown quicklist node");
        PackedElements.listpack(in).forEach(element);
      }
    }
  }

  private double textScore() {
    int length = in.unsignedByte();
    return switch (length) {
      case SCORE_NAN -> Double.NaN;
      case SCORE_NAN + 1 -> Double.POSITIVE_INFINITY;
      case SCORE_NAN + 2 -> Double.NEGATIVE_INFINITY;
      default -> parseScore(in.bytes(length));
    };
  }

  private static double parseScore(byte[] text) {
    RdbException.require(text.length < SCORE_NAN, BAD_SCORE);
    try {
      return Double.parseDouble(
          new String(text, StandardCharsets.US_ASCII).replace("inf", "Infinity"));
    } catch (NumberFormatException malformed) {
      throw RdbException.damaged(BAD_SCORE);
    }
  }

  static Scored scored(byte[] member, double score) {
    RdbException.require(!Double.isNaN(score), BAD_SCORE);
    return new Scored(member, score);
  }
}
