package io.starling.chaos.fuzz;

import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Barrier;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Decide;
import io.starling.node.transaction.proto.TransactionProto.Forget;
import io.starling.node.transaction.proto.TransactionProto.Head;
import io.starling.node.transaction.proto.TransactionProto.Ids;
import io.starling.node.transaction.proto.TransactionProto.Inquire;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.KeyName;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.node.transaction.proto.TransactionProto.Prepare;
import io.starling.node.transaction.proto.TransactionProto.Release;
import io.starling.node.transaction.proto.TransactionProto.Resolve;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.keyspace.TransactionId;
import java.util.List;
import java.util.stream.Stream;

/** One step of each kind of a transaction across segments, and the reply to a lock. */
final class TransactionSeeds {
  private static final TransactionId ID = new TransactionId(-7, 3);
  private static final byte[] BYTES = {1, 2, 3};
  private static final KeyName KEY =
      KeyName.newBuilder().setDatabase(1).setKey(Steps.wrap(BYTES)).build();
  private static final Head HEAD =
      Head.newBuilder().setValue(Steps.wrap(BYTES)).setExpireAtMillis(9).build();
  private static final Page PAGE = Steps.page(4, 5, BYTES);

  private TransactionSeeds() {}

  static List<byte[]> all() {
    Locked locked =
        Locked.newBuilder()
            .setGrant(6)
            .addHeads(Locked.Lookup.newBuilder().setHead(HEAD))
            .addPages(PAGE)
            .addResults(Locked.Result.newBuilder().setNumber(2).addKeys(KEY.getKey()))
            .build();
    return Stream.concat(
            steps()
                .map(step ->
                    PeerMessageFuzz.input(
                        PeerDecoder.STEP, step.setGrant(6).build().toByteArray())),
            Stream.of(PeerMessageFuzz.input(PeerDecoder.LOCKED, locked.toByteArray())))
        .toList();
  }

  private static Stream<Step.Builder> steps() {
    Invocation command = Steps.invocation(1, List.of(BYTES, BYTES));
    Changes changes =
        Changes.newBuilder()
            .addKeys(Changes.KeyChange.newBuilder().setName(KEY).setHead(HEAD).addPages(PAGE))
            .addDatabases(Changes.DatabaseChange.newBuilder().setSwappedWith(2))
            .build();
    return Stream.of(
        Steps.of(ID)
            .setLock(
                Lock.newBuilder().addKeys(KEY).setWatch("token").addPages(PAGE).addTrials(command)),
        Steps.of(ID).setBarrier(Barrier.newBuilder().setHoldMillis(8)),
        Steps.of(ID).setRelease(Release.newBuilder().setLast(command)),
        Steps.of(ID).setPrepare(Prepare.newBuilder().setAnchor(3).setChanges(changes)),
        Steps.of(ID).setDecide(Decide.newBuilder().addParticipants(1).setChanges(changes)),
        Steps.of(ID).setResolve(Resolve.newBuilder().setCommit(true)),
        Steps.of(ID).setInquire(Inquire.newBuilder().setParticipant(1)),
        Steps.of(ID).setSettle(Ids.newBuilder().addIds(Steps.encode(ID))),
        Steps.of(ID).setForget(Forget.newBuilder().setParticipant(1).addIds(Steps.encode(ID))));
  }
}
