package io.starling.node.client.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KeyspaceCensusTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Queue<ReplyReceiver> asked = new ArrayDeque<>();
  private final List<KeyspaceCensus.Totals> results = new ArrayList<>();
  private final Queue<ReplyReceiver> unanswered = new ArrayDeque<>();
  private int silentSegments;

  private void start(int segments, int callers) {
    channel.freezeTime();
    KeyspaceCensus census =
        new KeyspaceCensus(
            (request, reply) ->
                (request.segment() < silentSegments ? unanswered : asked).add(reply),
            Map::of,
            segments,
            segment -> true,
            segment -> new NodeId(segment < silentSegments ? 1 : 2, 0),
            channel.eventLoop());
    for (int i = 0; i < callers; i++) {
      census.count(results::add);
    }
    pass(0);
  }

  private void pass(long millis) {
    channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  @Test
  void waitsWhileAnswersArriveButOnlyForASecond() {
    start(16, 1);
    for (int i = 0; i < 4; i++) {
      assertEquals(List.of(), results);
      asked.remove().receive(Reply.number(1));
      pass(250);
    }
    assertEquals(
        List.of(new KeyspaceCensus.Totals(List.of(new DatabaseCounts(4, 0, 0, 0)), 12)), results);
  }

  @Test
  void laterCallersShareOneRoundOfBoundedRequests() {
    start(16_384, 50);
    int requests = 0;
    for (; !asked.isEmpty(); requests++) {
      assertTrue(asked.size() <= 256);
      asked.remove().receive(Reply.number(1));
      pass(0);
    }
    assertEquals(2 * 16_384, requests);
    assertEquals(
        Collections.nCopies(
            50, new KeyspaceCensus.Totals(List.of(new DatabaseCounts(16_384, 0, 0, 0)), 0)),
        results);
  }

  @Test
  void aSilentPrimaryDoesNotKeepOthersFromBeingAsked() {
    silentSegments = 6_384;
    start(16_384, 2);
    for (int period = 0; period < 4; period++) {
      while (!asked.isEmpty()) {
        asked.remove().receive(Reply.number(1));
        pass(0);
      }
      pass(250);
    }
    assertEquals(
        Collections.nCopies(
            2, new KeyspaceCensus.Totals(List.of(new DatabaseCounts(10_000, 0, 0, 0)), 6_384)),
        results);
    assertEquals(128, unanswered.size());
  }
}
