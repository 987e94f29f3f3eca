package io.starling.chaos.evaluation.forecasts;

import io.starling.node.control.forecast.ForecasterSettings;
import io.starling.node.text.Quantity;
import io.starling.node.text.TextTable;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling bench-foresight}: what it costs a node to know its load, and to foresee it. */
@Command(
    name = "bench-forecast",
    aliases = "bench-foresight",
    hidden = true,
    header = "Measure the CPU and heap cost of load monitoring and forecasting.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "%nRuns monitoring and forecasting for 75 simulated minutes, as the primary of all"
          + " segments with eight weeks of history each. No requests are served. CPU is a share"
          + " of one core and includes up to 2 %% for neural network training. NEURAL counts"
          + " the forecasts that use the network."
    })
public final class BenchForecastCommand implements Callable<Integer> {
  private static final ForecasterSettings BLIND =
      new ForecasterSettings(Duration.ZERO, Duration.ofMinutes(15));
  private static final ForecasterSettings USUAL =
      new ForecasterSettings(Duration.ofHours(1), Duration.ofMinutes(15));

  /** In which a node that has just started looks at all segments for the first time. */
  private static final int FIRST_SECONDS = 900;

  private static final int SECONDS = 3_600;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--segments", paramLabel = "COUNT", defaultValue = "1024")
  private int segments;

  @Override
  public Integer call() {
    TextTable table =
        new TextTable("<", ">CPU, FIRST 15 MIN", ">CPU, LATER", ">HEAP", ">FORECASTS", ">NEURAL");
    measure("monitoring", BLIND, table);
    measure("with forecasting", USUAL, table);
    PrintWriter out = spec.commandLine().getOut();
    out.print(table);
    out.flush();
    return 0;
  }

  private void measure(String what, ForecasterSettings settings, TextTable table) {
    long heapBefore = heapBytes();
    WatchingNode node = new WatchingNode(segments, settings, BenchForecastCommand::processorNanos);
    String first = share(node, FIRST_SECONDS);
    String then = share(node, SECONDS);
    String heap = Quantity.bytes(heapBytes() - heapBefore);
    table.row(
        what,
        first,
        then,
        heap,
        String.valueOf(node.foreseen()),
        String.valueOf(node.helpedByNetwork()));
  }

  private static String share(WatchingNode node, int seconds) {
    long before = processorNanos();
    for (int second = 0; second < seconds; second++) {
      node.tick();
    }
    return String.format(Locale.ROOT, "%.2f %%", (processorNanos() - before) / 1e7 / seconds);
  }

  private static long processorNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /** What is in use once all that is not has been thrown away. */
  private static long heapBytes() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
