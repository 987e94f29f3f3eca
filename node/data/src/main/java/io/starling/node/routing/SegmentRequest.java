package io.starling.node.routing;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandServices;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Outgrown;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One command for one segment.
 *
 * @param segment that holds all of its keys
 * @param arguments the command as the client sent it, its name first; a command that the client
 *     sent for several segments comes as one request for each, with the keys that lie there
 * @param levels how many copies must hold what it writes, and which copy it may read
 * @param connection number of the client's connection: requests of one connection for one segment
 *     are evaluated in the order in which they were submitted; or {@link #UNORDERED}
 * @param command what the arguments name, looked up once for all who ask on its way; null if
 *     nothing
 * @param context the database and user of the connection
 */
public record SegmentRequest(
    int segment,
    List<byte[]> arguments,
    Levels levels,
    long connection,
    @Nullable Command command,
    ClientContext context) {
  /** The request may be evaluated before earlier ones, and after later ones. */
  public static final long UNORDERED = 0;

  /** A request of a connection. */
  public SegmentRequest(int segment, List<byte[]> arguments, Levels levels, long connection) {
    this(
        segment,
        arguments,
        levels,
        connection,
        CommandTable.forSegment(arguments),
        ClientContext.DEFAULT);
  }

  /** A request whose place among others does not matter. */
  public SegmentRequest(int segment, List<byte[]> arguments, Levels levels) {
    this(segment, arguments, levels, UNORDERED);
  }

  /** The same request, further on its way to an answer. */
  public SegmentRequest with(FollowerRead followerRead) {
    return new SegmentRequest(
        segment, arguments, levels.with(followerRead), connection, command, context);
  }

  /** The same request for another database or user. */
  public SegmentRequest in(ClientContext other) {
    return new SegmentRequest(segment, arguments, levels, connection, command, other);
  }

  /** Evaluates it on a copy of its segment; never throws because of what a client sent. */
  public Reply evaluate(SegmentView view) {
    view.setContext(context);
    if (view.enterSegment(segment) > context.layoutVersion() && !takesAnyLayout()) {
      view.services().evaluated(segment, command, 0, 0);
      return Misrouted.STALE;
    }

    int savepoint = view.savepoint();
    CommandServices services = view.services();
    long began = services.evaluating(segment, command);
    try {
      if (context.roams() && namesForeignKey(view)) {
        return Outgrown.REPLY;
      }
      Reply reply = CommandTable.evaluate(command, view, arguments);
      view.finish();
      return reply;
    } catch (LimitExceededException exceeded) {
      view.rollBackTo(savepoint);
      if (exceeded.code() == ErrorCode.CROSSSLOT || exceeded.code() == ErrorCode.TRYAGAIN) {
        // It met a key of another segment, or a lock.
        services.scriptStatistics().discard();
      }
      return exceeded.code() == ErrorCode.CROSSSLOT && context.roams()
          ? Outgrown.REPLY
          : Reply.failure(exceeded.code(), String.valueOf(exceeded.getMessage()));
    } finally {
      services.evaluated(segment, command, view.workUnits(), began);
    }
  }

  /** Whether it is evaluated even if an outdated layout has routed it. */
  public boolean takesAnyLayout() {
    return isMonitoring()
        || isTransactionStep()
        || (command != null && command.has(Trait.WATCH_TOKEN) && arguments.size() == 2);
  }

  /** A script's keys are checked as it uses them. */
  private boolean namesForeignKey(SegmentView view) {
    return !is(CommandFlag.NO_MANDATORY_KEYS) && !keys().stream().allMatch(view::holds);
  }

  /** Whether its segment owns all keys that it names. */
  public boolean isAtOwner(SegmentLayout layout) {
    return keys().stream().allMatch(key -> layout.segmentOfKey(key) == segment);
  }

  /** None if it is malformed. */
  private List<byte[]> keys() {
    return command != null && command.accepts(arguments.size())
        ? command.keys().keysOf(arguments)
        : List.of();
  }

  /**
   * The same request for another layout. It goes to the owner of its first key, and {@linkplain
   * ClientContext#roams roams} unless it needs only that segment for certain. One without keys, or
   * with a watch, keeps its segment.
   */
  public SegmentRequest reroutedBy(SegmentLayout layout) {
    List<byte[]> keys = keys();
    boolean transaction = command != null && command.has(Trait.CARRIES_TRANSACTION);
    boolean stays =
        keys.isEmpty() || (transaction && !TransactionRequests.tokenOf(arguments).isEmpty());
    int owner = stays ? segment : layout.segmentOfKey(keys.getFirst());
    boolean roams =
        transaction
            || is(CommandFlag.NO_MANDATORY_KEYS)
            || keys.stream().anyMatch(key -> layout.segmentOfKey(key) != owner);
    ClientContext routed = context.routedBy(layout.version());
    return new SegmentRequest(
        owner, arguments, levels, connection, command, roams ? routed.roaming() : routed);
  }

  /** The first key that it names; null if it names none or is malformed. */
  public byte @Nullable [] firstKey() {
    return command != null && command.accepts(arguments.size())
        ? command.keys().firstKey(arguments)
        : null;
  }

  /** Whether its command is known, and has this flag. A script that may write counts as WRITE. */
  public boolean is(CommandFlag flag) {
    return command != null
        && (command.is(flag) || (flag == CommandFlag.WRITE && command.isWritingScript()));
  }

  /** Whether it should wait for eviction. A script may need memory, but is not refused up front. */
  public boolean mayNeedMemory() {
    return command != null && (command.is(CommandFlag.DENYOOM) || command.isWritingScript());
  }

  /** Unless it is known to change nothing: if its fate is unknown it must not be sent again. */
  public boolean mayWrite() {
    return !is(CommandFlag.READONLY);
  }

  /** Whether INFO or an idle waiter sent it. It then counts in no load, latency or error figure. */
  public boolean isMonitoring() {
    return command != null && command.has(Trait.UNMETERED);
  }

  public boolean isTransactionStep() {
    return command != null && command.has(Trait.TRANSACTION_STEP);
  }

  /** Whether it has a node told of every change from now on. */
  public boolean subscribesToChanges() {
    return command != null && command.has(Trait.SUBSCRIBES_TO_CHANGES);
  }

  /** Whether it only counts keys for INFO. */
  public boolean isStatistics() {
    return command != null && command.has(Trait.STATISTICS);
  }
}
