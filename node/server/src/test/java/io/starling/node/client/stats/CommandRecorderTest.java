package io.starling.node.client.stats;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.settings.LatencySettings;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class CommandRecorderTest implements CommandRecorder.Client {
  private static final List<byte[]> REQUEST = List.of("get".getBytes(US_ASCII), new byte[1]);
  private static final Command GET = CommandTable.find(REQUEST.getFirst());

  private final Executor loop = Runnable::run;
  private final CommandStatistics statistics =
      new CommandStatistics(InstantSource.system(), System::nanoTime);
  private final CommandRecorder recorder =
      new CommandRecorder(statistics, loop, new NodeMetrics(List.of(loop)).of(loop), this);
  private LatencySettings settings = LatencySettings.DEFAULT;

  @Override
  public String address() {
    return "127.0.0.1:1";
  }

  @Override
  public String name() {
    return "";
  }

  @Override
  public LatencySettings settings() {
    return settings;
  }

  private void pipeline(int calls, long micros) {
    for (int i = 0; i < calls; i++) {
      recorder.completed(GET, REQUEST, Reply.NIL, 0, 0);
    }
    recorder.flush(micros * 1_000);
  }

  @Test
  void theSlowLogAndUsecHaveACallsOwnTimeAndTheHistogramItsDelay() {
    recorder.completed(GET, REQUEST, Reply.NIL, 0, 9_999_000);
    recorder.completed(GET, REQUEST, Reply.NIL, 0, 10_000_000);
    pipeline(50, 32_768);

    assertEquals(1, statistics.slowLog().size());
    assertEquals(52, statistics.commands().get(GET).calls());
    assertEquals(20_049, statistics.commands().get(GET).micros());
    assertEquals(Map.of(32_768L, 52L), statistics.commands().get(GET).histogram());
  }

  @Test
  void aThresholdOfZeroLogsEveryCallWithinAMemoryBound() {
    settings = new LatencySettings(0, Long.MAX_VALUE, 0, false, List.of());
    pipeline(50, 1);
    assertEquals(50, statistics.slowLog().size());
    pipeline(50_000, 1);
    assertTrue(statistics.slowLog().size() < 50_000);
    assertEquals(Map.of(), statistics.commands().get(GET).histogram());
  }

  @Test
  void aBucketBoundIsAtMostAnEighthTooHigh() {
    for (long micros = 1; micros <= 1 << 30; micros += 1 + micros / 50) {
      CommandCounters counters = new CommandCounters();
      counters.record(1, 1, micros, true);
      long bound = counters.histogram().firstKey();
      assertTrue(bound >= micros && bound <= micros * 9 / 8, micros + " in " + bound);
    }
  }

  @Test
  void keepsTheWorstSpikeOfEachOfTheLatestSeconds() {
    for (int second = 0; second < 200; second++) {
      for (int millis : new int[] {1, 500 - second, 2}) {
        statistics.spikes().add("command", second, millis);
      }
    }
    LatencySpikes.History history = statistics.spikes().all().get("command");
    assertEquals(160, history.samples().size());
    assertEquals(new LatencySpikes.Sample(40, 460), history.samples().getFirst());
    assertEquals(500, history.worstMillis());
  }
}
