package io.starling.node.pubsub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Effect.Publication;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.pubsub.PubSubMessage.Batch;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PubSubLimitsTest implements Subscriptions.Listener {
  private static final NodeId PEER = new NodeId(2, 0);

  private final List<Publication> sent = new ArrayList<>();
  private final List<Long> answers = new ArrayList<>();
  private final List<String> heard = new ArrayList<>();
  private final PubSub core =
      new PubSub(1, (to, message) -> sent.addAll(((Batch) message).publications()), 0);

  @Override
  public void onMessage(Reply push) {
    heard.add("message");
  }

  @Override
  public void onLoss(String reason) {
    heard.add(reason);
  }

  private void publish(String channel, int bytes, long nowNanos) {
    core.publish(
        new Publication(Words.bytes(channel), new byte[bytes], false), answers::add, nowNanos);
    core.flush(nowNanos);
  }

  @Test
  void waitsForASilentPeerOnlyOnce() {
    core.connected(PEER, 0);
    publish("a", 1, 0);
    assertEquals(List.of(), answers);
    core.tick(List.of(PEER), Broadcast.DEADLINE_NANOS);
    publish("a", 1, Broadcast.DEADLINE_NANOS);
    assertEquals(List.of(0L, 0L), answers);
  }

  @Test
  void sendsAStalledPeerOneWindowAndBoundsTheLog() {
    core.connected(PEER, 0);
    for (int i = 0; i < 40; i++) {
      assertEquals(i >= 16, core.isBacklogged());
      publish("a", 1 << 20, 0);
    }
    assertEquals(2, sent.size());
    assertEquals(9, answers.size());
  }

  @Test
  void closesOnlyTheSubscriberOfAPatternThatTakesTooLong() {
    core.subscriptions().add(SubscriptionKind.PATTERN, Key.of("*" + "a".repeat(2000) + "b"), this);
    core.subscriptions().add(SubscriptionKind.PATTERN, Key.of("a*"), this);
    publish("a".repeat(5000), 1, 0);
    assertEquals(List.of("its pattern takes too long to match", "message"), heard);
  }

  @Test
  void givesTheRoomOfASubscriptionBack() {
    Key name = Key.of(new byte[65_000]);
    List<Key> many = Collections.nCopies(32, name);
    core.subscriptions().add(SubscriptionKind.PATTERN, name, this);
    assertFalse(core.subscriptions().hasRoomFor(SubscriptionKind.PATTERN, many));
    core.subscriptions().remove(SubscriptionKind.PATTERN, name, this);
    assertTrue(core.subscriptions().hasRoomFor(SubscriptionKind.PATTERN, many));
  }

  private void subscribeToManyPatterns(PubSub node) {
    for (int i = 0; i < 300; i++) {
      node.subscriptions().add(SubscriptionKind.PATTERN, Key.of("*b" + i), this);
    }
    node.subscriptions().add(SubscriptionKind.PATTERN, Key.of("*"), this);
  }

  @Test
  void spreadsOwnAndReceivedBurstsOverTurns() {
    PubSub node = new PubSub(1, (to, message) -> {}, 0);
    subscribeToManyPatterns(node);
    List<Publication> burst =
        Collections.nCopies(500, new Publication(new byte[100], new byte[1], false));
    burst.forEach(each -> node.publish(each, answers::add, 0));
    node.receive(PEER, new Batch(2, 0, 0, burst.size(), burst), 0);
    for (int turn = 1; turn <= 20; turn++) {
      assertTrue(heard.size() <= 110 * turn);
      assertEquals(heard.size() < 1000, node.hasUndelivered());
      node.flush(0);
    }
    assertEquals(Collections.nCopies(1000, "message"), heard);
  }

  @Test
  void closesSubscribersAndAnswersPublishersWhenDeliveryFallsTooFarBehind() {
    PubSub node = new PubSub(1, (to, message) -> {}, 0, 1);
    node.subscriptions().add(SubscriptionKind.PATTERN, Key.of("*"), this);
    Publication large = new Publication(new byte[1], new byte[1 << 20], false);
    for (int i = 0; i < 65; i++) {
      assertEquals(i > 16, node.isBacklogged());
      node.publish(large, answers::add, 0);
    }
    node.flush(0);
    assertEquals(
        List.of("message", "messages are published faster than this node can deliver them"), heard);
    assertEquals(65, answers.size());
  }
}
