package io.starling.chaos.simulation.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class JudgeSpeedCommandTest {
  @Test
  void saysBothVerdictsAndHowLongTheyTook() {
    StringWriter out = new StringWriter();
    int exit =
        new CommandLine(new JudgeSpeedCommand())
            .setOut(new PrintWriter(out, true))
            .execute("--operations", "2000");
    assertEquals(0, exit, out::toString);
    assertTrue(out.toString().contains("\nlinearizable: checked in "), out::toString);
    assertTrue(out.toString().contains("not linearizable: checked"), out::toString);
  }
}
