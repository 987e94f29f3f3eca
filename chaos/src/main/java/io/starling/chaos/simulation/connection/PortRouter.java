package io.starling.chaos.simulation.connection;

import io.starling.node.command.Command;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import java.time.Duration;
import java.util.function.Consumer;

/** Takes requests to a process' dispatcher, and replies back in a later step. */
record PortRouter(PortNode node) implements SegmentRouter {
  private static final Duration LOSS_NOTICED = Duration.ofSeconds(1);
  private static final Reply LOST = Reply.failure(ErrorCode.UNKNOWN, "the reply was lost");

  @Override
  public void submit(SegmentRequest request, SegmentRouter.ReplyReceiver receiver) {
    Consumer<Reply> answered = node.delays().sent();
    SegmentRouter.ReplyReceiver returning =
        new SegmentRouter.ReplyReceiver() {
          @Override
          public void receive(Reply reply) {
            if (isPop(request, reply) && node.cluster().peerQueues().losesPop()) {
              node.schedule(() -> deliver(LOST), LOSS_NOTICED.toNanos());
            } else {
              node.execute(() -> deliver(reply));
            }
          }

          private void deliver(Reply reply) {
            answered.accept(reply);
            receiver.receive(reply);
          }

          @Override
          public long position() {
            return receiver.position();
          }

          @Override
          public int lossesKnown() {
            return receiver.lossesKnown();
          }
        };
    node.process().inLoop(() -> node.process().dispatcher().serve(request, returning));
  }

  @Override
  public void submit(RequestRun run, RunReceiver receiver) {
    RunReceiver returning =
        new RunReceiver() {
          @Override
          public void receive(long answered) {
            node.execute(() -> receiver.receive(answered));
          }

          @Override
          public long position(int index) {
            return receiver.position(index);
          }

          @Override
          public int lossesKnown(int index) {
            return receiver.lossesKnown(index);
          }
        };
    node.process().inLoop(() -> node.process().dispatcher().serve(run, returning));
  }

  private static boolean isPop(SegmentRequest request, Reply reply) {
    Command command = request.command();
    return command != null
        && command.has(Trait.CARRIES_BLOCKING_COMMAND)
        && request.mayWrite()
        && reply instanceof Reply.Array;
  }
}
