package io.starling.node.client.stats;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Command;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.table.CommandTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptRecorderTest {
  private static final Command GET = CommandTable.find("get".getBytes(US_ASCII));

  private final LoopStatistics loop = new LoopStatistics();
  private final ScriptRecorder recorder = new ScriptRecorder(loop, System::nanoTime);

  private void call(int times) {
    for (int i = 0; i < times; i++) {
      recorder.started();
      recorder.evaluated(GET, i % 2 == 0);
    }
    recorder.rejected(GET);
    recorder.handled(ErrorCode.WRONGTYPE);
  }

  @Test
  void onlyTheLastRunCountsAndOnlyWhenItIsFlushed() {
    call(7);
    recorder.discard();
    call(1_000_000);
    CommandCounters counters = loop.of(GET.id());
    assertTrue(counters.isEmpty());
    recorder.flush();
    recorder.flush();
    assertEquals(
        List.of(1_000_000L, 500_000L, 1L, 1L),
        List.of(
            counters.calls(),
            counters.failed(),
            counters.rejected(),
            loop.errors(ErrorCode.WRONGTYPE).count()));
  }

  @Test
  void linesAreBoundedAndDoNotCrowdOutADenial() {
    int[] written = new int[2];
    for (int i = 0; i < 2 * ScriptRecorder.ENTRIES_MAX; i++) {
      recorder.print(() -> written[0]++);
    }
    recorder.log(() -> written[1]++);
    recorder.flush();
    assertEquals(List.of(ScriptRecorder.ENTRIES_MAX, 1), List.of(written[0], written[1]));
  }
}
