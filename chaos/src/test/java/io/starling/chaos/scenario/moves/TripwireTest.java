package io.starling.chaos.scenario.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.chaos.harness.process.OwnProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class TripwireTest {
  private static final String WIRE = "wire=";

  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES)
  void holdsAProgramAtItsLineAndNoOtherUntilItIsReleased() throws Exception {
    try (Tripwire tripwire = new Tripwire()) {
      tripwire.set("epoch 4: sealed");
      Process program = start(tripwire);
      try (BufferedReader log = program.errorReader()) {
        assertEquals("set", after(WIRE, log));
        assertEquals("sealed", after("epoch 4: ", log));
        tripwire.release();
        assertEquals("released", after(WIRE, log));
      } finally {
        program.destroyForcibly();
      }
    }
  }

  private static Process start(Tripwire tripwire) throws IOException {
    List<String> command = new ArrayList<>(List.of(OwnProgram.java().toString()));
    command.addAll(tripwire.jvmOptions());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Sealer.class.getName()));
    return new ProcessBuilder(command).start();
  }

  /** The rest of the next line that has these words. */
  private static String after(String words, BufferedReader log) throws IOException {
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      if (line.contains(words)) {
        return line.substring(line.indexOf(words) + words.length());
      }
    }
    throw new IOException("the log ended without \"" + words + "\"");
  }

  /** Tells what the wire says after a line that does not trip it, and after one that does. */
  static final class Sealer {
    private static final Logger LOG = LoggerFactory.getLogger(Sealer.class);

    private Sealer() {}

    public static void main(String[] arguments) throws IOException {
      for (int epoch = 3; epoch <= 4; epoch++) {
        LOG.warn("segment 7 epoch {}: sealed", epoch);
        String part = Files.readString(Path.of(System.getProperty(Tripwire.PROPERTY)));
        LOG.warn("{}{}", WIRE, part.isEmpty() ? "released" : "set");
      }
    }
  }
}
