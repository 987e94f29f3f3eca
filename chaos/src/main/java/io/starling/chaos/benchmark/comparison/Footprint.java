package io.starling.chaos.benchmark.comparison;

import static io.starling.chaos.report.Decimals.fixed;

import io.starling.chaos.benchmark.stage.RedisProduct;
import io.starling.chaos.benchmark.stage.RedisProducts;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.load.BenchLoad;
import io.starling.chaos.harness.load.Endpoints;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.report.Table;
import java.io.IOException;
import java.time.Duration;

/** What a million entries take on one node, and how soon it serves them again. */
record Footprint(RedisProducts products) implements Part {
  private static final int ENTRIES = 1_000_000;
  private static final int KEY_BYTES = 16;
  private static final int PAYLOAD_BYTES = KEY_BYTES + Task.VALUE_BYTES;
  private static final double MEBI = 1 << 20;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration SERVE_TIMEOUT = Duration.ofMinutes(2);

  @Override
  public String run(Stage stage) throws IOException, InterruptedException {
    Table table =
        new Table(
            "<server",
            ">resident (VmRSS)",
            ">memory overhead per entry",
            ">disk overhead per entry",
            ">restart after a stop",
            ">restart after kill -9");
    measure(table, "Starling", stage.starling(1));
    for (RedisProduct product : products.all()) {
      measure(table, product.name() + ", AOF", stage.redis(product, 0, true));
    }
    return """
    **%,d entries** with %d B keys and %d B values, on one node. Overhead is the growth in resident \
    memory after filling, or in directory size after a clean stop, minus %d B of payload per entry. \
    It includes the journal and preallocated space. Restart time runs from process start to readiness.

    %s\
    """
        .formatted(ENTRIES, KEY_BYTES, Task.VALUE_BYTES, PAYLOAD_BYTES, table.markdown());
  }

  private static void measure(Table table, String name, ClusterUnderTest servers)
      throws IOException, InterruptedException {
    ServerProcess process = servers.processes().getFirst();
    long emptyResidentBytes = process.usage().residentBytes();
    long emptyDiskBytes = diskBytes(process);
    BenchLoad.of(Endpoints.first(servers, 0), ENTRIES, Task.VALUE_BYTES).fill(0);
    long residentBytes = process.usage().residentBytes();
    // The kill comes first, while the journal holds writes to replay.
    process.kill();
    double afterKill = secondsToServe(servers);
    process.terminate(STOP_TIMEOUT);
    long diskBytes = diskBytes(process);
    double afterStop = secondsToServe(servers);

    table.row(
        name,
        fixed(residentBytes / MEBI, 0) + " MiB",
        fixed(overhead(residentBytes - emptyResidentBytes), 0) + " B",
        fixed(overhead(diskBytes - emptyDiskBytes), 0) + " B",
        fixed(afterStop, 1) + " s",
        fixed(afterKill, 1) + " s");
  }

  private static long diskBytes(ServerProcess process) throws IOException {
    String data = process.server().data().toString();
    String printed = HostCommand.run("du", "-s", "--block-size=1", data);
    return Long.parseLong(printed.split("\\s", 2)[0]);
  }

  private static double overhead(long grownBytes) {
    return (double) grownBytes / ENTRIES - PAYLOAD_BYTES;
  }

  private static double secondsToServe(ClusterUnderTest servers)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    servers.processes().getFirst().start();
    servers.awaitReady(SERVE_TIMEOUT);
    return (System.nanoTime() - begin) / 1e9;
  }
}
