package io.starling.node.client.keys;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.transaction.Transaction;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.FeatureLevel;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs MGET, MSET, DEL and their like when their keys are in several segments.
 *
 * @param router for requests that keep no order with those of their connection
 * @param nanos a monotonic clock
 */
public record SpanningCommands(
    SegmentRouter router, TransactionRunner transactions, NodeLevel level, LongSupplier nanos) {
  void submit(
      Command command, Split split, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    boolean reads = command.is(CommandFlag.READONLY);
    boolean mayBeStale = reads && caller.levels().read() == ReadLevel.ONE;
    if (caller.ordering() == Ordering.STRICT && level.hasDataTypes() && !mayBeStale) {
      runAtomically(arguments, reads, caller, reply);
    } else if (reads && level.current() >= FeatureLevel.ELASTIC) {
      new SpanningRead(this, command, split, arguments, caller, reply).start();
    } else {
      SplitReply merged = new SplitReply(command, split, reply);
      Collection<SplitReply.Part> parts = merged.plan(arguments, caller.layout(), caller::accesses);
      FailedWrites losses = caller.router().losses();
      if (!reads
          && losses.any()
          && parts.stream().anyMatch(part -> losses.stops(command, part.segment()))) {
        parts.forEach(part -> losses.addRefused(command, part.segment()));
        reply.receive(FailedWrites.REFUSAL);
      } else if (merged.accepts(parts)) {
        for (SplitReply.Part part : parts) {
          caller
              .router()
              .submit(
                  part.request(
                      arguments.getFirst(),
                      caller.levels(),
                      caller.orderOf(command),
                      caller.context()),
                  part);
        }
      }
    }
  }

  /** A strict connection has no other command running. */
  private void runAtomically(
      List<byte[]> arguments, boolean reads, Caller caller, ReplyReceiver reply) {
    Reply refusal =
        !reads && caller.router().losses().any() ? FailedWrites.REFUSAL : Limits.refusal(arguments);
    if (refusal != null) {
      reply.receive(refusal);
      return;
    }
    transactions.run(
        new Transaction(arguments, caller.context(), caller.levels().write()),
        (answer, segments) -> {
          segments.forEach(caller::accesses);
          caller.router().catchUp();
          if (!reads) {
            caller.router().noteAwaitedWrite(answer);
          }
          reply.receive(answer);
        });
  }
}
