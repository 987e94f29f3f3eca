package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code starling chaos zones}. */
@Command(
    name = "zones",
    header = "Lose each of three zones in turn, one of them far away.",
    defaultValueProvider = ZonesCommand.NineNodes.class,
    description = {
      "%nNine nodes hold a cache that is two thirds full, with real delays between them. Under"
          + " load, each zone is killed for longer than grace and returns. Then all nodes"
          + " restart, one by one. Needs root.",
      "%nExits with 0 only if nothing was lost or evicted, and the shares are even at the end."
    })
final class ZonesCommand extends ScenarioCommand {
  private static final int ROUND_TRIP_MILLIS_MIN = 10;
  private static final int ROUND_TRIP_MILLIS_MAX = 200;
  private static final int VALUE_BYTES = 2_000;

  /** Two thirds of {@code maxmemory}: a lost zone's copies do not all fit elsewhere. */
  private static final int KEYS_PER_NODE = 6_700;

  private static final List<String> CACHE =
      List.of("--maxmemory", "20mb", "--maxmemory-policy", "allkeys-lru");

  @Option(
      names = "--round-trip",
      paramLabel = "MILLISECONDS",
      description = "Between the third zone and the others. Default: ${DEFAULT-VALUE}.")
  private int roundTripMillis = 40;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    cluster.check(spec, 1);
    if (cluster.nodes() < 2 * ZonesRun.ZONES || cluster.nodes() % ZonesRun.ZONES != 0) {
      throw usageError("--nodes must be a multiple of 3, and at least 6");
    }
    if (roundTripMillis < ROUND_TRIP_MILLIS_MIN || roundTripMillis > ROUND_TRIP_MILLIS_MAX) {
      throw usageError(
          "--round-trip must be between %d and %d"
              .formatted(ROUND_TRIP_MILLIS_MIN, ROUND_TRIP_MILLIS_MAX));
    }
    Staging staging =
        Staging.of(/* parted= */ true, Recovery.BY_CALLER)
            .withZones(ZonesRun.ZONES)
            .withFlags(new Staging.Flags(List.of(), CACHE));
    Entries entries =
        new Entries(KEYS_PER_NODE * cluster.nodes() / ZonesRun.ZONES, VALUE_BYTES, 0, VALUE_BYTES);
    try (Arena arena = Arena.open(cluster, staging)) {
      SurvivalReport result =
          new ZonesRun(arena, cluster, entries, progress()).run(Duration.ofMillis(roundTripMillis));
      arena.settle(result, progress());
      return print(result);
    }
  }

  /** Clients outwait the nodes' own timeouts, so that they see the nodes' errors. */
  static final class NineNodes implements IDefaultValueProvider {
    private static final Map<String, String> DEFAULTS =
        Map.of("--nodes", "9", "--rate", "300", "--timeout", "10000");

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option ? DEFAULTS.get(option.longestName()) : null;
    }
  }
}
