package io.starling.node.control.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the balancer's decisions with those in each file of {@code scenarios}. */
class DecisionScenariosTest {
  private static final Path DIRECTORY = Path.of("src/test/scenarios");
  private static final String OUTPUT = "> ";

  static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.list(DIRECTORY)) {
      return all.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void decidesAsRecorded(Path file) throws IOException {
    String recorded = Files.readString(file);
    ScenarioPlayer player = new ScenarioPlayer();
    StringBuilder played = new StringBuilder();
    for (String line : recorded.lines().filter(each -> !each.startsWith(OUTPUT)).toList()) {
      played.append(line).append('\n');
      if (!line.isBlank() && !line.startsWith("#")) {
        player.execute(line).forEach(each -> played.append(OUTPUT).append(each).append('\n'));
      }
    }
    if (Boolean.getBoolean("scenarios.rewrite")) {
      Files.writeString(file, played);
    }
    assertEquals(Files.readString(file), played.toString(), file.toString());
  }
}
