package io.starling.node.transaction.driver;

import io.starling.node.command.Access;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.transaction.StepStatus;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Release;
import io.starling.node.transaction.proto.TransactionProto.Resolve;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.keyspace.TransactionId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Sends the steps of one attempt. */
record StepSender(SegmentRouter router, TransactionId id, WriteLevel level) {
  Step.Builder step(long grant) {
    return Steps.of(id).setGrant(grant);
  }

  SegmentRequest read(int segment, Step.Builder step) {
    return Steps.request(segment, step.build(), Access.READ, WriteLevel.QUORUM);
  }

  SegmentRequest write(int segment, Step.Builder step, Access access) {
    return Steps.request(segment, step.build(), access, level);
  }

  /** Sends requests for different segments together, and passes on their replies by segment. */
  void sendAll(List<SegmentRequest> requests, Consumer<SortedMap<Integer, Reply>> then) {
    SortedMap<Integer, Reply> replies = new TreeMap<>();
    int expected = requests.size();
    if (expected == 0) {
      then.accept(replies);
    }
    for (SegmentRequest request : requests) {
      int segment = request.segment();
      router.submit(
          request,
          reply -> {
            replies.put(segment, reply);
            if (replies.size() == expected) {
              then.accept(replies);
            }
          });
    }
  }

  /** Gives up locks; with grant 0, whichever the attempt has. If this fails, they time out. */
  void release(int segment, long grant) {
    router.submit(
        read(segment, step(grant).setRelease(Release.getDefaultInstance())), ignored -> {});
  }

  /** If this fails, the participant asks the anchor. */
  void resolve(int segment, boolean commit) {
    resolve(segment, commit, () -> {});
  }

  /** Each step applies one part of a log, so this goes on while parts are left. */
  void resolve(int segment, boolean commit, Runnable ended) {
    resolvePart(
        segment,
        commit,
        reply -> {
          if (StepStatus.PENDING.is(reply)) {
            resolve(segment, commit, ended);
          } else {
            ended.run();
          }
        });
  }

  void resolvePart(int segment, boolean commit, SegmentRouter.ReplyReceiver then) {
    Step step = step(0).setResolve(Resolve.newBuilder().setCommit(commit)).build();
    router.submit(Steps.request(segment, step, Access.EDIT, WriteLevel.QUORUM), then);
  }
}
