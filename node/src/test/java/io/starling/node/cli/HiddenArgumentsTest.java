package io.starling.node.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenArgumentsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "node --requirepass sesame",
        "node --pasword=sesame",
        "node --password open sesame",
        "node --port --password=sesame",
        "status --secret sesame",
        "nod --password sesame",
        "bench -a sesame"
      })
  void aUsageErrorDoesNotRepeatAPassword(String line) {
    StringWriter err = new StringWriter();
    assertEquals(
        2, Starling.commandLine().setErr(new PrintWriter(err)).execute(line.split(" ", -1)));
    assertFalse(err.toString().contains("sesame"), err.toString());
  }
}
