package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator reads when a node does not start. */
final class StartFailuresTest {
  @TempDir private Path data;

  @Test
  void namesTheAdminPortThatIsTaken() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());
      StartRefusedException refused =
          assertThrows(
              StartRefusedException.class,
              () -> RealNode.found(data, Map.of(Setting.ADMIN_PORT, port)));
      String text = String.valueOf(refused.getMessage());
      assertTrue(text.contains("127.0.0.1 port " + port + ", the --admin-port"), text);
      assertTrue(text.contains("Address already in use"), text);
    }
  }

  @Test
  void saysWhoseDirectoryItIs() {
    UncheckedIOException denied =
        new UncheckedIOException(
            "could not open the data directory /srv", new AccessDeniedException("/srv/lock"));
    assertEquals(
        "could not open the data directory /srv: no permission for /srv/lock: run as its owner, or"
            + " choose another with --data",
        StartFailures.refusal(denied).getMessage());
  }

  @Test
  void doesNotRepeatWhatTheMessageSays() {
    IOException failure = new IOException("cannot listen: taken", new IOException("taken"));
    assertEquals("cannot listen: taken", StartFailures.refusal(failure).getMessage());
  }

  @Test
  void leavesABugOfTheProgramAsItIs() {
    IllegalStateException bug = new IllegalStateException("a bug");
    assertSame(bug, assertThrows(IllegalStateException.class, () -> StartFailures.refusal(bug)));
  }
}
