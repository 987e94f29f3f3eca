package io.starling.node.controlloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.control.migration.MoveView;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MoveLogTest {
  private static final NodeId SOURCE = new NodeId(1L << 32, 0);
  private static final NodeId TARGET = new NodeId(2L << 32, 0);

  private final MoveLog log = new MoveLog();

  private static MoveView move(int segment) {
    Placement<NodeId> wanted = new Placement<>(TARGET, List.of(TARGET));
    return new MoveView(
        new Configuration(segment, 1, SOURCE, List.of(SOURCE)),
        new MigrationRequest(wanted, MoveKind.FILL, 2_048),
        List.of(TARGET),
        true,
        1,
        "");
  }

  private List<String> due(boolean done, long seconds) {
    return log.takeDue(done, TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void aNodeThatJoinsIsAFewLines() {
    log.note(new MoveEvent.Begun(move(0)));
    assertEquals(
        List.of("1 segment(s), about 2 KiB in total, started moving to 00000002 (fill): 0"),
        due(false, 0));
    for (int segment = 0; segment < 256; segment++) {
      log.note(new MoveEvent.Arrived(move(segment), 1));
    }
    assertEquals(List.of(), due(false, 9));
    assertEquals(
        List.of("256 segment(s), about 512 KiB in total, moved to 00000002 (fill): 0 1 2 3 4 ..."),
        due(false, 10));
    assertEquals(List.of(), due(false, 99));
  }

  @Test
  void theLastLineComesWhenAllIsDone() {
    log.note(new MoveEvent.Begun(move(7)));
    assertEquals(1, due(false, 0).size());
    log.note(new MoveEvent.Arrived(move(7), 1));
    assertEquals(List.of(), due(false, 1));
    assertEquals(1, due(true, 1).size());
  }
}
