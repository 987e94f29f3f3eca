package io.starling.chaos.simulation.planted;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.table.CommandTable;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.KeyGuard;
import io.starling.node.replication.Replica;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;

/** A primary lets some commands pass the locks of transactions. */
record BrokenLocks(BiPredicate<Replica, SegmentRequest> passes) implements Sabotage {
  static Sabotage letsReadsPass() {
    return new BrokenLocks((primary, request) -> !request.mayWrite());
  }

  static Sabotage ignoresInheritedIntents() {
    return new BrokenLocks((primary, request) -> hasOnlyInheritedIntents(primary));
  }

  private static boolean hasOnlyInheritedIntents(Replica primary) {
    SegmentCopy copy = Objects.requireNonNull(primary.copy());
    Set<TransactionRecord> intents = copy.census().intents();
    return !intents.isEmpty()
        && intents.stream()
            .map(TransactionRecord::key)
            .allMatch(key ->
                !copy.isDamaged(key)
                    && Objects.requireNonNull(copy.header(key)).version().epoch()
                        < primary.configuration().epoch());
  }

  @Override
  public SegmentRequest servedBy(Replica primary, SegmentRequest asked) {
    return asked.isTransactionStep() || !passes.test(primary, asked)
        ? asked
        : BrokenCommands.evaluatedBy(
            (view, words) -> {
              ((CommandView) view).guardWith(KeyGuard.NONE);
              return CommandTable.evaluate(view, words);
            },
            asked);
  }
}
