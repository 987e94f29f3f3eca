package io.starling.node.client.transaction;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.CommandQueue;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.Interceptor;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.keys.KeyRouting;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One EXEC. All that a segment can evaluate goes there as one request, or becomes one transaction
 * across segments. If that succeeds, the commands that need the connection run in their order, and
 * the replies are merged.
 */
final class Execution implements ReplyReceiver {
  /**
   * @param refusal its reply if it has failed the checks at EXEC
   * @param remote whether the segment evaluates it
   * @param local whether the connection does; SELECT is evaluated by both
   */
  private record Step(
      Command command,
      List<byte[]> arguments,
      @Nullable Reply refusal,
      boolean remote,
      boolean local) {}

  /** Connection commands have no work budget, so the loop serves others after this many. */
  private static final int LOCAL_STEPS_PER_TURN = 64;

  private final Connection connection;
  private final CrossSegment across;
  private final @Nullable ClientWatch watch;
  private final ReplyReceiver receiver;
  private final long arrivedNanos;
  private final boolean needsSegment;
  private final Iterator<CommandQueue.Queued> unplanned;
  private final List<Step> steps = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private Iterator<Reply> fromSegment = Collections.emptyIterator();
  private long localReplyBytes;
  private int started;
  private boolean merging;
  private boolean paused;

  Execution(
      Connection connection,
      CrossSegment across,
      List<CommandQueue.Queued> commands,
      @Nullable ClientWatch watch,
      ReplyReceiver receiver) {
    this.connection = connection;
    this.across = across;
    this.watch = watch;
    this.receiver = receiver;
    this.arrivedNanos = connection.clock().heardNanos();
    this.needsSegment =
        watch != null
            || commands.stream()
                .anyMatch(
                    queued -> !(queued.command().scope() instanceof ExecutionScope.ByConnection));
    this.unplanned = commands.iterator();
  }

  private Step plan(Command command, List<byte[]> arguments) {
    Reply refusal = connection.queued().refusal(command, arguments);
    boolean selects = command.has(Trait.SELECT);
    boolean remote =
        refusal == null
            && needsSegment
            && NestedCommands.EVALUATOR.supports(command)
            && !(selects && connection.mode() == PortMode.CLUSTER);
    boolean local = refusal == null && (selects || !remote);
    return new Step(command, arguments, refusal, remote, local);
  }

  static Reply aborted(Reply cause) {
    return cause instanceof Reply.Failure failure
        ? Reply.failure(
            ErrorCode.EXECABORT,
            "Transaction discarded because of: "
                + (failure.code() == ErrorCode.ERR ? failure.text() : failure.line()))
        : cause;
  }

  /** Checks the commands again, over several turns of the loop if that is costly, and runs them. */
  void start(SegmentLayout layout) {
    long workBefore = connection.work().units();
    while (unplanned.hasNext()) {
      if (connection.work().fillsTurnSince(workBefore)) {
        paused = true;
        connection.holdUntilAnswered();
        Future<?> unused =
            connection.loop().schedule(() -> resume(layout), 0, TimeUnit.NANOSECONDS);
        return;
      }
      CommandQueue.Queued queued = unplanned.next();
      Step step = plan(queued.command(), queued.arguments());
      Reply refusal = step.refusal();
      if (paused && refusal != null) {
        // The earlier commands may have passed under other permissions.
        fail(aborted(refusal));
        return;
      }
      steps.add(step);
    }

    if (needsSegment) {
      send(layout);
    } else {
      announce();
      merge();
    }
  }

  private void resume(SegmentLayout layout) {
    if (connection.isOpen()) {
      start(layout);
    } else {
      fail(aborted(Arguments.error("the connection was closed")));
    }
  }

  private void send(SegmentLayout layout) {
    ExecRequest request =
        new ExecRequest(layout, watch == null ? Collections.emptySortedMap() : watch.tokens());
    for (Step step : steps) {
      if (step.remote()) {
        request.add(step.command(), connection.queued().rewrite(step.command(), step.arguments()));
      }
    }
    Reply refusal = refusal(request);
    if (refusal != null) {
      fail(refusal);
      return;
    }
    announce();
    if (request.spansSegments()) {
      runAcrossSegments(request);
      return;
    }
    boolean mayLeave = request.mayUseOtherKeys() && across.isAvailable(connection);
    if (mayLeave) {
      connection.holdUntilAnswered();
    }
    connection.session().accesses(request.segment());
    connection
        .session()
        .router()
        .submit(
            connection.session().requestToPrimary(request.segment(), request.forSegment()),
            new Interceptor(
                this,
                reply -> {
                  if (mayLeave && ForeignKey.is(reply)) {
                    runAcrossSegments(request);
                  } else {
                    receive(reply);
                  }
                }));
  }

  private void runAcrossSegments(ExecRequest request) {
    across.run(
        connection,
        request.forDriver(),
        request.watches(),
        reply -> {
          if (watch != null) {
            watch.cancel();
          }
          receive(reply);
        });
  }

  private @Nullable Reply refusal(ExecRequest request) {
    if (!across.isAvailable(connection)) {
      Reply misrouted = connection.misrouting(request.keys(), request.access());
      if (misrouted != null || request.spansSegments()) {
        return misrouted == null ? KeyRouting.CROSS_SLOT : misrouted;
      }
    }
    if (watch != null && watch.isBroken()) {
      return Reply.NIL_ARRAY;
    }
    Reply tooLarge = Limits.refusal(request.forSegment());
    return tooLarge == null ? null : aborted(tooLarge);
  }

  private void announce() {
    for (Step step : steps) {
      if (step.local()) {
        connection.holdUntilAnswered();
      }
      if (step.refusal() == null) {
        connection.queued().started(step.command(), step.arguments());
      }
    }
  }

  @Override
  public void receive(Reply reply) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      fromSegment = items.iterator();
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
    while (started == replies.size() && started < steps.size()) {
      if (steps.get(started).local() && ++localSteps > LOCAL_STEPS_PER_TURN) {
        connection.schedule(this::merge, Duration.ZERO);
        break;
      }
      run(steps.get(started++));
    }
    merging = false;
    if (replies.size() == steps.size()) {
      receiver.receive(new Reply.Array(replies));
    }
  }

  private void run(Step step) {
    Reply known = step.remote() ? fromSegment.next() : step.refusal();
    if (known != null && !step.local()) {
      completed(step, known);
    } else if (known == null && localReplyBytes > Limits.REPLY_BYTES_MAX) {
      completed(step, Arguments.error("not run: the transaction's reply is too large"));
    } else {
      connection
          .queued()
          .run(
              step.command(),
              step.arguments(),
              reply -> {
                localReplyBytes += ReplyWriter.sizeOf(reply);
                completed(step, reply);
                merge();
              });
    }
  }

  private void completed(Step step, Reply reply) {
    replies.add(reply);
    connection.queued().completed(step.command(), step.arguments(), reply, arrivedNanos);
  }
}
