package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.starling.node.command.Access;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.keyspace.TransactionId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whom a command waits for. */
class CommandExecutionTest {
  private static final Levels ALL = new Levels(WriteLevel.ALL, ReadLevel.PRIMARY);
  private static final Levels ONE = new Levels(WriteLevel.ONE, ReadLevel.ONE);

  private final Ensemble ensemble = new Ensemble("abc", "a/abc");

  CommandExecutionTest() {
    ensemble.awaitServing('a');
  }

  @Test
  void aReadThatRemovesWhatHasExpiredNeedsNoMoreThanAMajorityAtAnyLevel() {
    ensemble.cutOff('c');
    ensemble.submit('a', "SET m v");
    ensemble.pass(1_300);
    ensemble.submit('a', "SET k v PX 100");
    ensemble.submit('a', "SET l v PX 100");
    ensemble.pass(100);
    assertEquals("nil", ensemble.submit('a', "GET k", ALL).toString());
    ensemble.hold("a>b");
    RecordedReplies told = ensemble.submit('a', "GET l", ONE);
    assertEquals("", told.toString(), "the removal may be lost, and the key be there again");
    ensemble.release("a>b");
    assertEquals("nil", told.toString());
  }

  @Test
  void aLargeRequestsStepWaitsWhileCommittedWritesFillTheLimit() {
    TestGroup group = new TestGroup(3, 1, TestGroup.bounded(2, ReplicaSettings.DEFAULT.syncsMax()));
    TestNode primary = group.awaitPrimary(0);
    TransactionId id = new TransactionId(1, 1);
    List<Reply> replies = new ArrayList<>();
    Step lock = Steps.of(id).setLock(Lock.newBuilder().setLarge(true).setHoldMillis(3_000)).build();
    Evaluation _ =
        primary.shard.submit(
            Steps.request(0, lock, Access.READ, WriteLevel.QUORUM), replies::add, group.now());
    group.deliver();
    Reply.Bulk locked = assertInstanceOf(Reply.Bulk.class, replies.removeFirst());
    Step stage =
        Steps.of(id)
            .setGrant(Steps.parse(Locked.parser(), locked.bytes()).getGrant())
            .setStage(
                Stage.newBuilder()
                    .setHoldMillis(3_000)
                    .setFile(1)
                    .addPages(Steps.page(0, 1, new byte[] {1})))
            .build();
    SegmentRequest step = Steps.request(0, stage, Access.EDIT, WriteLevel.QUORUM);

    // No time passes, so the primary keeps both writes for this backup.
    group.cutOff(group.nodes.getLast());
    assertEquals(Reply.OK, primary.call(0, "SET", "k", "1"));
    assertEquals(Reply.OK, primary.call(0, "SET", "k", "2"));
    assertEquals(
        new Evaluation.NotServed(Evaluation.Reason.CHANGING, null),
        primary.shard.submit(step, replies::add, group.now()));
    assertEquals(List.of(), replies);

    group.await(
        "room for the step",
        () -> primary.shard.submit(step, replies::add, group.now()) instanceof Evaluation.Taken);
    group.await("its reply", () -> !replies.isEmpty());
    assertEquals(List.of(Reply.OK), replies);
  }
}
