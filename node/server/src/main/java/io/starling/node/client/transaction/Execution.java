package io.starling.node.client.transaction;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.CommandQueue;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.Interceptor;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.QueuedDispatch;
import io.starling.node.client.connection.ReadTracking;
import io.starling.node.client.keys.KeyRouting;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.reply.ReplyBuffer;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One EXEC. All that a segment can evaluate goes there as one request, or becomes one transaction
 * across segments. If that succeeds, the commands that need the connection run in their order, and
 * the replies are merged. Each pass over a long queue takes several turns of the loop.
 */
final class Execution implements ReplyReceiver {
  /** Flags of a step: the segment evaluates it, or the connection. SELECT has both. */
  private static final int REMOTE = 1;

  private static final int LOCAL = 2;

  /** Connection commands have no work budget, so the loop serves others after this many. */
  private static final int LOCAL_STEPS_PER_TURN = 64;

  /** A few milliseconds of any pass. */
  private static final int STEPS_PER_TURN = 8_192;

  private final Connection connection;
  private final QueuedDispatch dispatch;
  private final CrossSegment across;
  private final CommandQueue queue;
  private final @Nullable ClientWatch watch;
  private final ReplyReceiver receiver;
  private final long arrivedNanos;

  /** The flags of each command; none if it has failed the checks at EXEC. */
  private final byte[] steps;

  /** The replies to those that have failed them, in order. */
  private final Queue<Reply> refusals = new ArrayDeque<>(0);

  /** Null if no command needs a segment. */
  private @Nullable ExecRequest request;

  private List<Reply> fromSegment = List.of();

  /** Null as long as all replies are those of the segment. */
  private @Nullable ReplyBuffer merged;

  private long localReplyBytes;

  /** The segments time the transaction as a whole. The commands that are not FAST share that. */
  private long ownNanos;

  private int sharers;
  private int planned;
  private int announced;
  private int started;
  private int completed;
  private int taken;
  private boolean merging;
  private boolean paused;

  Execution(
      Connection connection,
      CrossSegment across,
      CommandQueue queue,
      @Nullable ClientWatch watch,
      ReplyReceiver receiver) {
    this.connection = connection;
    this.dispatch = connection.queued();
    this.across = across;
    this.queue = queue;
    this.watch = watch;
    this.receiver = receiver;
    this.arrivedNanos = connection.clock().heardNanos();
    this.steps = new byte[queue.size()];
  }

  static Reply aborted(Reply cause) {
    return cause instanceof Reply.Failure failure
        ? Reply.failure(
            ErrorCode.EXECABORT,
            "Transaction discarded because of: "
                + (failure.code() == ErrorCode.ERR ? failure.text() : failure.line()))
        : cause;
  }

  /** Checks the commands again, and runs them. */
  void start(SegmentLayout layout) {
    if (needsSegment()) {
      boolean goesAcross =
          queue.messageBytes() > Limits.REQUEST_BYTES_MAX && across.isAvailable(connection);
      request =
          new ExecRequest(
              layout,
              queue,
              watch == null ? Collections.emptySortedMap() : watch.tokens(),
              !goesAcross);
    }
    plan();
  }

  private boolean needsSegment() {
    for (int i = 0; i < queue.size(); i++) {
      if (!(queue.command(i).scope() instanceof ExecutionScope.ByConnection)) {
        return true;
      }
    }
    return watch != null;
  }

  private void plan() {
    long workBefore = connection.work().units();
    for (int left = STEPS_PER_TURN; planned < steps.length; planned++) {
      if (left-- == 0 || connection.work().fillsTurnSince(workBefore)) {
        pause(this::plan);
        return;
      }
      Command command = queue.command(planned);
      List<byte[]> arguments = queue.arguments(planned);
      Reply refusal = dispatch.refusal(command, arguments);
      if (refusal == null) {
        steps[planned] = plan(command, arguments);
      } else if (paused) {
        // The earlier commands may have passed under other permissions.
        fail(aborted(refusal));
        return;
      } else {
        refusals.add(refusal);
      }
      if (steps[planned] != REMOTE && merged == null) {
        merged = new ReplyBuffer();
      }
    }
    Reply refusal = request == null ? null : refusal(request);
    if (refusal == null) {
      announce();
    } else {
      fail(refusal);
    }
  }

  private byte plan(Command command, List<byte[]> arguments) {
    List<byte[]> rewritten =
        request == null ? arguments : dispatch.rewrite(queue, command, arguments);
    boolean selects = command.has(Trait.SELECT);
    if (request == null
        || !NestedCommands.EVALUATOR.supports(command)
        || (selects && connection.mode() == PortMode.CLUSTER)) {
      return LOCAL;
    }
    sharers += command.is(CommandFlag.FAST) ? 0 : 1;
    request.add(planned, command, arguments, rewritten);
    return (byte) (selects ? REMOTE | LOCAL : REMOTE);
  }

  /** Goes on in a later turn. Only before anything has run. */
  private void pause(Runnable goOn) {
    paused = true;
    connection.holdUntilAnswered();
    connection.schedule(
        () -> {
          if (connection.isOpen()) {
            goOn.run();
          } else {
            fail(aborted(Arguments.error("the connection was closed")));
          }
        },
        Duration.ZERO);
  }

