package io.starling.node.command.bitmap;

import io.starling.node.command.HeldBytes;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.KeyUsage;
import io.starling.node.command.string.StringValue;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** BITFIELD and BITFIELD_RO. All operations are parsed before the first one runs. */
final class BitFields {
  private static final int UNITS_PER_OPERATION = 10;

  /** For the parsed operations and their replies. */
  private static final long BYTES_PER_ARGUMENT = 32;

  private enum Verb {
    GET(2),
    SET(3),
    INCRBY(3),
    OVERFLOW(1);

    private final int operands;

    Verb(int operands) {
      this.operands = operands;
    }

    static Verb parse(byte[] name, int argumentsLeft) {
      for (Verb verb : values()) {
        if (Ascii.spells(name, verb.name()) && argumentsLeft >= verb.operands) {
          return verb;
        }
      }
      throw RefusedException.syntaxError();
    }
  }

  private record Operation(
      Verb verb, FieldType type, long offset, long operand, FieldType.Overflow overflow) {
    /** The length that it pads the string to, even if it fails. */
    int lengthNeeded() {
      return verb == Verb.GET ? 0 : Bits.byteOf(offset + type.width() - 1) + 1;
    }

    OptionalLong applyTo(long old) {
      return verb == Verb.SET ? type.fit(operand, overflow) : type.add(old, operand, overflow);
    }
  }

  private BitFields() {}

  static Reply bitfield(SegmentView view, List<byte[]> arguments) {
    return run(view, Key.of(arguments.get(1)), parse(view, arguments));
  }

  static Reply readOnly(SegmentView view, List<byte[]> arguments) {
    List<Operation> operations = parse(view, arguments);
    if (operations.stream().anyMatch(operation -> operation.verb() != Verb.GET)) {
      throw new RefusedException("BITFIELD_RO only supports the GET subcommand");
    }
    return run(view, Key.of(arguments.get(1)), operations);
  }

  private static Reply run(SegmentView view, Key key, List<Operation> operations) {
    view.charge((long) UNITS_PER_OPERATION * operations.size());
    int length = operations.stream().mapToInt(Operation::lengthNeeded).max().orElse(0);
    StringValue value =
        length == 0 ? StringValue.lookUpRanges(view, key) : StringValue.open(view, key);
    boolean changed = value.growTo(length);
    List<Reply> replies = new ArrayList<>(operations.size());
    for (Operation operation : operations) {
      FieldType type = operation.type();
      long old = type.wrap(Bits.read(value, operation.offset(), type.width()));
      OptionalLong result = operation.applyTo(old);
      long stored = result.orElse(old);
      if (stored != old) {
        Bits.write(value, operation.offset(), type.width(), stored);
        changed = true;
      }
      replies.add(
          result.isEmpty() ? Reply.NIL : Reply.number(operation.verb() == Verb.SET ? old : stored));
    }
    if (changed) {
      value.save("setbit");
    }
    return new Reply.Array(replies);
  }

  private static List<Operation> parse(SegmentView view, List<byte[]> arguments) {
    new HeldBytes(view).growTo(BYTES_PER_ARGUMENT * arguments.size());
    List<Operation> operations = new ArrayList<>();
    FieldType.Overflow overflow = FieldType.Overflow.WRAP;
    for (int at = 2; at < arguments.size(); ) {
      Verb verb = Verb.parse(arguments.get(at), arguments.size() - at - 1);
      if (verb == Verb.OVERFLOW) {
        overflow = FieldType.Overflow.parse(arguments.get(at + 1));
      } else {
        FieldType type = FieldType.parse(arguments.get(at + 1));
        long offset = type.parseOffset(arguments.get(at + 2));
        long operand = verb == Verb.GET ? 0 : Integers.parse(arguments.get(at + 3));
        operations.add(new Operation(verb, type, offset, operand, overflow));
      }
      at += 1 + verb.operands;
    }
    return operations;
  }

  /** A call only reads if it has no operation but GET and OVERFLOW. */
  static KeyUsage usageOf(List<byte[]> arguments) {
    int at = 2;
    while (at < arguments.size()) {
      if (Ascii.spells(arguments.get(at), "get")) {
        at += 3;
      } else if (Ascii.spells(arguments.get(at), "overflow")) {
        at += 2;
      } else {
        break;
      }
    }
    return at == arguments.size() ? KeyUsage.READ : KeyUsage.READ_AND_UPDATE;
  }
}
