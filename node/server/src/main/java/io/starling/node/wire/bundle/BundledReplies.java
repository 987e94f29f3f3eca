package io.starling.node.wire.bundle;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.FeatureLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The replies in the answers of a bundle. Each is a type and the value of that type. */
final class BundledReplies {
  private static final byte OK = 4;
  private static final byte NIL = 5;
  private static final byte NUMBER = 6;
  private static final byte BULK = 7;

  /** From feature level 3. */
  private static final byte ARRAY = 9;

  // From feature level 4.
  private static final byte STATUS = 10;
  private static final byte FAILURE = 11;
  private static final byte PAIRS = 12;
  private static final byte SCALAR = 13;
  private static final byte AGGREGATE = 14;

  /** By their numbers on the wire. */
  private static final List<Reply.Scalar.Kind> SCALARS =
      List.of(
          Reply.Scalar.Kind.DOUBLE,
          Reply.Scalar.Kind.BOOLEAN,
          Reply.Scalar.Kind.BIG_NUMBER,
          Reply.Scalar.Kind.VERBATIM,
          Reply.Scalar.Kind.NIL_ARRAY);

  private static final List<Reply.Aggregate.Kind> AGGREGATES =
      List.of(
          Reply.Aggregate.Kind.SET,
          Reply.Aggregate.Kind.PUSH,
          Reply.Aggregate.Kind.TUPLES,
          Reply.Aggregate.Kind.NESTED_MAP);

  private static final int DEPTH_MAX = 16;
  private static final int LEVEL_THREE_DEPTH_MAX = 2;

  /** At least the type, and the lengths or the number of an item. */
  private static final int ITEM_BYTES = 24;

  private static final int UTF8_BYTES_PER_CHAR_MAX = 3;

  private BundledReplies() {}

  /** Whether a reply has a form at a feature level, with at most so many bytes of content. */
  static boolean fits(Reply reply, int bytes, int level) {
    boolean anyType = level >= FeatureLevel.RESILIENT;
    int older = level >= FeatureLevel.ELASTIC ? LEVEL_THREE_DEPTH_MAX : 0;
    return roomAfter(reply, bytes + ITEM_BYTES, anyType ? DEPTH_MAX : older, anyType) >= 0;
  }

  private static long roomAfter(Reply reply, long room, int depth, boolean anyType) {
    long left = room - ITEM_BYTES;
    byte type = typeOf(reply);
    return switch (type > ARRAY && !anyType ? 0 : type) {
      case OK, NIL, NUMBER -> left;
      case BULK -> left - ((Reply.Bulk) reply).bytes().length;
      case SCALAR -> left - ((Reply.Scalar) reply).text().length;
      case STATUS -> left - bytesMax(((Reply.Status) reply).text());
      case FAILURE -> {
        Reply.Failure failure = (Reply.Failure) reply;
        yield left - bytesMax(failure.code().name()) - bytesMax(failure.text());
      }
      case ARRAY, PAIRS, AGGREGATE -> {
        List<Reply> items = itemsOf(reply);
        left = depth == 0 ? -1 : left;
        for (int i = 0; i < items.size() && left >= 0; i++) {
          left = roomAfter(items.get(i), left, depth - 1, anyType);
        }
        yield left;
      }
      default -> -1;
    };
  }

  private static long bytesMax(String text) {
    return (long) UTF8_BYTES_PER_CHAR_MAX * text.length();
  }

  /** Not a pattern switch, which is linked at its first use and would discard compiled code. */
  @SuppressWarnings("IfChainToSwitch")
  static byte typeOf(Reply reply) {
    if (reply instanceof Reply.Bulk) {
      return BULK;
    } else if (reply instanceof Reply.Status) {
      return reply.equals(Reply.OK) ? OK : STATUS;
    } else if (reply instanceof Reply.Number) {
      return NUMBER;
    } else if (reply instanceof Reply.Nil) {
      return NIL;
    } else if (reply instanceof Reply.Array) {
      return ARRAY;
    } else if (reply instanceof Reply.Pairs) {
      return PAIRS;
    } else if (reply instanceof Reply.Scalar) {
      return SCALAR;
    }
    return reply instanceof Reply.Aggregate ? AGGREGATE : FAILURE;
  }

