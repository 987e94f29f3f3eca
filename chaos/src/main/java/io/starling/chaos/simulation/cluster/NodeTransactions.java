package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Coverage;
import io.starling.chaos.simulation.check.LargeEvent;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.LargeLock;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.driver.TransactionDriver;
import io.starling.node.transaction.driver.TransactionRecovery;
import io.starling.node.transaction.proto.TransactionProto.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;

/**
 * Runs the real driver and recovery of transactions on a simulated node. Steps are queued, as in an
 * event loop.
 */
final class NodeTransactions {
  private final Machine machine;
  private final SimulationContext context;
  private final NodeProcess process;
  private final NodeWorkers workers;
  private final TransactionDriver driver;
  private final TransactionRecovery recovery;
  private final Deque<Runnable> unadmitted = new ArrayDeque<>();

  NodeTransactions(
      Machine machine, SimulationContext context, NodeProcess process, long incarnation) {
    this.machine = machine;
    this.context = context;
    this.process = process;
    SplittableRandom random = new SplittableRandom(machine.now().monotonicNanos() + incarnation);

    this.workers =
        new NodeWorkers(
            process, context, new SplittableRandom(machine.now().wallMillis() + incarnation));
    this.driver =
        new TransactionDriver(
            this::route,
            process.services(),
            workers,
            () -> machine.now().monotonicNanos(),
            () -> machine.now().wallMillis(),
            random);
    this.recovery =
        new TransactionRecovery(
            this::route, process.shard()::transactionRecords, machine.now().monotonicNanos());
  }

  TransactionDriver runner() {
    return driver;
  }

  void refreshLayout(int segment, Runnable then) {
    driver
        .router()
        .refreshLayout(
            segment,
            process.services().layouts(),
            reply -> context.queue().after(0, () -> process.inLoop(then)));
  }

  void runLarge(SegmentRequest request, ReplyReceiver reply) {
    driver.runLarge(request, reply);
  }

  long heldBytes() {
    return workers.memory().usedBytes();
  }

  void end() {
    workers.end();
  }

  void tick() {
    recovery.tick(machine.now().monotonicNanos());
    driver.tick();
    admitSoon();
  }

  private void route(SegmentRequest request, ReplyReceiver sender) {
    if (!request.isTransactionStep()) {
      context.queue().after(0, () -> process.ask(request, sender));
      return;
    }
    Step step = Steps.parse(Step.parser(), request.arguments().get(1));
    ReplyReceiver receiver =
        reply -> {
          note(request.segment(), step, reply);
          admitSoon();
          sender.receive(context.sabotage().stepReply(step, reply));
        };
    long delayNanos = context.stepFaults().delayNanos(machine, request.segment(), step);
    context
        .queue()
        .after(
            delayNanos,
            () ->
                process.inLoop(() -> {
                  unadmitted.add(() -> process.ask(request, receiver));
                  admit();
                }));
  }

  /** As in a server's admission queue, steps wait while the dispatcher would refuse them. */
  private void admit() {
    while (!unadmitted.isEmpty() && !process.isCrowded()) {
      unadmitted.removeFirst().run();
    }
  }

  private void admitSoon() {
    if (!unadmitted.isEmpty()) {
      context.queue().after(0, () -> process.inLoop(this::admit));
    }
  }

  private void note(int segment, Step step, Reply reply) {
    Coverage coverage = context.witness().coverage();
    if (step.hasStage()) {
      coverage.happened(
          step.getStage().getFile() == 0 ? LargeEvent.LOG_STAGED : LargeEvent.VALUE_STAGED);
    } else if (step.getFetch().getPagesCount() > 0) {
      coverage.happened(LargeEvent.PAGES_FETCHED);
    } else if (LargeLock.is(reply)) {
      coverage.happened(LargeEvent.LOCK_AWAITED);
    }
    if (reply instanceof Reply.Status(String status)) {
      coverage.happened(StepStatus.valueOf(status));
    }
    context
        .witness()
        .trace()
        .note(
            context.queue().nowNanos(),
            segment,
            () ->
                "%s: %s of %s in segment %d -> %s"
                    .formatted(
                        machine,
                        step.getKindCase(),
                        Steps.decode(step.getId()),
                        segment,
                        reply instanceof Reply.Status || reply instanceof Reply.Failure
                            ? reply
                            : "data"));
  }
}
