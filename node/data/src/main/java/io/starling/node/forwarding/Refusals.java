package io.starling.node.forwarding;

import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.SegmentPause;
import io.starling.node.routing.FailedWrites;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.ForwardMessage.Took;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.NodeId;

/** Returns forwarded requests unevaluated, and with them all that follow in their pipelines. */
final class Refusals {
  private final DispatcherHost host;
  private final AnswerSender answers;
  private final RejectedPipelines pipelines;

  Refusals(DispatcherHost host, AnswerSender answers, DispatcherSettings settings) {
    this.host = host;
    this.answers = answers;
    this.pipelines = new RejectedPipelines(settings.longestWait().toNanos());
  }

  /** Whether a request must be refused without a look at its segment. */
  boolean include(NodeId from, Forward message) {
    return pipelines.include(from, message)
        || (answers.isCrowded(from) && !message.request().mayWrite());
  }

  boolean includeNothingOf(NodeId from, long connection) {
    return pipelines.includeNothingOf(from, connection) && !answers.isCrowded(from);
  }

  void refuse(NodeId from, long id, SegmentRequest request, long nowNanos) {
    pipelines.add(from, request, nowNanos);
    // The news goes first, or the request would come back until it has got around.
    if (!host.self().equals(host.primaryOf(request.segment()))) {
      host.tellWhoLeads(from, request.segment());
    }
    boolean resuming = host.pauseOf(request.segment()) == SegmentPause.RESUMING;
    boolean _ = host.send(from, new NotServedHere(id, resuming));
  }

  AnswerSender answers() {
    return answers;
  }

  /** Tells the client's node of an evaluation that was long enough to be worth a message. */
  void took(NodeId from, long id, long nanos) {
    if (nanos >= Took.NANOS_MIN && host.reportsTimes()) {
      boolean _ = host.send(from, new Took(id, nanos));
    }
  }

  /** After a lost write, the sender must decide anew about what it had sent behind it. */
  void answer(NodeId from, long id, SegmentRequest request, Reply reply) {
    if (FailedWrites.isLoss(reply) && request.mayWrite() && !request.isTransactionStep()) {
      pipelines.add(from, request, host.nanos());
    }
    answers.answer(from, id, reply, request.mayWrite());
  }

  /** The primary had taken the request, and gives it back. */
  void handBack(NodeId from, long id, Attempt attempt) {
    Reply deferral = attempt.takeDeferral();
    if (deferral == null) {
      refuse(from, id, attempt.request(), host.nanos());
    } else {
      pipelines.add(from, attempt.request(), host.nanos());
      answers.answer(from, id, deferral, /* mayHaveWritten= */ false);
    }
  }

  void tick(long nowNanos) {
    pipelines.expire(nowNanos);
  }
}
