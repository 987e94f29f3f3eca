package io.starling.node.command.reply;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a command answers, before it is written as RESP2 or RESP3. Immutable. */
public sealed interface Reply {
  /** The reply of commands that just did what they were told. */
  Reply OK = new Status("OK");

  /** No value: a null bulk string in RESP2, null in RESP3. */
  Reply NIL = new Nil();

  /** No array: a null array in RESP2, null in RESP3. */
  Reply NIL_ARRAY = new Scalar(Scalar.Kind.NIL_ARRAY, new byte[0]);

  Reply EMPTY_ARRAY = new Array(List.of());

  /** A text without line breaks. */
  record Status(String text) implements Reply {}

  /**
   * A refusal or failure; {@code code} is the prefix that clients match on, such as {@code ERR} or
   * {@code TRYAGAIN}.
   */
  record Failure(ErrorCode code, String text) implements Reply {
    /** As the client reads it. */
    public String line() {
      return code == ErrorCode.CUSTOM ? text : code.name() + ' ' + text;
    }
  }

  /** A signed 64-bit number. */
  record Number(long value) implements Reply {}

  /** A binary-safe string; the array is not written to any more. */
  record Bulk(byte[] bytes) implements Reply {
    /** The UTF-8 bytes of a text. */
    public static Bulk of(String text) {
      return new Bulk(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** See {@link #NIL}. */
  record Nil() implements Reply {}

  /** An ordered list of replies. */
  record Array(List<Reply> items) implements Reply {}

  /** Pairs, keys and values in turn: a map in RESP3, a flat array in RESP2. */
  record Pairs(List<Reply> keysAndValues) implements Reply {}

  /** A reply whose type or shape differs between RESP2 and RESP3. */
  sealed interface Typed extends Reply {
    /** The nearest basic reply, which is what RESP2 sends for all but {@link #NIL_ARRAY}. */
    Reply basic();
  }

  /** A single value, as the text that RESP3 sends for it. */
  record Scalar(Scalar.Kind kind, byte[] text) implements Typed {
    /**
     * A boolean is {@code t} or {@code f}; verbatim text starts with a format such as {@code txt:}.
     */
    public enum Kind {
      DOUBLE,
      BOOLEAN,
      BIG_NUMBER,
      VERBATIM,
      NIL_ARRAY
    }

    private static final int FORMAT_LENGTH = 4;

    @Override
    public Reply basic() {
      return switch (kind) {
        case DOUBLE, BIG_NUMBER -> new Bulk(text);
        case BOOLEAN -> flag(text.length == 1 && text[0] == 't');
        case VERBATIM ->
            new Bulk(Arrays.copyOfRange(text, Math.min(FORMAT_LENGTH, text.length), text.length));
        case NIL_ARRAY -> NIL;
      };
    }
  }

  /** Several replies. Where the kind has pairs, the items are their halves in turn. */
  record Aggregate(Aggregate.Kind kind, List<Reply> items) implements Typed {
    /** How the items are written. */
    public enum Kind {
      SET,
      PUSH,
      /** An array of pairs in RESP3 and a flat array in RESP2, as for WITHSCORES. */
      TUPLES,
      /** A map in RESP3 and an array of pairs in RESP2, as for XREAD. */
      NESTED_MAP
    }

    @Override
    public Reply basic() {
      return kind == Aggregate.Kind.NESTED_MAP ? nested() : new Array(items);
    }

    /** An array of two-element arrays. */
    public Array nested() {
      if (items instanceof SizedReplies sized) {
        return new Array(sized.inPairs());
      }
      List<Reply> pairs = new ArrayList<>(items.size() / 2);
      for (int i = 0; i + 1 < items.size(); i += 2) {
        pairs.add(array(items.get(i), items.get(i + 1)));
      }
      return new Array(pairs);
    }
  }

  static Reply array(Reply... items) {
    return new Array(List.of(items));
  }

  static Reply bulkOrNil(byte @Nullable [] bytes) {
    return bytes == null ? NIL : new Bulk(bytes);
  }

  /** 1 or 0. */
  static Reply flag(boolean set) {
    return number(set ? 1 : 0);
  }

  static Reply number(long value) {
    return new Number(value);
  }

  static Reply failure(ErrorCode code, String text) {
    return new Failure(code, text);
  }
}
