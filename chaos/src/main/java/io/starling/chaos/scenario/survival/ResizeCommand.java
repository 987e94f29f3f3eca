package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.arena.Staging;
import io.starling.chaos.harness.entries.Entries;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** {@code starling chaos resize}. */
@Command(
    name = "resize",
    header = "Grow a cluster under load, lose a zone, and shrink it again.",
    defaultValueProvider = ResizeCommand.LightLoad.class,
    description = {
      "%nNodes run in three zones with default settings. All new nodes start at once. Then the"
          + " founder's zone is killed, and once its copies are replaced, the surplus nodes are drained.",
      "%nExits with 0 only if nothing was lost, and growing and shrinking caused no client error."
    })
final class ResizeCommand extends ScenarioCommand {
  private static final int ZONES = 3;
  private static final int NODES_MAX = 100;
  private static final Entries STORED = new Entries(10_000, 200, 0, 200);

  @Option(
      names = "--grow-to",
      paramLabel = "N",
      description = "Largest cluster size. Default: ${DEFAULT-VALUE}.")
  private int largest = 12;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws Exception {
    cluster.check(spec, 1);
    if (cluster.nodes() < ZONES || largest < 2 * cluster.nodes() || largest > NODES_MAX) {
      throw usageError(
          "--nodes must be at least %d, and --grow-to between twice that and %d"
              .formatted(ZONES, NODES_MAX));
    }
    Staging staging =
        Staging.of(/* parted= */ false, Recovery.BY_CALLER)
            .withZones(ZONES)
            .withLatecomers(largest - cluster.nodes());
    try (Arena arena = Arena.open(cluster, staging)) {
      SurvivalReport result = new ResizeRun(arena, cluster, STORED, progress()).run();
      arena.settle(result, progress());
      return print(result);
    }
  }

  /** Clients outwait the nodes' own timeouts, so that they see the nodes' errors. */
  static final class LightLoad implements IDefaultValueProvider {
    private static final Map<String, String> DEFAULTS =
        Map.of("--rate", "500", "--timeout", "10000");

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
      return argument instanceof OptionSpec option ? DEFAULTS.get(option.longestName()) : null;
    }
  }
}
