package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class ChaosCommandTest {
  @ParameterizedTest
  @ValueSource(strings = {"--nodes 4 resize", "--json resize", "kill resize"})
  void refusesArgumentsThatASubcommandWouldIgnore(String line) {
    new CommandLine(new ChaosCommand()).parseArgs("resize", "--nodes", "4");
    assertThrows(
        CommandLine.ParameterException.class,
        () -> new CommandLine(new ChaosCommand()).parseArgs(line.split(" ", -1)));
  }

  /** At once, with the exit code for it, and in words: a cluster takes a while to start. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--nodes 0",
        "--threads 999",
        "--count -1",
        "--server memcached",
        "explode",
        "clients --restarts 5",
        "clients --libraries nowhere",
        "resize --grow-to 4",
        "resize --nodes 1",
        "hot-spot --phase never",
        "hot-spot --overload 0.5",
        "hot-spot --cores NaN",
        "hot-spot --phase copying-announced --lead 0",
        "hot-spot --phase copying --lead 60",
        "hot-spot --phase copying-learned --long-control",
        "rebalance --events drain",
        "rebalance --events join,drain,repair",
        "rebalance --segments 6",
        "rebalance --segment-size 200",
        "rebalance --share NaN",
        "--matrix --nodes 5",
        "--matrix --server redis",
        "--matrix --durability sync",
        "--matrix kill+loss",
        "--matrix failing-over/zone-loss"
      })
  void refusesWhatThereCannotBe(String line) {
    StringWriter told = new StringWriter();
    CommandLine command = new CommandLine(new ChaosCommand());
    command.setErr(new PrintWriter(told)).setOut(new PrintWriter(new StringWriter()));
    assertEquals(CommandLine.ExitCode.USAGE, command.execute(line.split(" ", -1)), told::toString);
    assertTrue(
        told.toString().length() > 0 && !told.toString().contains("Exception"), told::toString);
  }
}
