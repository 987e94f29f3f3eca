package io.starling.node.transaction.evaluation;

import io.starling.node.command.Effect;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * The result of a transaction's evaluation.
 *
 * @param changes by segment. A large request keeps them encoded until they are sent
 */
public record Evaluated(
    Reply reply, SortedMap<Integer, Supplier<Changes>> changes, List<Effect> effects) {
  /** One that changes nothing. */
  public static Evaluated of(Reply reply) {
    return new Evaluated(reply, Collections.emptySortedMap(), List.of());
  }
}
