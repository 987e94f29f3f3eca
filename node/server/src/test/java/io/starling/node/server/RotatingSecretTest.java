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
}
