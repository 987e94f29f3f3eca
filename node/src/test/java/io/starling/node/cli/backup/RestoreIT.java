package io.starling.node.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Screen;
import io.starling.node.server.RealNode;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import tools.jackson.jr.ob.JSON;

class RestoreIT {
  @TempDir private Path directory;
  private RealNode node;
  private Jedis client;
  private Path file;

  @BeforeEach
  void start() throws Exception {
    file = Fixture.copyTo(directory);
    node = RealNode.found(directory.resolve("node"), Map.of(Setting.REPLICAS, "1"));
    node.awaitReady(1);
    client = node.client();
  }

  @AfterEach
  void stop() {
    node.close();
    client.close();
  }

  @Test
  void restoresFormatOneAndThenItsOwnBackup() throws IOException {
    Map<String, Object> report =
        JSON.std.mapFrom(run(0, new RestoreCommand(), "--json").out.toString());
    assertEquals(List.of(8, 1), List.of(report.get("loadedKeys"), report.get("expiredKeys")));
    assertHoldsFixture();

    run(0, new BackupCommand());
    client.set("later", "1");
    client.scriptFlush();
    client.aclDelUser("worker");
    run(0, new RestoreCommand(), "--existing=flush");
    assertHoldsFixture();
  }

  @Test
  void touchesExistingKeysOnlyAsToldAndNeverForADamagedFile() throws IOException {
    client.mset("string", "mine", "other", "mine");
    assertTrue(run(1, new RestoreCommand()).err.toString().contains("not empty"));
    assertEquals(2, client.dbSize());
    run(0, new RestoreCommand(), "--existing=keep");
    assertEquals(List.of("mine", "mine"), client.mget("string", "other"));
    run(0, new RestoreCommand(), "--existing=replace");
    assertEquals(List.of("value", "mine"), client.mget("string", "other"));
    assertEquals(2, client.llen("list"));

    byte[] damaged = Files.readAllBytes(file);
    damaged[damaged.length - 1] ^= 1;
    Files.write(file, damaged);
    assertTrue(
        run(1, new RestoreCommand(), "--existing=flush")
            .err
            .toString()
            .contains("Nothing was written"));
    assertEquals("mine", client.get("other"));
  }

  @Test
  void changesTheOperatorOnlyOnRequestAndLast() throws IOException {
    client.aclSetUser("admin", "on", ">old", "+get");
    client.aclSetUser("zo\u00eb", "on", ">z", "~a*", "(+set ~b*)");
    List<String> saved = client.aclList();
    run(0, new BackupCommand());
    client.aclSetUser("admin", "resetpass", ">new", "+@all", "~*");
    client.aclSetUser("zo\u00eb", "off", "(+del ~c*)");
    List<String> changed = client.aclList();

    Screen screen = run(0, new RestoreCommand(), "--user=admin", "--password=new", "--json");
    assertEquals(
        List.of("admin", "zo\u00eb"), JSON.std.mapFrom(screen.out.toString()).get("keptUsers"));
    assertEquals(changed, client.aclList());
    run(0, new RestoreCommand(), "--user=admin", "--password=new", "--users=all");
    assertEquals(saved, client.aclList());
  }

  private void assertHoldsFixture() {
    assertEquals(7, client.dbSize());
    assertEquals("value", client.get("string"));
    assertEquals(List.of("a", "b"), client.lrange("list", 0, -1));
    assertEquals(Set.of("a", "b"), client.smembers("set"));
    assertEquals(Map.of("f", "v"), client.hgetAll("hash"));
    assertEquals(1.5, client.zscore("zset", "a"));
    assertEquals(
        Map.of("reader", 1L), client.xpending("stream", "group").getConsumerMessageCount());
    assertEquals(7_000_000_000_123L, client.pexpireTime("expiring"));
    assertEquals(7L, client.fcall("seven", List.of(), List.of()));
    assertEquals(1L, client.evalsha(DigestUtils.sha1Hex("return 1")));
    try (Jedis worker = node.client()) {
      worker.select(9);
      worker.auth("worker", "example");
      assertEquals("nine", worker.get("string"));
    }
  }

  private Screen run(int exitCode, Object command, String... options) {
    Screen screen = new Screen();
    String[] arguments =
        Stream.concat(Stream.of(file.toString(), "--port=" + node.port()), Stream.of(options))
            .toArray(String[]::new);
    assertEquals(exitCode, screen.run(command, arguments), screen::toString);
    return screen;
  }
}
