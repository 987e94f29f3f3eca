package io.starling.node.command.blocking;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.command.Command;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.spec.BlockingForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A call of a command with the BLOCKING flag, and where in it the awaited keys are.
 *
 * @param keyCount 0 if the arguments are malformed, which evaluation will report
 * @param group of XREADGROUP, otherwise empty
 * @param mayBlock false for a stream read without BLOCK
 */
public record BlockingCall(
    Command command,
    List<byte[]> arguments,
    int firstKey,
    int keyCount,
    String group,
    boolean mayBlock) {
  /** Reads as many arguments as the command accepts. */
  public static BlockingCall of(Command command, List<byte[]> arguments) {
    return switch (Objects.requireNonNull(command.blocking(), "not a blocking command")) {
      case POP -> pop(command, arguments, 1, arguments.size() - 2);
      case COUNTED_POP -> pop(command, arguments, 3, command.keys().keysOf(arguments).size());
      case MOVE -> pop(command, arguments, 1, 1);
      case STREAM_READ, GROUP_READ -> streamRead(command, arguments);
    };
  }

  private static BlockingCall pop(
      Command command, List<byte[]> arguments, int firstKey, int keyCount) {
    return new BlockingCall(command, arguments, firstKey, keyCount, "", /* mayBlock= */ true);
  }

  private static BlockingCall streamRead(Command command, List<byte[]> arguments) {
    String group = "";
    boolean mayBlock = false;
    int at = 1;
    while (at + 1 < arguments.size() && !Ascii.spells(arguments.get(at), "streams")) {
      byte[] option = arguments.get(at);
      mayBlock |= Ascii.spells(option, "block");
      if (Ascii.spells(option, "group")) {
        group = new String(arguments.get(at + 1), ISO_8859_1);
        at += 3;
      } else {
        at += Ascii.spells(option, "noack") ? 1 : 2;
      }
    }
    int firstKey = Math.min(at + 1, arguments.size());
    int rest = arguments.size() - firstKey;
    return new BlockingCall(
        command, arguments, firstKey, rest % 2 == 0 ? rest / 2 : 0, group, mayBlock);
  }

  public List<byte[]> keys() {
    return arguments.subList(firstKey, firstKey + keyCount);
  }

  boolean readsStreams() {
    return Objects.requireNonNull(command.blocking()).readsStreams();
  }

  /** A stream keeps what was read from it, so only pops and moves have {@link Receipts}. */
  boolean leavesReceipt() {
    return !readsStreams();
  }

  public boolean readsAsGroup() {
    return command.blocking() == BlockingForm.GROUP_READ;
  }

  /** The arguments of the same call for the keys with these indices in {@link #keys}. */
  List<byte[]> narrowedTo(List<Integer> indices) {
    if (indices.size() == keyCount) {
      return arguments;
    }
    List<byte[]> narrowed = new ArrayList<>(arguments.subList(0, firstKey));
    indices.forEach(index -> narrowed.add(arguments.get(firstKey + index)));
    List<byte[]> rest = arguments.subList(firstKey + keyCount, arguments.size());
    if (readsStreams()) {
      indices.forEach(index -> narrowed.add(rest.get(index)));
      return narrowed;
    }
    if (command.blocking() == BlockingForm.COUNTED_POP) {
      narrowed.set(firstKey - 1, Integers.format(indices.size()));
    }
    narrowed.addAll(rest);
    return narrowed;
  }

  /** The same for a range of indices. */
  List<byte[]> narrowedTo(int from, int to) {
    return to - from == keyCount
        ? arguments
        : narrowedTo(IntStream.range(from, to).boxed().toList());
  }

  /** The same stream read, for at most one entry of each stream. */
  BlockingCall forOneEntry() {
    List<byte[]> limited = new ArrayList<>(arguments);
    limited.addAll(firstKey - 1, List.of("COUNT".getBytes(ISO_8859_1), Integers.format(1)));
    return of(command, limited);
  }
}
