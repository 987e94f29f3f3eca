package io.starling.node.loop;

import io.starling.node.command.Command;
import io.starling.node.command.Effect;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.Worker;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** What the commands of one large request get on its worker. */
final class WorkerServices extends NodeCommandServices {
  /** Less than the request's locks last without a renewal. */
  private static final long QUERY_MILLIS_MAX = 1_500;

  private final Worker worker;
  private final LoopServices loop;
  private final ScriptStatistics statistics;
  private long evaluationNanos;

  /** To be called in the event loop. */
  WorkerServices(Worker worker, LoopServices loop, Executor eventLoop) {
    super(loop.node);
    this.worker = worker;
    this.loop = loop;
    this.statistics = node.scriptStatistics().apply(eventLoop);
  }

  @Override
  public Programs programs() {
    return node.scripting().programs();
  }

  @Override
  public @Nullable String scriptDenial(
      String user, Command command, List<byte[]> arguments, LongConsumer work) {
    return node.access().scriptDenial(user, command, arguments, work, statistics::log);
  }

  /** They must be flushed in the event loop. */
  @Override
  public ScriptStatistics scriptStatistics() {
    return statistics;
  }

  @Override
  public long coordinating() {
    return worker.cpuNanos();
  }

  @Override
  public void coordinated(List<Integer> segments, long units, long began) {
    long nanos = worker.cpuNanos() - began;
    evaluationNanos = nanos;
    worker.inLoop(() -> loop.timer().bookCoordination(segments, nanos));
  }

  @Override
  public long evaluationNanos() {
    return evaluationNanos;
  }

  @Override
  public void publish(List<Effect> effects, @Nullable Runnable delivered) {
    worker.inLoop(
        () -> loop.publish(effects, delivered == null ? null : () -> worker.execute(delivered)));
  }

  @Override
  public Reply query(Command command, List<byte[]> arguments) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    Objects.requireNonNull(node.queries().get(command.name())).ask(arguments, reply::complete);
    return reply
        .completeOnTimeout(
            Reply.failure(ErrorCode.ERR, "other nodes did not answer in time"),
            QUERY_MILLIS_MAX,
            TimeUnit.MILLISECONDS)
        .join();
  }
}
