package io.starling.node.command.string;

import io.starling.node.command.PackedArguments;
import io.starling.node.command.Shortcut;
import io.starling.node.command.Shortcut.Found;
import io.starling.node.command.Shortcut.OneKey;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.EntryHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link Shortcut}s of string commands. */
final class StringShortcuts {
  private static final int DIGITS_MAX = 15;
  private static final long IRREGULAR = -1;
  private static final int MILLIS_PER_SECOND = 1000;
  private static final int LOWER_CASE = 0x20;

  private StringShortcuts() {}

  static @Nullable Reply get(PackedArguments arguments, OneKey key) {
    Found found = key.get();
    if (found == Found.STRING) {
      return new Reply.Bulk(key.value());
    }
    return found == Found.NOTHING ? Reply.NIL : null;
  }

  static @Nullable Reply mget(PackedArguments arguments, OneKey key) {
    Reply value = get(arguments, key);
    return value == null ? null : new Reply.Array(List.of(value));
  }

  static @Nullable Reply set(PackedArguments arguments, OneKey key) {
    return arguments.size() == 3
        ? store(arguments, 2, EntryHeader.NEVER, key)
        : setWithOptions(arguments, key);
  }

  /** Takes one of NX and XX, and one of EX and PX. */
  private static @Nullable Reply setWithOptions(PackedArguments arguments, OneKey key) {
    Found required = null;
    long deadline = EntryHeader.NEVER;
    for (int i = 3; i < arguments.size() && deadline != IRREGULAR; i++) {
      int option = letterBeforeX(arguments, i);
      if ((option == 'n' || option == 'x') && required == null) {
        required = option == 'n' ? Found.NOTHING : Found.STRING;
      } else if ((option == 'e' || option == 'p')
          && deadline == EntryHeader.NEVER
          && ++i < arguments.size()) {
        deadline = deadline(arguments, i, option == 'e' ? MILLIS_PER_SECOND : 1, key);
      } else {
        return null;
      }
    }
    Found found = deadline == IRREGULAR ? Found.OTHER : key.header();
    if (found == Found.OTHER) {
      return null;
    }
    return required == null || found == required ? store(arguments, 2, deadline, key) : Reply.NIL;
  }

  /** The first of two letters in lower case, if the second is X; otherwise 0. */
  private static int letterBeforeX(PackedArguments arguments, int index) {
    byte[] bytes = arguments.bytes();
    int at = arguments.offset(index);
    return arguments.length(index) == 2 && (bytes[at + 1] | LOWER_CASE) == 'x'
        ? bytes[at] | LOWER_CASE
        : 0;
  }

  static @Nullable Reply setex(PackedArguments arguments, OneKey key) {
    return store(arguments, 3, deadline(arguments, 2, MILLIS_PER_SECOND, key), key);
  }

  static @Nullable Reply psetex(PackedArguments arguments, OneKey key) {
    return store(arguments, 3, deadline(arguments, 2, 1, key), key);
  }

  private static @Nullable Reply store(
      PackedArguments arguments, int valueIndex, long deadline, OneKey key) {
    if (deadline == IRREGULAR) {
      return null;
    }
    key.set(
        arguments.bytes(), arguments.offset(valueIndex), arguments.length(valueIndex), deadline);
    return Reply.OK;
  }

  private static long deadline(PackedArguments arguments, int index, int unitMillis, OneKey key) {
    long amount = natural(arguments, index);
    return amount > 0 ? key.nowMillis() + amount * unitMillis : IRREGULAR;
  }

  static @Nullable Reply incr(PackedArguments arguments, OneKey key) {
    return add(1, key);
  }

  static @Nullable Reply decr(PackedArguments arguments, OneKey key) {
    return add(-1, key);
  }

  static @Nullable Reply incrby(PackedArguments arguments, OneKey key) {
    long amount = natural(arguments, 2);
    return amount == IRREGULAR ? null : add(amount, key);
  }

  static @Nullable Reply decrby(PackedArguments arguments, OneKey key) {
    long amount = natural(arguments, 2);
    return amount == IRREGULAR ? null : add(-amount, key);
  }

  /** Both terms are too short to overflow. */
  private static @Nullable Reply add(long amount, OneKey key) {
    Found found = key.get();
    long old = found == Found.NOTHING ? 0 : IRREGULAR;
    if (found == Found.STRING) {
      old = natural(key.value(), 0, key.value().length);
    }
    if (old == IRREGULAR) {
      return null;
    }
    byte[] sum = Integers.format(old + amount);
    key.set(sum, 0, sum.length, found == Found.STRING ? key.expireAtMillis() : EntryHeader.NEVER);
    return Reply.number(old + amount);
  }

  private static long natural(PackedArguments arguments, int index) {
    return natural(arguments.bytes(), arguments.offset(index), arguments.length(index));
  }

  /** A number without a sign or leading zero; otherwise {@link #IRREGULAR}. */
  private static long natural(byte[] bytes, int offset, int length) {
    if (length == 0 || length > DIGITS_MAX || (length > 1 && bytes[offset] == '0')) {
      return IRREGULAR;
    }
    long number = 0;
    for (int i = offset; i < offset + length; i++) {
      if (bytes[i] < '0' || bytes[i] > '9') {
        return IRREGULAR;
      }
      number = 10 * number + bytes[i] - '0';
    }
    return number;
  }
}
