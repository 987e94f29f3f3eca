package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.process.RedisClusterMember.Keeping;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Which server is put to the test. */
final class ServerOption {
  @Option(
      names = "--server",
      paramLabel = "starling|redis|redis-file",
      converter = ServerWord.class,
      description =
          "Server to test. The Redis modes validate the checks: redis (replicated) can lose"
              + " acknowledged writes, redis-file (synced to disk) does not. Default:"
              + " ${DEFAULT-VALUE}.")
  private String server = "starling";

  /** A word of the command line. */
  static final class ServerWord implements ITypeConverter<String> {
    @Override
    public String convert(String word) {
      if (!List.of("starling", "redis", "redis-file").contains(word)) {
        throw new TypeConversionException("expected starling, redis or redis-file");
      }
      return word;
    }
  }

  Setting setting(ClusterOptions options) {
    return options.setting(server);
  }

  /** Why a scenario is not for this server; empty if it is. */
  Optional<String> obstacle(Scenario scenario) {
    boolean operated =
        scenario.state().needsNewcomer()
            || scenario.faults().contains(Fault.WIPE)
            || scenario.faults().contains(Fault.CLONE)
            || scenario.faults().contains(Fault.SMALL_CONTAINER)
            || scenario.faults().contains(Fault.INSIDER)
            || scenario.needs(Means.CLOCKS)
            || scenario.needs(Means.ZONES);
    return operated && redis().isPresent() ? Optional.of("needs Starling nodes") : Optional.empty();
  }

  /** How a Redis is to keep its data; empty: it is Starling that is put to the test. */
  Optional<Keeping> redis() {
    return switch (server) {
      case "starling" -> Optional.empty();
      case "redis" -> Optional.of(Keeping.REPLICAS);
      case "redis-file" -> Optional.of(Keeping.FILE);
      default -> throw new IllegalStateException(server);
    };
  }
}
