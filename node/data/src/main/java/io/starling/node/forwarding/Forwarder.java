package io.starling.node.forwarding;

import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Sends the reply to a forwarded request back to the node that it came from.
 *
 * @param alone see {@link AnswerSender#comesAlone}
 */
record Forwarder(Refusals refusals, NodeId node, long id, SegmentRequest request, boolean alone)
    implements ReplyReceiver, EarlyReceiver {
  @Override
  public void receive(Reply reply) {
    refusals.answer(node, id, request, reply);
  }

  @Override
  public void took(long nanos) {
    refusals.took(node, id, nanos);
  }

  /** Only for a client's own commands: what follows an internal one may rely on its commit. */
  @Override
  public @Nullable EarlyReceiver early() {
    Command command = request.command();
    return alone && command != null && (command.id() >= 0 || command.has(Trait.CARRIES_TRANSACTION))
        ? this
        : null;
  }

  @Override
  public void receiveIfHeld(Reply reply, Version write) {
    refusals.answers().answerEarly(node, id, reply, request.segment(), write);
  }
}
