package io.starling.node.command.blocking;

import static io.starling.node.command.CommandFlags.EDIT_SLOW;
import static io.starling.node.command.CommandFlags.READ_SLOW;
import static io.starling.node.command.spec.Keys.NO_KEYS;
import static io.starling.node.command.spec.Trait.CARRIES_BLOCKING_COMMAND;
import static io.starling.node.command.spec.Trait.TRIAL;
import static io.starling.node.command.spec.Trait.UNMETERED;

import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.Effect;
import io.starling.node.command.Misrouted;
import io.starling.node.command.NestedEvaluator;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.Interest;
import io.starling.node.command.observe.WaitQueues;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates {@link WaitRequest}s at the primary. Finding nothing and registering are one step. */
public final class BlockingAttempts {
  private static final Reply STREAM_GONE =
      Reply.failure(ErrorCode.UNBLOCKED, "the stream key no longer exists");
  private static final Reply GROUP_GONE =
      Reply.failure(
          ErrorCode.NOGROUP, "the consumer group this client was blocked on no longer exists");

  /** A waiter does not queue for such a lock, so that its timeout can still end it. */
  private static final Reply HELD =
      Reply.failure(ErrorCode.TRYAGAIN, "the awaited key is in use by a large request");

  private final NestedEvaluator nested;

  public BlockingAttempts(NestedEvaluator nested) {
    this.nested = nested;
  }

  public List<Command> internal() {
    int arity = -(WaitRequest.HEADER_ARGUMENTS + 1);
    return Stream.of(
            Access.rows(
                WaitRequest.ATTEMPT, arity, NO_KEYS, this::attempt, CARRIES_BLOCKING_COMMAND),
            CommandGroup.INTERNAL.of(
                Row.internal(WaitRequest.RENEW, arity, READ_SLOW, this::renew)
                    .traits(UNMETERED, TRIAL),
                Row.internal(KeepAlive.NAME, 2, READ_SLOW, KeepAlive::evaluate).traits(UNMETERED),
                Row.internal(WaitRequest.CANCEL, arity, READ_SLOW, BlockingAttempts::cancel)
                    .traits(UNMETERED),
                Row.internal(WaitRequest.RECALL, arity, EDIT_SLOW, BlockingAttempts::recall)))
        .flatMap(List::stream)
        .toList();
  }

  private Reply attempt(SegmentView view, List<byte[]> arguments) {
    WaitRequest request = WaitRequest.decode(arguments);
    BlockingCall call = callOf(request);
    if (call.leavesReceipt() && Receipts.isSettled(view, request)) {
      return Reply.failure(ErrorCode.TRYAGAIN, "the attempt was given up before it arrived");
    }
    if (hasMovedKey(view, call)) {
      return Misrouted.KEY_MOVED;
    }
    return request.hasTicket()
        ? laterAttempt(view, request, call)
        : withReceipt(view, request, call, firstAttempt(view, request, call));
  }

  /** A key that a transfer holds may be arriving here. */
  private static boolean hasMovedKey(SegmentView view, BlockingCall call) {
    if (view.layout().version() > 0) {
      for (byte[] key : call.keys()) {
        DatabaseKey name = new DatabaseKey(view.context().database(), Key.of(key));
        if (!view.primary().isHeldByLargeRequest(name) && !view.holds(key)) {
          return true;
        }
      }
    }
    return false;
  }

  private static Reply withReceipt(
      SegmentView view, WaitRequest request, BlockingCall call, Reply reply) {
    if (call.leavesReceipt() && (reply instanceof Reply.Array || reply instanceof Reply.Bulk)) {
      Receipts.store(view, request, reply);
    }
    return reply;
  }

  private Reply laterAttempt(SegmentView view, WaitRequest request, BlockingCall call) {
    WaitQueues waits = view.primary().waits();
    Interest interest = interest(view, request, call);
    waits.register(interest);
    if (!call.readsStreams() && awaitsSilentWaiter(view, interest)) {
      return new WaitRequest.Blocked(0, request).toReply();
    }
    if (!call.readsStreams() && offersEarlierKey(view, interest)) {
      return HELD;
    }
    int savepoint = view.savepoint();
    Reply reply = retry(view, request.type(), call, interest);
    if (reply != null) {
      // The receipt may still outgrow the turn, and then the waiter keeps its place.
      Reply stored = withReceipt(view, request, call, reply);
      waits.served(interest);
      return stored;
    }
    // An empty group read notes the time. Two groups would wake each other with that forever.
    view.rollBackTo(savepoint);
    waits.endTurns(interest);
    return isHeld(view, interest) ? HELD : new WaitRequest.Blocked(0, request).toReply();
  }

