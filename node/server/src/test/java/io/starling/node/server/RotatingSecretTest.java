package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotatingSecretTest {

  private static final long HOUR = RotatingSecret.OVERLAP.toNanos();

  @TempDir private Path directory;

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("password"), text + "\n");
  }

  private static List<String> settled(RotatingSecret secret, long nowNanos) {
    secret.reload(nowNanos);
    secret.reload(nowNanos);
    return secret.accepted();
  }

  @Test
  void thePreviousValueIsAcceptedForAnHour() throws IOException {
    RotatingSecret secret = new RotatingSecret("password", "first", null, write("first"), 4);
    write("second");
    assertEquals(List.of("second", "first"), settled(secret, 0));
    assertEquals(List.of("second", "first"), settled(secret, HOUR - 1));
    assertTrue(secret.reload(HOUR));
    assertEquals(List.of("second"), secret.accepted());
  }

  @Test
  void aHalfWrittenShortOrMissingFileChangesNothing() throws IOException {
    RotatingSecret secret = new RotatingSecret("password", "first", null, write("first"), 4);
    write("seco");
    assertFalse(secret.reload(0));
    write("abc");
    assertEquals(List.of("first"), settled(secret, 0));
    Files.delete(write(""));
    assertEquals(List.of("first"), settled(secret, 2 * HOUR));
  }

  @Test
  void goingBackRetiresTheMistake() throws IOException {
    RotatingSecret secret = new RotatingSecret("password", "first", null, write("first"), 4);
    write("mistake");
    settled(secret, 0);
    write("first");
    assertEquals(List.of("first", "mistake"), settled(secret, 1));
    assertEquals(List.of("first"), settled(secret, 2 * HOUR));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the-first\nsecond",
        "second\r\nthe-first",
        "second\rthe-first",
        "#production\nthe-first",
        "# production",
        "the-first # production",
        "sec\0\0\0",
        "the-\u200Bfirst",
        "the-f",
        " \r\n"
      })
  void aDoubtfulFileChangesNothingUntilItIsCorrected(String text) throws IOException {
    RotatingSecret secret =
        new RotatingSecret("password", "the-first", null, write("the-first"), 1);
    write(text);
    assertEquals(List.of("the-first"), settled(secret, 0));
    assertEquals(List.of("the-first"), settled(secret, 2 * HOUR));
    write("second");
    assertEquals(List.of("second", "the-first"), settled(secret, 2 * HOUR));
  }

  @ParameterizedTest
  @ValueSource(strings = {"#se#cond", "\n\n#se#cond\n", "\uFEFF#se#cond\r", " #se#cond\t\r\n \r"})
  void whatEditorsAddAroundAValueIsIgnored(String text) throws IOException {
    RotatingSecret secret = new RotatingSecret("password", "first", null, write("first"), 1);
    write(text);
    assertEquals(List.of("#se#cond", "first"), settled(secret, 0));
  }
}
