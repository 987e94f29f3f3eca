package io.starling.node.command.string;

import static io.starling.node.command.CommandFlags.GROW_SLOW;
import static io.starling.node.command.spec.KeyUsage.OVERWRITE;
import static io.starling.node.command.spec.Keys.keyRange;
import static io.starling.node.command.spec.ReplyExtent.SMALL;
import static io.starling.node.command.spec.Tip.NO_TIPS;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code segment.mset-rest COUNT KEY VALUE ...} completes an MSET of which the first COUNT pairs
 * are applied. If one of those keys has changed since, another MSET may have come between, and it
 * changes nothing. Only the driver of a transaction evaluates it.
 */
public final class MsetRest {
  private static final String NAME = "segment.mset-rest";
  private static final byte[] GET = "get".getBytes(US_ASCII);
  private static final int FIRST_KEY = 2;

  public static final List<Command> INTERNAL =
      CommandGroup.INTERNAL.of(
          Row.internal(
                  NAME, -4, GROW_SLOW, keyRange(FIRST_KEY, -1, 2, OVERWRITE), MsetRest::evaluate)
              .reply(SMALL, NO_TIPS));

  private MsetRest() {}

  /** The call that completes an MSET. Of several pairs with one key, the last counts. */
  public static List<byte[]> call(List<byte[]> mset, Predicate<byte[]> isApplied) {
    Map<Key, byte[]> pairs = new LinkedHashMap<>();
    for (int i = 1; i < mset.size(); i += 2) {
      pairs.put(Key.of(mset.get(i)), mset.get(i + 1));
    }
    List<byte[]> applied = new ArrayList<>();
    List<byte[]> rest = new ArrayList<>();
    pairs.forEach((key, value) ->
        Collections.addAll(isApplied.test(key.bytes()) ? applied : rest, key.bytes(), value));
    return Stream.of(
            List.of(NAME.getBytes(US_ASCII), Integers.format(applied.size() / 2)), applied, rest)
        .flatMap(List::stream)
        .toList();
  }

  private static Reply evaluate(SegmentView view, List<byte[]> arguments) {
    int rest =
        FIRST_KEY
            + 2
                * (int)
                    Integers.parse(arguments.get(1), 0, arguments.size() / 2 - 1, "invalid count");
    boolean unchanged = true;
    for (int i = FIRST_KEY; i < rest; i += 2) {
      unchanged &=
          StringReads.get(view, List.of(GET, arguments.get(i))) instanceof Reply.Bulk(byte[] value)
              && Arrays.equals(value, arguments.get(i + 1));
    }
    if (!unchanged) {
      throw new RefusedException("another write has come between its parts");
    }
    return Batches.mset(view, arguments.subList(rest - 1, arguments.size()));
  }
}
