package io.starling.node.replication;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.blocking.WaitRequest;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.keyspace.CommandView;
import io.starling.node.load.DemandMeter;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.Iterator;
import java.util.List;

/**
 * Meters a request as the client commands that it carries, so that load and hot keys are theirs.
 */
final class ServedCommands {
  private ServedCommands() {}

  static void count(DemandMeter demand, SegmentRequest request, Reply reply, boolean mayWrite) {
    Command command = request.command();
    if (command == null || command.id() >= 0) {
      demand.served(request.arguments(), reply, mayWrite);
    } else if (command.has(Trait.CARRIES_TRANSACTION)) {
      countTransaction(demand, request, reply);

    } else if (command.has(Trait.CARRIES_BLOCKING_COMMAND)) {
      demand.served(WaitRequest.commandOf(request.arguments()), reply, mayWrite);
    } else if (!request.isMonitoring()) {
      demand.served(request.arguments(), reply, mayWrite);
    }
  }

  /** Tells the receiver of the request that a view has just evaluated how long that took. */
  static void reportTime(CommandView view, ReplyReceiver receiver) {
    long nanos = view.services().evaluationNanos();
    if (nanos > 0) {
      receiver.took(nanos);
    }
  }

  private static void countTransaction(DemandMeter demand, SegmentRequest request, Reply reply) {
    if (!(reply instanceof Reply.Array(List<Reply> replies))) {
      demand.served(request.arguments().subList(0, 1), reply, /* mayWrite= */ false);
      return;
    }
    Iterator<Reply> each = replies.iterator();
    for (List<byte[]> arguments :
        TransactionRequests.commandsOf(request.arguments()).orElseThrow()) {
      Reply answer = each.next();
      Command inner = CommandTable.forSegment(arguments);
      if (inner != null) {
        demand.served(arguments, answer, !inner.is(CommandFlag.READONLY));
      }
    }
  }
}
