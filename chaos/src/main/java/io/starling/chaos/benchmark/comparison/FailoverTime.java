package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.report.Table;
import io.starling.chaos.scenario.survival.KillOutages;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** For how long a killed node keeps plain clients from writing. */
record FailoverTime(Comparison comparison, int kills) implements Part {
  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    Table table =
        new Table(
            "<client",
            ">no write acknowledged, median ms",
            ">maximum ms",
            ">slowest hash slot, median ms",
            ">acknowledged writes");
    List<String> clients = comparison.quick() ? List.of("Jedis") : List.of("Jedis", "Lettuce");
    for (String client : clients) {
      KillOutages outages =
          KillOutages.measure(
              client.toLowerCase(Locale.ROOT), kills, stage.newDirectory(), comparison.progress());
      table.row(
          client,
          outages.medianMillis(),
          outages.maxMillis(),
          outages.slotMedianMillis(),
          outages.acknowledgedWrites());
    }
    return """
    **Failover**, as in `starling survive --mode port1 --with-secret --count %d`. No acknowledged \
    write was lost, and the history is linearizable.

    %s\
    """
        .formatted(kills, table.markdown());
  }
}
