package io.starling.chaos.simulation.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The seeds of {@code .ci/run}. They share the JVM of the other simulation tests, since compiling
 * the simulator takes as long as two hundred seeds.
 */
@EnabledIfSystemProperty(named = "starling.test.seeds", matches = "true")
final class SeedSampleIT {
  @ParameterizedTest
  @ValueSource(strings = {"--seeds 1000", "--scalecube --seeds 200", "--transfers --seeds 100"})
  void noSeedViolatesAnInvariant(String options) {
    assertEquals(0, new CommandLine(new SimulateFaultsCommand()).execute(options.split(" ", -1)));
  }
}
