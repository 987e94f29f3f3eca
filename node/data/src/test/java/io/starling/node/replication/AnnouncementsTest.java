package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.CommandServices;
import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import io.starling.node.routing.Levels;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AnnouncementsTest implements CommandServices {
  private final Ensemble ensemble = new Ensemble("abc", "a/abc");
  private final List<String> events = new ArrayList<>();

  @Override
  public boolean notifies(EventClass eventClass) {
    return eventClass == EventClass.STRING || eventClass == EventClass.EXPIRED;
  }

  @Override
  public void publish(List<Effect> effects, Runnable delivered) {
    effects.forEach(effect -> events.add(((Effect.KeyEvent) effect).name()));
  }

  @BeforeEach
  void writeWithoutAMajority() {
    ensemble.actor('a').use(this);
    ensemble.awaitServing('a');
    ensemble.hold("a>b");
    ensemble.hold("a>c");
    ensemble.submit(
        'a', "SET k 1 PX 100", new Levels(Levels.WriteLevel.ONE, Levels.ReadLevel.PRIMARY));
    ensemble.submit('a', "INCR l");
    ensemble.submit('a', "APPEND m x");
  }

  @Test
  void eventsFollowTheCommitInOrderEvenAtLevelOne() {
    assertEquals(List.of(), events);
    ensemble.release("a>c");
    ensemble.passUntil(() -> events.size() > 3);
    assertEquals(List.of("set", "incrby", "append", "expired"), events);
  }

  @Test
  void aDeposedPrimaryAnnouncesNothing() {
    ensemble.cutOff('a');
    ensemble.pass(10_000);
    ensemble.mend();
    ensemble.pass(1_000);
    assertEquals(List.of(), events);
  }
}