  /**
   * A pop must not take from a later key while a waiter that may be gone has the turn at an earlier
   * one.
   */
  private static boolean awaitsSilentWaiter(SegmentView view, Interest interest) {
    WaitQueues waits = view.primary().waits();
    for (DatabaseKey key : interest.keys().subList(0, interest.keys().size() - 1)) {
      if (waits.hasTurn(interest, key)) {
        return false;
      }
      if (!waits.mayTake(interest, key) && waits.isTurnSilent(interest, key)) {
        waits.wakeAfterTurn(interest, key);
        return true;
      }
    }
    return false;
  }

  /**
   * A waiter loses its turn while a large request holds the key, and may be gone since. A new turn
   * shows that.
   */
  private static boolean offersEarlierKey(SegmentView view, Interest interest) {
    WaitQueues waits = view.primary().waits();
    return interest.keys().subList(0, interest.keys().size() - 1).stream()
        .takeWhile(key -> !waits.hasTurn(interest, key))
        .anyMatch(
            key -> !view.primary().isHeldByLargeRequest(key) && waits.offerToFirst(interest, key));
  }

  private Reply firstAttempt(SegmentView view, WaitRequest request, BlockingCall call) {
    int savepoint = view.savepoint();
    Reply reply = nested.evaluate(view, call.command(), call.arguments());
    Effect.Block block = blockOf(view);
    if (block == null) {
      if (Guard.stops(request.ticket(), view.quietNanos(call.keys()))) {
        view.rollBackTo(savepoint);
        return Guard.LOOK_BACK;
      }
      return reply;
    }
    WaitQueues waits = view.primary().waits();
    WaitRequest next =
        new WaitRequest(
            request.waiter(),
            request.attempt(),
            waits.nextTicket(view.nowMillis()),
            block.type(),
            block.retry());
    waits.register(interest(view, next, call));
    return new WaitRequest.Blocked(block.timeoutMillis(), next).toReply();
  }

  /**
   * Evaluates the command for the keys that have its type and whose turn it has; null if it still
   * blocks.
   */
  private @Nullable Reply retry(
      SegmentView view, ValueType type, BlockingCall call, Interest interest) {
    List<Integer> ready = new ArrayList<>();
    for (int i = 0; i < call.keyCount(); i++) {
      DatabaseKey key = new DatabaseKey(view.context().database(), Key.of(call.keys().get(i)));
      if (view.primary().isHeldByLargeRequest(key)) {
        // A transfer is short, so a pop keeps the order of its keys and waits for it.
        if (!call.readsStreams() && view.primary().isChangingLayout()) {
          break;
        }
        continue;
      }
      boolean hasType = view.typeOf(key) == type;
      if (!hasType && call.readsAsGroup()) {
        return STREAM_GONE;
      }
      if (hasType && view.primary().waits().mayTake(interest, key)) {
        ready.add(i);
      }
    }
    if (ready.isEmpty()) {
      return null;
    }
    Reply reply = nested.evaluate(view, call.command(), call.narrowedTo(ready));
    if (reply instanceof Reply.Failure failure && failure.code() == ErrorCode.NOGROUP) {
      return GROUP_GONE;
    }
    return blockOf(view) == null ? reply : null;
  }

