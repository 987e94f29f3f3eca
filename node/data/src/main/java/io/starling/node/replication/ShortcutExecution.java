package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.Shortcut;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.reply.Reply;
import io.starling.node.eviction.Eviction;
import io.starling.node.load.DemandMeter;
import io.starling.node.observers.KeyObservers;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.replication.protocol.ShortcutOutcome.Deferral;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.RequestRun;
import io.starling.node.transaction.participant.RecentChanges;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.StoreFailedException;
import java.util.List;
import java.util.Objects;

/**
 * Executes requests on a serving primary by the {@link Shortcut}s of their commands. It declines
 * whenever {@link CommandExecution} might wait, refuse, or tell a watch or a blocked client of a
 * change. Both write through the same {@link WriteStream}.
 */
final class ShortcutExecution {
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final ProgressTracker followers;
  private final PendingWrites pending;
  private final WriteStream stream;
  private final KeyObservers observers;
  private final RecentChanges recentChanges;
  private final DemandMeter demand;
  private final Eviction eviction;

  ShortcutExecution(
      ReplicaState replica,
      ReplicaContext context,
      ProgressTracker followers,
      PendingWrites pending,
      WriteStream stream,
      KeyObservers observers,
      RecentChanges recentChanges) {
    this.replica = replica;
    this.context = context;
    this.followers = followers;
    this.pending = pending;
    this.stream = stream;
    this.observers = observers;
    this.recentChanges = recentChanges;
    this.demand = replica.demand();
    this.eviction = context.eviction();
  }

  ShortcutOutcome execute(RequestRun run, int index, Shortcut shortcut, Deferral deferral) {
    boolean mayWrite = run.mayWrite();
    if (mayWrite && !admitsWrite(run.origin().levels(), run.command())) {
      return ShortcutOutcome.DECLINED;
    }
    SegmentCopy copy = replica.ownCopy();
    DatabaseMap databases = copy.census().databases();
    boolean settled = !pending.hasUncommitted();
    if ((!settled && pending.mayChangeDatabases(databases.isStored()))
        || (databases != DatabaseMap.INITIAL && isStale(run, index, databases))) {
      return ShortcutOutcome.DECLINED;
    }
    ShortcutKey key = context.shortcutKey();
    PackedArguments arguments = run.arguments(index, key.arguments());
    run.storedKey(
        index,
        databases.spaceOf(run.origin().context().database()),
        key.begin(copy, settled ? null : pending, recentChanges, context.now()));
    try {
      Reply reply = shortcut.run(arguments, key);
      if (reply == null) {
        return ShortcutOutcome.DECLINED;
      }
      if (key.isChanged()) {
        return write(run, index, arguments, reply, deferral);
      }
      count(run, key, arguments, reply, mayWrite);
      run.setReply(index, reply);
      return ShortcutOutcome.ANSWERED;
    } catch (DamagedEntryException | StoreFailedException reportedByTheEvaluation) {
      return ShortcutOutcome.DECLINED;
    }
  }

  private static boolean isStale(RequestRun run, int index, DatabaseMap databases) {
    return databases.generation(run.segment(index)) > run.origin().context().layoutVersion();
  }

  /** Stricter than admission control, {@link CommandExecution#denial} and eviction together. */
  private boolean admitsWrite(Levels levels, Command command) {

    return levels.write() == WriteLevel.QUORUM
        && pending.isLight(context.settings())
        && !followers.hasShortage()
        && !context.peers().hasShortage()
        && !stream.awaitsPassingBatch()
        && !observers.hasAny()
        && !context.output().isDiskBacklogged()
        && !replica.ownCopy().snapshots().any()
        && (!command.is(CommandFlag.DENYOOM) || eviction.admitsAtOnce(context.nanos()));
  }

  private ShortcutOutcome write(
      RequestRun run, int index, PackedArguments arguments, Reply reply, Deferral deferral) {
    ShortcutKey key = context.shortcutKey();
    boolean atOnce = stream.commitsAtOnce();
    // A queued write must not meet a damaged entry later, and a value with pages must free them.
    boolean replaceable =
        (atOnce && replica.ownCopy().census().hasOnlySmallEntries())
            || (key.isReplaceable() && !pending.queue().mayHavePagedValueOf(key.stored()));
    if (!replaceable || eviction.isLargeWrite(key.changedBytes())) {
      return ShortcutOutcome.DECLINED;
    }
    if (observers.isTracked()) {
      observers
          .feed()
          .publish(
              ChangeNotice.Kind.CHANGED,
              run.origin().context().tracker(),
              List.of(Key.of(arguments.get(RequestRun.KEY))));
    }
    if (atOnce) {
      run.setReply(index, Objects.requireNonNullElse(stream.commit(key), reply));
    } else {
      stream.queue(key, new Waiter(reply, /* wrote= */ true, deferral.receiverOf(index)));
    }
    count(run, key, arguments, reply, /* mayWrite= */ true);
    return atOnce ? ShortcutOutcome.ANSWERED : ShortcutOutcome.DEFERRED;
  }

  private void count(
      RequestRun run, ShortcutKey key, PackedArguments arguments, Reply reply, boolean mayWrite) {
    demand.served(arguments, reply, mayWrite);
    if (mayWrite) {
      demand.written(key.changedBytes(), /* entries= */ 1);
    }
    if (eviction.observesUse()) {
      eviction.used(
          replica.segment(),
          key.stored().keyHash,
          key.changedBytes(),
          run.origin().context().touches(),
          context.nanos());
    }
  }
}
