package io.starling.node.replication;

import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;

/** Reads at level {@code one} on a member that does not serve. */
final class OwnCopyReads {
  private OwnCopyReads() {}

  /** False if this node's copy cannot answer. */
  static boolean answer(
      ReplicaState replica,
      ReplicaContext context,
      SegmentRequest request,
      ReplyReceiver receiver) {
    if (request.mayWrite() || replica.copy() == null || !replica.isMember()) {
      return false;
    }
    if (replica.marks().lost() || replica.order().isIncomplete()) {
      return false;
    }
    CommandView view = replica.view(List.of(), context.now().wallMillis(), () -> false);
    Reply reply = replica.damage().tryRead(replica::evaluateAside, request, view);
    if (reply == null) {
      return false;
    }
    ServedCommands.count(replica.demand(), request, reply, /* mayWrite= */ false);
    context.keyspace().countLookups(view);
    context.eviction().readAside(replica.segment(), view, context.nanos());
    ServedCommands.reportTime(view, receiver);
    receiver.receive(reply);
    return true;
  }
}