  private static List<Reply> itemsOf(Reply reply) {
    if (reply instanceof Reply.Array array) {
      return array.items();
    }
    return reply instanceof Reply.Pairs pairs
        ? pairs.keysAndValues()
        : ((Reply.Aggregate) reply).items();
  }

  /** Writes what follows the type. */
  static void write(byte type, Reply reply, CodedOutputStream out) throws IOException {
    switch (type) {
      case BULK -> out.writeByteArrayNoTag(((Reply.Bulk) reply).bytes());
      case NUMBER -> out.writeSInt64NoTag(((Reply.Number) reply).value());
      case STATUS -> out.writeStringNoTag(((Reply.Status) reply).text());
      case FAILURE -> {
        out.writeStringNoTag(((Reply.Failure) reply).code().name());
        out.writeStringNoTag(((Reply.Failure) reply).text());
      }
      case SCALAR -> {
        out.writeUInt32NoTag(SCALARS.indexOf(((Reply.Scalar) reply).kind()));
        out.writeByteArrayNoTag(((Reply.Scalar) reply).text());
      }
      case AGGREGATE -> {
        out.writeUInt32NoTag(AGGREGATES.indexOf(((Reply.Aggregate) reply).kind()));
        writeItems(itemsOf(reply), out);
      }
      case ARRAY, PAIRS -> writeItems(itemsOf(reply), out);
      default -> {}
    }
  }

  private static void writeItems(List<Reply> items, CodedOutputStream out) throws IOException {
    out.writeUInt32NoTag(items.size());
    for (int i = 0; i < items.size(); i++) {
      Reply item = items.get(i);
      byte type = typeOf(item);
      out.write(type);
      write(type, item, out);
    }
  }

  /**
   * @param end the length of the bundle
   * @throws IllegalArgumentException if it is malformed
   */
  static Reply read(byte type, CodedInputStream in, int end) throws IOException {
    return read(type, in, end, DEPTH_MAX);
  }

  private static Reply read(byte type, CodedInputStream in, int end, int depth) throws IOException {
    return switch (type) {
      case OK -> Reply.OK;
      case NIL -> Reply.NIL;
      case NUMBER -> new Reply.Number(in.readSInt64());
      case BULK -> new Reply.Bulk(in.readByteArray());
      case ARRAY -> new Reply.Array(readItems(in, end, depth));
      case STATUS -> new Reply.Status(in.readStringRequireUtf8());
      case FAILURE ->
          new Reply.Failure(ErrorCode.valueOf(in.readString()), in.readStringRequireUtf8());
      case PAIRS -> new Reply.Pairs(readItems(in, end, depth));
      case SCALAR -> new Reply.Scalar(kind(SCALARS, in), in.readByteArray());
      case AGGREGATE -> new Reply.Aggregate(kind(AGGREGATES, in), readItems(in, end, depth));
      default -> throw new IllegalArgumentException("unknown record type in a bundle: " + type);
    };
  }

  private static <K> K kind(List<K> kinds, CodedInputStream in) throws IOException {
    int number = in.readUInt32();
    if (number < 0 || number >= kinds.size()) {
      throw new IllegalArgumentException("unknown kind of reply in a bundle: " + number);
    }
    return kinds.get(number);
  }

  private static List<Reply> readItems(CodedInputStream in, int end, int depth) throws IOException {
    int count = in.readUInt32();
    if (depth == 0 || count < 0 || count > end - in.getTotalBytesRead()) {
      throw new IllegalArgumentException("invalid array of " + count + " items in a bundle");
    }
    List<Reply> items = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      items.add(read(in.readRawByte(), in, end, depth - 1));
    }
    return items;
  }
}
