package io.starling.chaos.simulation.connection;

import io.starling.node.command.blocking.AttemptId;
import io.starling.node.command.blocking.BlockedCommand;
import io.starling.node.command.blocking.BlockingCall;
import io.starling.node.command.blocking.LocalWaits;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.function.Consumer;

/** Drives the server's {@link BlockedCommand} for one call, in virtual time. */
final class SimulatedWait implements BlockedCommand.Driver {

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
    (request.isMonitoring() ? node.router() : connection.router()).submit(request, reply::accept);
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