  /** It changes nothing, so that a failover never leaves an idle waiter with UNKNOWN. */
  private Reply renew(SegmentView view, List<byte[]> arguments) {
    WaitRequest request = WaitRequest.decode(arguments);
    BlockingCall call = callOf(request);
    if (hasMovedKey(view, call)) {
      return Misrouted.KEY_MOVED;
    }
    Interest interest = interest(view, request, call);
    view.primary().waits().register(interest);
    Finding finding =
        call.readsStreams() ? tryStreams(view, call, interest) : lookAtTypes(view, interest);
    // A renewal may be evaluated several times, so that of an empty line must not look like a
    // waiter's.
    if (finding == Finding.READY
        && !call.readsStreams()
        && !request.attempt().equals(AttemptId.NOBODY)) {
      interest.keys().forEach(each -> view.primary().waits().renewTurn(interest, each));
    }
    boolean held = finding != Finding.READY && isHeld(view, interest);
    // No attempt will follow.
    if (held || (request.shared() && finding != Finding.READY)) {
      view.primary().waits().endTurns(interest);
    }
    if (held) {
      return HELD;
    }
    return request.shared()
        ? Findings.of(view, List.of(finding)).toReply()
        : Reply.number(finding.code());
  }

  private static Finding lookAtTypes(SegmentView view, Interest interest) {
    Finding finding = Finding.EMPTY;
    for (DatabaseKey key : interest.keys()) {
      ValueType type = view.primary().isHeldByLargeRequest(key) ? null : view.typeOf(key);
      if (type == interest.type()) {
        WaitQueues waits = view.primary().waits();
        if (waits.mayTake(interest, key)) {

          return Finding.READY;
        }
        // A node may have lines, and so know this finding, before the segment has their level.
        boolean silent =
            (interest.shared() || view.featureLevel() >= FeatureLevel.ELASTIC)
                && waits.isTurnSilent(interest, key);
        finding =
            silent || finding == Finding.BEHIND_SILENT_WAITER
                ? Finding.BEHIND_SILENT_WAITER
                : Finding.AWAITS_TURN;
      } else if (type != null && interest.shared()) {
        finding = Finding.OTHER_TYPE;
      }
    }
    return finding;
  }

  /** Reads one entry of each stream, and undoes that. */
  private Finding tryStreams(SegmentView view, BlockingCall call, Interest interest) {
    int savepoint = view.savepoint();
    boolean ready = retry(view, ValueType.STREAM, call.forOneEntry(), interest) != null;
    view.rollBackTo(savepoint);
    return ready ? Finding.READY : Finding.EMPTY;
  }

  private static boolean isHeld(SegmentView view, Interest interest) {
    return interest.keys().stream().anyMatch(view.primary()::isHeldByLargeRequest);
  }

  private static Reply recall(SegmentView view, List<byte[]> arguments) {
    WaitRequest request = WaitRequest.decode(arguments);
    if (!request.hasTicket()) {
      // A first attempt may have registered, with a ticket that its node never got.
      view.primary().waits().remove(request.waiter());
    }
    return Receipts.recall(view, request);
  }

  private static Reply cancel(SegmentView view, List<byte[]> arguments) {
    view.primary().waits().remove(WaitRequest.decode(arguments).waiter());
    return Reply.OK;
  }

  private BlockingCall callOf(WaitRequest request) {
    Command command = nested.resolve(request.command());
    if (command == null
        || !command.is(CommandFlag.BLOCKING)
        || !command.accepts(request.command().size())) {
      throw RefusedException.syntaxError();
    }
    BlockingCall call = BlockingCall.of(command, request.command());
    if (request.shared() && (call.keyCount() != 1 || call.readsStreams())) {
      throw RefusedException.syntaxError();
    }
    return call;
  }

  private static Interest interest(SegmentView view, WaitRequest request, BlockingCall call) {
    int database = view.context().database();
    List<DatabaseKey> keys =
        call.keys().stream().map(key -> new DatabaseKey(database, Key.of(key))).distinct().toList();
    if (call.readsAsGroup()) {
      return new Interest(
          request.waiter(),
          request.ticket(),
          keys,
          "group " + call.group(),
          null,
          /* shared= */ false);
    }
    // XREAD takes nothing away, so each reader has a queue of its own.
    String queue = call.readsStreams() ? request.waiter().toString() : request.type().name();
    return new Interest(
        request.waiter(), request.ticket(), keys, queue, request.type(), request.shared());
  }

  private static Effect.@Nullable Block blockOf(SegmentView view) {
    for (Effect effect : view.effects()) {
      if (effect instanceof Effect.Block block) {
        return block;
      }
    }
    return null;
  }
}