  private @Nullable Reply refusal(ExecRequest remote) {
    if (!across.isAvailable(connection)) {
      Reply misrouted = connection.misrouting(remote.keys(), remote.access());
      // A group can part keys that share a slot.
      if (misrouted != null || (remote.spansSegments() && remote.layoutVersion() == 0)) {
        return misrouted == null ? KeyRouting.CROSS_SLOT : misrouted;
      }
    }
    if (watch != null && watch.isBroken()) {
      return Reply.NIL_ARRAY;
    }
    Reply tooLarge =
        connection.settings().takesLargeRequests() ? null : Limits.refusal(remote.forSegment());
    return tooLarge == null ? null : aborted(tooLarge);
  }

  private void announce() {
    for (int left = STEPS_PER_TURN; announced < steps.length; announced++) {
      if (left-- == 0) {
        pause(this::announce);
        return;
      }
      if ((steps[announced] & LOCAL) != 0) {
        connection.holdUntilAnswered();
      }
      if (steps[announced] != 0) {
        dispatch.started(queue.command(announced), queue.arguments(announced));
      }
    }
    if (request == null) {
      merge();
    } else {
      send(request);
    }
  }

  private void send(ExecRequest remote) {
    List<byte[]> arguments = remote.spansSegments() ? null : remote.forSegment();
    if (arguments == null || across.isLarge(connection, arguments)) {
      runAcrossSegments(remote);
      return;
    }
    boolean mayLeave = remote.mayUseOtherKeys() && across.isAvailable(connection);
    if (mayLeave) {
      connection.holdUntilAnswered();
    }
    connection.session().accesses(remote.segment());
    connection
        .session()
        .router()
        .submit(
            connection
                .session()
                .requestToPrimary(remote.segment(), arguments)
                .in(connection.session().context().routedBy(remote.layoutVersion())),
            new Interceptor(
                this,
                reply -> {
                  if (mayLeave && ForeignKey.is(reply)) {
                    runAcrossSegments(remote);
                  } else {
                    receive(reply);
                  }
                }));
  }

  private void runAcrossSegments(ExecRequest remote) {
    across.run(
        connection,
        remote.forDriver(),
        remote.watches(),
        new Interceptor(
            this,
            reply -> {
              if (watch != null) {
                watch.cancel();
              }
              receive(reply);
            }));
  }

  @Override
  public void receive(Reply reply) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      fromSegment = items;
      merge();
    } else if (reply instanceof Reply.Failure failure) {
      // The others keep their codes, by which clients decide whether to retry.
      fail(
          switch (failure.code()) {
            case ERR, OOM, DISKFULL, NOREPLICAS -> aborted(failure);
            default -> failure;
          });
    } else {
      receiver.receive(reply);
    }
  }

  @Override
  public void took(long nanos) {
    ownNanos += nanos;
    receiver.took(nanos);
  }

  @Override
  public boolean reserve(long replyBytes) {
    return receiver.reserve(replyBytes);
  }

  private void fail(Reply reply) {
    if (watch != null) {
      watch.cancel();
    }
    receiver.receive(reply);
  }

  /** Goes on until a local command answers later. A loop, since most answer at once. */
  private void merge() {
    if (merging) {
      return;
    }
    merging = true;
    int localSteps = 0;
    int left = STEPS_PER_TURN;
    while (started == completed && started < steps.length) {
      if (left-- == 0 || ((steps[started] & LOCAL) != 0 && ++localSteps > LOCAL_STEPS_PER_TURN)) {
        connection.flushStatistics();
        connection.schedule(this::merge, Duration.ZERO);
        break;
      }
      run(started++);
    }
    merging = false;
    if (completed == steps.length) {
      ReadTracking tracking = connection.session().tracking();
      if (tracking != null && localReplyBytes > 0) {
        tracking.afterTransaction();
      }
      receiver.receive(new Reply.Array(merged == null ? fromSegment : merged.toList()));
    }
  }

  private void run(int index) {
    int step = steps[index];
    Command command = queue.command(index);
    List<byte[]> arguments = queue.arguments(index);
    Reply known = step == 0 ? refusals.remove() : step == LOCAL ? null : fromSegment.get(taken++);
    if (known != null && (step & LOCAL) == 0) {
      complete(command, arguments, known);
    } else if (known == null && localReplyBytes > Limits.REPLY_BYTES_MAX) {
      complete(
          command, arguments, Arguments.error("not run: the transaction's reply is too large"));
    } else {
      dispatch.run(
          command,
          arguments,
          reply -> {
            localReplyBytes += ReplyWriter.sizeOf(reply);
            complete(command, arguments, reply);
            merge();
          });
    }
  }

  private void complete(Command command, List<byte[]> arguments, Reply reply) {
    completed++;
    if (merged != null) {
      merged.add(reply);
    }
    boolean shares = (steps[completed - 1] & REMOTE) != 0 && !command.is(CommandFlag.FAST);
    dispatch.completed(command, arguments, reply, arrivedNanos, shares ? ownNanos / sharers : 0);
  }
}
