package io.starling.chaos.simulation.connection;

import io.starling.node.command.blocking.AttemptId;
import io.starling.node.command.blocking.BlockedCommand;
import io.starling.node.command.blocking.BlockingCall;
import io.starling.node.command.blocking.LocalWaits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Drives the server's {@link BlockedCommand} for one call, in virtual time. */
final class SimulatedWait implements BlockedCommand.Driver {

  private static final Duration LOSS_NOTICED = Duration.ofSeconds(1);
  private static final Reply LOST = Reply.failure(ErrorCode.UNKNOWN, "the reply was lost");

  private final PortConnection connection;
  private final PortNode node;

  private final ReplyReceiver client;
  private final BlockedCommand command;
  private final long startedNanos;

  /** Counts the timers that were set; only the latest fires. */
  private long timers;

  SimulatedWait(PortConnection connection, BlockingCall call, ReplyReceiver client) {
    this.connection = connection;
    this.node = connection.node();

    this.client = client;
    this.startedNanos = node.nanoTime();
    LocalWaits waits =
        node.process().services().waiters().of(() -> new WaitHost(node, connection::nextId));
    this.command = new BlockedCommand(call, waits, this);
  }

  void start() {

    command.advance();
  }

  @Override
  public long elapsedNanos() {
    return node.nanoTime() - startedNanos;
  }

  @Override
  public int featureLevel() {
    return node.cluster().sabotage().levelOfPops(node.cluster().level().current());
  }

  @Override
  public AttemptId nextAttempt() {
    return new AttemptId(connection.id(), connection.nextId());
  }

  @Override
  public void submit(int segment, List<byte[]> arguments, Consumer<Reply> reply) {
    SegmentRequest request = connection.toPrimary(segment, arguments);
    (request.isMonitoring() ? node.router() : connection.router())
        .submit(
            request,
            given -> {
              if (request.mayWrite()
                  && given instanceof Reply.Array
                  && node.cluster().peerQueues().losesPop()) {
                node.after(LOSS_NOTICED.toNanos(), () -> reply.accept(LOST));
              } else {
                reply.accept(given);
              }
            });
  }

  @Override
  public int database() {
    return connection.context().database();
  }

  @Override
  public void runAcrossSegments(List<byte[]> arguments, Consumer<Reply> reply) {
    connection.runAcrossSegments(arguments, reply::accept);
  }

  @Override
  public void setTimer(long elapsedNanos) {
    long timer = ++timers;
    // A clock that drifts may not be there yet, and must move before the next look.
    node.after(
        Math.max(0, elapsedNanos - elapsedNanos()) + 1_000,
        () -> {
          if (timer == timers) {
            command.advance();
          }
        });
  }

  @Override
  public void blocked() {
    connection.blocked();
  }

  @Override
  public void finished(Reply reply) {
    timers++;

    client.receive(reply);
  }
}
