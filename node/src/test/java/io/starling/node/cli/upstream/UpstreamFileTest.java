package io.starling.node.cli.upstream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpstreamFileTest {
  private static final long LATER = Duration.ofSeconds(10).toNanos();

  @TempDir Path directory;
  private Path path;
  private UpstreamFile file;
  private int reloads;
  private boolean reloadFails;

  @BeforeEach
  void create() {
    path = directory.resolve("upstream.conf");
    file =
        new UpstreamFile(
            path,
            () -> {
              reloads++;
              if (reloadFails) {
                throw new IOException("rejected");
              }
            },
            Duration.ofNanos(LATER));
  }

  @Test
  void reloadsOnlyForAMaterialChange() throws Exception {
    assertTrue(file.update(upstream(100, 100, 6), 0));
    assertFalse(file.update(upstream(100, 93, 6), LATER), "a small shift");
    assertFalse(file.update(upstream(100, 100, 5), LATER), "rounding of a small weight");
    assertFalse(file.update(upstream(50, 50, 3), LATER), "the same shares");
    assertFalse(file.update(upstream(100, 50, 6), LATER - 1), "too soon");
    assertTrue(file.update(upstream(100, 50, 6), LATER));
    assertTrue(file.update(upstream(100, 50), LATER), "a removal never waits");
    assertEquals(3, reloads);
  }

  @Test
  void aFailedReloadRestoresTheFile() throws Exception {
    file.update(upstream(1, 2), 0);
    reloadFails = true;
    assertThrows(IOException.class, () -> file.update(upstream(1), 0));
    assertEquals(upstream(1, 2).text(), Files.readString(path));
    assertEquals(List.of("upstream.conf"), List.of(directory.toFile().list()));
  }

  @Test
  void aFailedFirstReloadIsRetried() throws Exception {
    reloadFails = true;
    assertThrows(IOException.class, () -> file.update(upstream(1), 0));
    reloadFails = false;
    assertTrue(file.update(upstream(1), 0));
  }

  @Test
  void keepsAForeignFile() throws Exception {
    Files.writeString(path, "events {}\n");
    assertThrows(IOException.class, () -> file.update(upstream(1), 0));
    assertEquals("events {}\n", Files.readString(path));
  }

  @Test
  void keepsALinkAndPermissions() throws Exception {
    Path target = Files.createFile(directory.resolve("target"));
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));
    Files.createSymbolicLink(path, target);
    file.update(upstream(1), 0);
    assertEquals(upstream(1).text(), Files.readString(target));
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(target)));
  }

  @Test
  void aReloadCommandCanFailOrTimeOut() {
    assertThrows(IOException.class, new ShellReload("exit 3", Duration.ofSeconds(30))::run);
    assertThrows(IOException.class, new ShellReload("exec sleep 30", Duration.ofMillis(50))::run);
  }

  @Test
  void aHostIsNeverSyntax() {
    for (String host : List.of("::1", "10.0.0.1", "node-0.starling")) {
      assertTrue(Upstream.isValidHost(host), host);
    }
    for (String host : List.of("", "a;b", "a b", "a\n", "a}", "$a", "a#", "UNIX", "fe80::1%a;")) {
      assertFalse(Upstream.isValidHost(host), host);
    }
  }

  private static Upstream upstream(int... weights) {
    SortedMap<String, Integer> servers = new TreeMap<>();
    for (int weight : weights) {
      servers.put(new HostAndPort("::1", 1 + servers.size()).toString(), weight);
    }
    return new Upstream("starling", servers);
  }
}
