package io.starling.node.loop;

import io.starling.node.command.Command;
import io.starling.node.command.Effect;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.Outgrown;
import io.starling.node.command.ScriptStatistics;
import io.starling.node.command.SegmentCut;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.forwarding.AdmissionQueue;
import io.starling.node.load.EvaluationTimer;
import io.starling.node.routing.ForwardMessage.Took;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** What one event loop provides to the commands that it evaluates. */
final class LoopServices extends NodeCommandServices {
  /** Cheaper requests are limited by their number. */
  private static final long REPORTED_UNITS_MIN = 1_000;

  private final Executor loop;
  private final NodeClock clock;
  private final OutgoingNotices notices;
  private final Runnable beforeOutput;
  private final ScriptStatistics scriptStatistics;
  private final Executor scriptLog;
  private final RequestDeadline deadline;
  private final EvaluationTimer timer;
  private @Nullable AdmissionQueue admission;
  private long evaluationNanos;

  /**
   * @param beforeOutput writes the journal records of this loop
   */
  LoopServices(
      NodeServices node,
      Executor loop,
      RequestDeadline deadline,
      NodeClock clock,
      Runnable beforeOutput,
      OutgoingNotices notices) {
    super(node);
    this.notices = notices;
    this.beforeOutput = beforeOutput;
    this.clock = clock;
    this.deadline = deadline;

    this.loop = loop;
    this.timer =
        new EvaluationTimer(
            SegmentLayout.capacityFor(node.layouts().get().segmentCount()),
            LoopMeter::processorNanos);
    this.scriptStatistics = node.scriptStatistics().apply(loop);
    this.scriptLog = scriptStatistics::log;
  }

  @Override
  public void wake(WaiterId waiter) {
    node.wakeUps().send(waiter);
  }

  @Override
  public void sendNotice(NodeId to, ChangeNotice notice) {
    notices.add(to, notice);
  }

  @Override
  public Programs programs() {
    if (admission != null && admission.isOverrun()) {
      throw node.level().current() >= FeatureLevel.ELASTIC
          ? Outgrown.exception()
          : new LimitExceededException(
              ErrorCode.BUSY, "the node is busy with other long requests; nothing was changed");
    }
    return node.scripting().programs();
  }

  @Override
  public @Nullable String scriptDenial(
      String user, Command command, List<byte[]> arguments, LongConsumer work) {
    return node.access().scriptDenial(user, command, arguments, work, scriptLog);
  }

  /** The queue is created after the shard, which needs these services. */
  void reportWorkTo(AdmissionQueue queue) {
    admission = queue;
  }

  @Override
  public void checkDeadline() {
    deadline.check();
  }

  @Override
  public boolean isTurnOver() {
    return deadline.isTurnOver();
  }

  EvaluationTimer timer() {
    return timer;
  }

  @Override
  public long evaluating(int segment, @Nullable Command command) {
    return timer.begin(segment, command);
  }

  @Override
  public void evaluated(int segment, @Nullable Command command, long units, long began) {
    evaluationNanos = 0;
    if (units >= EvaluationTimer.UNITS_MIN) {
      long nanos = timer.end(segment, command, units, began);
      // Little work that took long met code that is not compiled yet, and is worth no message.
      evaluationNanos = units < REPORTED_UNITS_MIN ? Math.min(nanos, Took.NANOS_MIN - 1) : nanos;
    }
    worked(units);
  }

  @Override
  public long evaluationNanos() {
    return evaluationNanos;
  }

  @Override
  public long coordinating() {
    return timer.beginCoordination();
  }

  @Override
  public void coordinated(List<Integer> segments, long units, long began) {
    evaluationNanos = timer.endCoordination(segments, units, began);
    worked(units);
  }

  private void worked(long units) {
    scriptStatistics.flush();
    deadline.requestEnded();
    if (units >= REPORTED_UNITS_MIN && admission != null) {
      admission.charge(units, clock.monotonicNanos());
    }
  }

  @Override
  public void publish(List<Effect> effects, @Nullable Runnable delivered) {
    beforeOutput.run();
    node.publisher().publish(effects, delivered == null ? null : () -> loop.execute(delivered));
  }

  @Override
  public ScriptStatistics scriptStatistics() {
    return scriptStatistics;
  }

  @Override
  public boolean isClockHeld() {
    return clock.isHeld();
  }

  @Override
  public Reply beginSnapshot(long id, SegmentCut cut) {
    beforeOutput.run();
    return node.snapshots().begin(id, cut, loop);
  }
}
