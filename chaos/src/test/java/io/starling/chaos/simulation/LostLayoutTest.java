package io.starling.chaos.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.scenario.Stage;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.id.KnownLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LostLayoutTest {

  @Test
  void aPrimaryThatLacksACommittedTransferRefusesOlderLayouts() {
    Stage stage = new Stage(1, drawn -> Stage.isPlain(drawn, 3, 3), Sabotage.NONE);
    stage.open();
    stage.settle();
    stage.pass(Duration.ofSeconds(5));
    assertEquals(Reply.OK, set(stage, 0));

    KnownLayout known = stage.primary(0).process().services().layouts();
    known.learn(new LayoutOrders(known.get(), 0, "").restore(0).next());
    stage.pass(Duration.ofMillis(200));

    assertEquals(Misrouted.STALE, set(stage, 0));
    assertEquals(Reply.OK, set(stage, 1));
  }

  private static Reply set(Stage stage, int layoutVersion) {
    List<byte[]> words =
        Stream.of("SET", "key", "value").map(word -> word.getBytes(US_ASCII)).toList();
    List<Reply> replies = new ArrayList<>();
    stage
        .primary(0)
        .process()
        .ask(
            new SegmentRequest(0, words, Levels.DEFAULT)
                .in(ClientContext.DEFAULT.routedBy(layoutVersion)),
            replies::add);
    stage.await("the reply", () -> !replies.isEmpty());
    return replies.getFirst();
  }
}
