package io.starling.node.command.bitmap;

import io.starling.node.command.EventClass;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.string.StringValue;
import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.List;

/** The operations of BITOP. Shorter sources count as padded with zeros. */
enum BitOperation {
  AND,
  OR,
  XOR,
  NOT,
  /** The bits of the first source that no other has. */
  DIFF,
  /** The bits of the other sources that the first lacks. */
  DIFF1,
  /** The bits of the first source that some other has. */
  ANDOR,
  /** The bits that exactly one source has. */
  ONE;

  private static final int BYTES_PER_UNIT = 128;

  static Reply bitop(SegmentView view, List<byte[]> arguments) {
    BitOperation operation = parse(arguments.get(1));
    if (operation == NOT && arguments.size() != 4) {
      throw new RefusedException("BITOP NOT must be called with a single source key.");
    }
    if (operation.singlesOutFirst() && arguments.size() == 4) {
      throw new RefusedException(
          "BITOP " + operation + " must be called with at least two source keys.");
    }
    List<StringValue> sources =
        arguments.stream().skip(3).map(name -> StringValue.lookUp(view, Key.of(name))).toList();
    int length = sources.stream().mapToInt(StringValue::length).max().orElse(0);
    Key target = Key.of(arguments.get(2));
    if (length > 0) {
      StringValue result = StringValue.replacing(view, target);
      result.growTo(length);
      for (int at = 0; at < length; at = operation.skipHoles(sources, at + Bits.BLOCK_BYTES)) {
        int count = Math.min(Bits.BLOCK_BYTES, length - at);
        view.charge((long) sources.size() * count / BYTES_PER_UNIT);
        result.write(at, operation.combine(sources, at, count));
      }
      result.save("set");
    } else if (view.header(target) != null) {
      view.delete(target);
      view.notify(EventClass.GENERIC, "del", target);
    }
    return Reply.number(length);
  }

  private static BitOperation parse(byte[] name) {
    for (BitOperation operation : values()) {
      if (Ascii.spells(name, operation.name())) {
        return operation;
      }
    }
    throw RefusedException.syntaxError();
  }

  /** The next offset at which the result may have a one. */
  private int skipHoles(List<StringValue> sources, int offset) {
    int next = Integer.MAX_VALUE;
    for (StringValue source : sources) {
      int data = this == NOT ? offset : source.skipHole(offset);
      if (data < source.length()) {
        next = Math.min(next, data);
      }
    }
    return next;
  }

  private boolean singlesOutFirst() {
    return this == DIFF || this == DIFF1 || this == ANDOR;
  }

  private byte[] combine(List<StringValue> sources, int offset, int count) {
    byte[] result =
        singlesOutFirst()
            ? OR.combine(sources.subList(1, sources.size()), offset, count)
            : new byte[count];
    byte[] repeated = new byte[this == ONE ? count : 0];
    if (this == AND || this == NOT) {
      Arrays.fill(result, (byte) -1);
    }
    for (StringValue source : singlesOutFirst() ? sources.subList(0, 1) : sources) {
      byte[] block = source.read(offset, count);
      for (int i = 0; i < repeated.length; i++) {
        repeated[i] = (byte) (repeated[i] | (result[i] & block[i]));
      }
      apply(result, block);
    }
    for (int i = 0; i < repeated.length; i++) {
      result[i] = (byte) (result[i] & ~repeated[i]);
    }
    return result;
  }

  /** One plain loop for each operation, which the compiler turns into vector instructions. */
  private void apply(byte[] result, byte[] source) {
    switch (this) {
      case AND, ANDOR -> and(result, 0, source, 0);
      case DIFF -> and(result, -1, source, 0);
      case DIFF1 -> and(result, 0, source, -1);
      case OR, ONE -> {
        for (int i = 0; i < result.length; i++) {
          result[i] = (byte) (result[i] | source[i]);
        }
      }
      case XOR, NOT -> {
        for (int i = 0; i < result.length; i++) {
          result[i] = (byte) (result[i] ^ source[i]);
        }
      }
    }
  }

  /** A flip of -1 inverts its operand. */
  private static void and(byte[] result, int resultFlip, byte[] source, int sourceFlip) {
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) ((result[i] ^ resultFlip) & (source[i] ^ sourceFlip));
    }
  }
}
