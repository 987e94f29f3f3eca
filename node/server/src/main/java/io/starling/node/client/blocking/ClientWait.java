package io.starling.node.client.blocking;

import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.command.blocking.AttemptId;
import io.starling.node.command.blocking.BlockedCommand;
import io.starling.node.command.blocking.BlockingCall;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Drives the {@link BlockedCommand} of one connection, in its event loop. */
final class ClientWait implements BlockedCommand.Driver {
  private final Connection connection;
  private final BlockingCall call;
  private final SegmentRouter router;
  private final CrossSegment across;
  private final Supplier<AttemptId> attempts;
  private final BlockedCommand command;
  private final long startedNanos;
  private final List<Consumer<Reply>> receivers = new ArrayList<>(1);
  private TaskLoop.@Nullable Timer timer;

  /** Of a transaction that waits for the connection's earlier replies. */
  private @Nullable Consumer<Reply> postponed;

  private boolean blocked;
  private boolean abandoned;

  ClientWait(
      Connection connection,
      BlockingCall call,
      SegmentRouter router,
      CrossSegment across,
      Supplier<AttemptId> attempts,
      Function<BlockedCommand.Driver, BlockedCommand> command) {
    this.connection = connection;
    this.call = call;
    this.router = router;
    this.across = across;
    this.attempts = attempts;
    this.startedNanos = connection.nanoTime();
    this.command = command.apply(this);
  }

  void start(Consumer<Reply> receiver) {
    receivers.add(receiver);
    command.advance();
  }

  BlockingCall call() {
    return call;
  }

  BlockedCommand command() {
    return command;
  }

  /** Runs a step later in the connection's loop; any thread. */
  void post(Consumer<BlockedCommand> step) {
    connection.loop().execute(() -> step.accept(command));
  }

  Connection connection() {
    return connection;
  }

  /** CLIENT UNBLOCK: tells whether the wait ended with this reply. */
  void unblock(Reply reply, Consumer<Boolean> ended) {
    if (blocked) {
      receivers.add(given -> ended.accept(given.equals(reply)));
      command.interrupt(reply);
    } else {
      ended.accept(false);
    }
  }

  @Override
  public long elapsedNanos() {
    return connection.nanoTime() - startedNanos;
  }

  @Override
  public int featureLevel() {
    return across.level().current();
  }

  @Override
  public AttemptId nextAttempt() {
    return attempts.get();
  }

  @Override
  public void submit(int segment, List<byte[]> arguments, Consumer<Reply> reply) {
    SegmentRequest request = connection.session().requestToPrimary(segment, arguments);
    // No command has to wait for a renewal or a cancellation.
    (request.isMonitoring() ? router : connection.session().router())
        .submit(request, reply::accept);
  }

  @Override
  public void runAcrossSegments(List<byte[]> attempt, Consumer<Reply> reply) {
    if (abandoned) {
      reply.accept(Reply.NIL);
      return;
    }
    postponed = reply;
    connection.whenAllBeforeAreAnswered(() -> {
      if (postponed != null) {
        postponed = null;
        across.run(connection, attempt, reply::accept);
      }
    });
  }

  /** The client is gone, so the earlier replies of its connection may never be sent. */
  void abandon() {
    abandoned = true;
    Consumer<Reply> waiting = postponed;
    postponed = null;
    command.abandon();
    if (waiting != null) {
      waiting.accept(Reply.NIL);
    }
  }

  @Override
  public int database() {
    return connection.session().context().database();
  }

  @Override
  public void setTimer(long elapsedNanos) {
    cancelTimer();
    timer = connection.loop().schedule(command::advance, elapsedNanos - elapsedNanos());
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
    }
  }

  @Override
  public void blocked() {
    blocked = true;
    connection.setBlocked(true);
    connection.beginLongWait();
    // The user may have changed during the first pass.
    recheck(user -> true);
  }

  /** Ends the wait if its user is among the changed ones and may no longer run the command. */
  void recheck(Predicate<String> changedUsers) {
    if (blocked && changedUsers.test(connection.session().context().user())) {
      Reply refusal = connection.recheck(call.arguments());
      if (refusal != null) {
        command.interrupt(refusal);
      }
    }
  }

  @Override
  public void finished(Reply reply) {
    cancelTimer();
    if (blocked) {
      blocked = false;
      connection.setBlocked(false);
    }
    receivers.forEach(receiver -> receiver.accept(reply));
  }
}
