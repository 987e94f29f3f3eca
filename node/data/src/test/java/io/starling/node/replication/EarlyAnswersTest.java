package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.CommandServices;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.EarlyReceiver;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node b forwards to a, and no acknowledgement arrives there. */
class EarlyAnswersTest implements ReplyReceiver, EarlyReceiver {
  private final List<Version> early = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private Ensemble ensemble;
  private char forwarder = 'b';

  @Override
  public void receive(Reply reply) {
    replies.add(reply);
  }

  @Override
  public EarlyReceiver early() {
    return this;
  }

  @Override
  public NodeId node() {
    return Ensemble.id(forwarder);
  }

  @Override
  public void receiveIfHeld(Reply reply, Version write) {
    early.add(write);
  }

  private void start(Ensemble started) {
    ensemble = started;
    ensemble.awaitServing('a');
    ensemble.submit('a', "MSET k 0 l 0");
    ensemble.hold("b>a");
    ensemble.hold("c>a");
  }

  private void start() {
    start(new Ensemble("abc", "a/abc"));
  }

  private void forward(String command, Levels levels) {
    ensemble.actor('a').step();
    SegmentRequest request =
        new SegmentRequest(Ensemble.SEGMENT, Words.of(command.split(" ")), levels);
    Evaluation _ = ensemble.replica('a').submit(request, this);
    ensemble.settle();
  }

  private void assertNoEarlyAnswer(Levels levels) {
    forward("SET k 1", levels);
    assertEquals(List.of(), early);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SET k 1", "DEL k l"})
  void theForwardingBackupKnowsOfTheCommitFirst(String command) {
    start();
    forward(command, Levels.DEFAULT);
    assertEquals(List.of(ensemble.replica('a').copy().highestVersion()), early);
    assertTrue(ensemble.replica('b').hasAcknowledged(early.getFirst()));
    assertEquals(List.of(), replies);
    RecordedReplies read = ensemble.submit('a', "GET k");
    assertEquals("", read.toString());
    ensemble.release("b>a");
    assertEquals(1, replies.size());
  }

  @Test
  void aBackupThatHasMissedTheWriteConfirmsNothing() {
    start();
    ensemble.hold("a>b");
    forward("SET k 1", Levels.DEFAULT);
    assertFalse(ensemble.replica('b').hasAcknowledged(early.getFirst()));
  }

  @Test
  void aQueuedWriteIsAnsweredOnlyWhenItIsSent() {
    start();
    ensemble.submit('a', "SET l 1");
    assertNoEarlyAnswer(Levels.DEFAULT);
    ensemble.release("c>a");
    assertEquals(List.of(ensemble.replica('a').copy().highestVersion()), early);
  }

  @Test
  void notIfTheCommitNeedsMore() {
    start();
    assertNoEarlyAnswer(new Levels(WriteLevel.ALL, ReadLevel.PRIMARY));
    start(new Ensemble("abcd", "a/abcd"));
    assertNoEarlyAnswer(Levels.DEFAULT);
    start(new Ensemble("abcde", "a/abcde"));
    assertNoEarlyAnswer(Levels.DEFAULT);
    start();
    ensemble.actor('a').syncFirst();
    ensemble.actor('a').holdDisk();
    assertNoEarlyAnswer(Levels.DEFAULT);
  }

  @Test
  void notConfirmedByABackupThatStillAwaitsItsDisk() {
    start();
    ensemble.actor('b').syncFirst();
    ensemble.actor('b').holdDisk();
    forward("SET k 1", Levels.DEFAULT);
    assertFalse(ensemble.replica('b').hasAcknowledged(early.getFirst()));
  }

  @Test
  void notWhileABackupHoldsAReadLease() {
    start();
    ensemble.actor('a').step();
    Leader leader = ensemble.replica('a').leader().orElseThrow();
    assertNotNull(leader.readLeases().grant(Ensemble.id('c'), 1_000));
    assertNoEarlyAnswer(Levels.DEFAULT);
  }

  @Test
  void notToANodeWithoutACopyOrOfTheReleaseBefore() {
    start(Ensemble.atLevel(FeatureLevel.RESILIENT, "abc"));
    assertNoEarlyAnswer(Levels.DEFAULT);
    start();
    forwarder = 'd';
    assertNoEarlyAnswer(Levels.DEFAULT);
  }

  @Test
  void notWhileKeyspaceEventsAreOn() {
    start();
    ensemble
        .actor('a')
        .use(
            new CommandServices() {
              @Override
              public boolean notifiesAny() {
                return true;
              }
            });
    assertNoEarlyAnswer(Levels.DEFAULT);
  }
}
