package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.function.Predicate;

/** Members skip the disk sync that follows the write of one kind of transaction record. */
final class BrokenRecordSync implements Sabotage {
  private final Predicate<Key> unsynced;
  private boolean skipsNext;

  private BrokenRecordSync(Predicate<Key> unsynced) {
    this.unsynced = unsynced;
  }

  static Sabotage ofIntents() {
    return of(TransactionRecord.Kind.INTENT);
  }

  static Sabotage ofCommitRecords() {
    return of(TransactionRecord.Kind.COMMIT);
  }

  private static Sabotage of(TransactionRecord.Kind kind) {
    return new BrokenRecordSync(key -> {
      TransactionRecord record = TransactionRecord.of(key);
      return record != null && record.kind() == kind;
    });
  }

  @Override
  public void journalled(Write write) {
    skipsNext =
        write instanceof Write.Put put
            && put.entries().stream()
                .anyMatch(each -> !each.entry().isTombstone() && unsynced.test(each.key()));
  }

  @Override
  public ShardOutput outputs(NodeId self, ShardOutput real) {
    return new ForwardingOutput(real) {
      @Override
      public void whenLogDurable(Runnable then) {
        if (skipsNext) {
          skipsNext = false;
          then.run();
        } else {
          super.whenLogDurable(then);
        }
      }
    };
  }
}
