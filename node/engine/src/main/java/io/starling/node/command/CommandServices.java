package io.starling.node.command;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Key;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a node provides to the commands that one of its event loops evaluates. A {@code work}
 * parameter receives the cost of pattern matching, as {@link SegmentView#charge} does.
 */
public interface CommandServices {
  CommandServices DEFAULT = new CommandServices() {};

  /** About how many clients a publication will reach. */
  default long subscriberEstimate(byte[] channel, boolean sharded, LongConsumer work) {
    return 0;
  }

  /** Tells a blocked client's node to try again. The message may be lost. */
  default void wake(WaiterId waiter) {}

  /** Sends a notice ahead of this loop's later replies to that node. It may be lost. */
  default void sendNotice(NodeId to, ChangeNotice notice) {}

  /** A script of one of this node's connections has read keys that its transaction has locked. */
  default void trackReads(long tracker, List<Key> keys) {}

  /** Whether this command is among the {@link NodeQueries}. */
  default boolean hasQuery(Command command) {
    return false;
  }

  /** Answers such a command. It may wait for other nodes, so only a worker can. */
  default Reply query(Command command, List<byte[]> arguments) {
    throw Outgrown.exception();
  }

  /** Whether a live import keeps {@link SegmentView#nowMillis} in the past. */
  default boolean isClockHeld() {
    return false;
  }

  /** Whether a tool evaluates commands on a copy of its own, where only {@link #limits} apply. */
  default boolean isOffline() {
    return false;
  }

  default LargeLimits limits() {
    return LargeLimits.DEFAULT;
  }

  /** What a primary does with the strings that are set. */
  default Compression compression() {
    return Compression.NO;
  }

  /** See {@link Pages#pageBytes}. */
  default int pageBytes() {
    return Pages.PAGE_BYTES;
  }

  /**
   * Publishes the messages and keyspace events of a committed request.
   *
   * @param delivered if not null, runs in this event loop when the responsive nodes have them
   */
  default void publish(List<Effect> effects, @Nullable Runnable delivered) {
    if (delivered != null) {
      delivered.run();
    }
  }

  /** Whether keyspace events of this class are wanted. */
  default boolean notifies(EventClass eventClass) {
    return false;
  }

  /** Whether keyspace events of any class may be wanted. */
  default boolean notifiesAny() {
    return Stream.of(EventClass.values()).anyMatch(this::notifies);
  }

  default long encoding(EncodingParameter parameter) {
    return parameter.defaultValue();
  }

  /**
   * Why the user may not run a command that a script calls, as the text of an ERR reply; null if it
   * may. Records a denial in the ACL log. The command's arity must have been checked.
   */
  default @Nullable String scriptDenial(
      String user, Command command, List<byte[]> arguments, LongConsumer work) {
    return null;
  }

  /** Whether the user may run this command on any key, as the patterns of SORT require. */
  default boolean mayReadAllKeys(String user, List<byte[]> arguments, LongConsumer work) {
    return true;
  }

  /** As {@link #scriptDenial}, without a record in the ACL log. */
  default boolean permits(String user, Command command, List<byte[]> arguments, LongConsumer work) {
    return true;
  }

  default ScriptStatistics scriptStatistics() {
    return ScriptStatistics.NONE;
  }

  /** That of the node. A command asks its {@link SegmentView#layout view} instead. */
  default KnownLayout layouts() {
    return new KnownLayout(new SegmentLayout(1));
  }

  /** The scripts and functions, compiled for this loop. */
  default Programs programs() {
    throw new RefusedException("this node has no script engine");
  }

  /** A request for one segment begins. Returns the value to pass to {@link #evaluated}. */
  default long evaluating(int segment, @Nullable Command command) {
    return 0;
  }

  /** A request for one segment has done so many units of work in this loop. */
  default void evaluated(int segment, @Nullable Command command, long units, long began) {}

  /** The CPU time of the latest evaluation, measured or estimated; 0 if it was cheap. */
  default long evaluationNanos() {
    return 0;
  }

  /** Like {@link #evaluating}, for the coordinator of a transaction across segments. */
  default long coordinating() {
    return 0;
  }

  /** Like {@link #evaluated}, with the result of {@link #coordinating}. */
  default void coordinated(List<Integer> segments, long units, long began) {}

  default TurnLimits turnLimits() {
    return TurnLimits.DEFAULT;
  }

  /** Whether a request that can become large has held this loop for long enough. */
  default boolean isTurnOver() {
    return false;
  }

  /**
   * For a request below feature level 3: throws {@link LimitExceededException} if it puts the
   * leases of this loop at risk.
   */
  default void checkDeadline() {}

  /** See {@link PrimaryState#beginSnapshot}. */
  default Reply beginSnapshot(long id, SegmentCut cut) {
    throw new RefusedException("this node cannot take snapshots");
  }
}
