package io.starling.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class StarlingTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final CommandLine commandLine =
      Starling.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));

  @Test
  void helpSaysWhatItIsAndSucceeds() {
    assertEquals(0, commandLine.execute("--help"));
    assertTrue(out.toString().startsWith("Usage: starling"), out.toString());
  }

  @Test
  void versionNamesTheProgramAndItsJava() {
    assertEquals(0, commandLine.execute("--version"));
    assertTrue(out.toString().contains("Java " + Runtime.version()), out.toString());
  }

  @Test
  void aMissingCommandIsAWrongCommandLine() {
    assertEquals(2, commandLine.execute());
    assertTrue(err.toString().startsWith("A command is missing."), err.toString());
  }

  @Test
  void anUnknownCommandIsAWrongCommandLine() {
    assertEquals(2, commandLine.execute("sing"));
    assertTrue(err.toString().contains("sing"), err.toString());
  }

  @Test
  void helpGroupsTheCommandsWithDevAndNodeFirst() {
    commandLine.execute("--help");
    String layout =
        "(?s).*\nRun:\n  dev [^\n]+\n  node .*\nInspect:\n  status .*"
            + "\nBack up and import:\n  backup .*\nTools:\n  bench .*";
    assertTrue(out.toString().matches(layout), out.toString());
    assertFalse(out.toString().contains("backtest-failures"), out.toString());
  }

  @Test
  void helpAllListsExactlyTheVisibleCommands() {
    assertEquals(0, commandLine.execute("--help-all"));
    for (CommandLine command : commandLine.getSubcommands().values()) {
      String name = command.getCommandName();
      assertEquals(
          !command.getCommandSpec().usageMessage().hidden(),
          out.toString().contains("\n  " + name + " "),
          name);
    }
  }

  @Test
  void planValidationWithoutTheSimulatorNamesTheFullJar() {
    assertEquals(1, commandLine.execute("plan", "--validate"));
    assertTrue(err.toString().contains("chaos/target/starling.jar"), err.toString());
  }

  @Test
  void helpShowsThePreferredNameOfAnOptionBeforeItsAlias() {
    commandLine.execute("node", "--help");
    assertTrue(out.toString().contains("--forecast-horizon, --foresee=TIME"), out.toString());
  }
}
