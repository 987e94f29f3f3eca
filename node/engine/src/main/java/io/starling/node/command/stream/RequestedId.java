package io.starling.node.command.stream;

import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.stream.value.StreamId;
import org.jspecify.annotations.Nullable;

/**
 * The ID argument of XADD: {@code *}, {@code millis-*} or a whole ID.
 *
 * @param given null for {@code *}
 */
record RequestedId(@Nullable StreamId given, boolean generatesSequence) {
  static final RequestedId GENERATED = new RequestedId(null, true);

  static RequestedId parse(byte[] text) {
    if (Ascii.spells(text, "*")) {
      return GENERATED;
    }
    int last = text.length - 1;
    if (last > 0 && text[last] == '*' && text[last - 1] == '-') {
      byte[] lowest = text.clone();
      lowest[last] = '0';
      return new RequestedId(IdArguments.exact(lowest), true);
    }
    return new RequestedId(IdArguments.exact(text), false);
  }

  boolean isZero() {
    return !generatesSequence && StreamId.MIN.equals(given);
  }

  /** An ID above {@code last}, even if the clock is behind it. */
  StreamId resolve(StreamId last, long nowMillis) {
    if (last.equals(StreamId.MAX)) {
      throw new RefusedException(
          "The stream has exhausted the last possible ID, unable to add more items");
    }
    StreamId id = given == null ? new StreamId(nowMillis, 0) : given;
    if (id.isAfter(last)) {
      return id;
    }
    StreamId next = last.next();
    if (given == null || (generatesSequence && next.millis() == id.millis())) {
      return next;
    }
    throw new RefusedException(
        "The ID specified in XADD is equal or smaller than the target stream top item");
  }
}
