package io.starling.node.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cli.Screen;
import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import io.starling.node.server.RealNode;
import io.starling.node.settings.HostAndPort;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes elements that fill an entry, or are longer, through backup and restore. */
@Tag("long")
class LargestValuesIT {
  private static final int MIB = 1 << 20;

  private static RealNode node;
  private static RespClient client;

  @TempDir private Path directory;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = RealNode.found(data, Map.of(Setting.REPLICAS, "1", Setting.SEGMENTS, "16"));
    node.awaitReady(1);
    client =
        RespClient.connect(
            new Endpoint(new HostAndPort("127.0.0.1", node.port()), null, null, null),
            Duration.ofSeconds(60));
  }

  @AfterAll
  static void stop() {
    client.close();
    node.close();
  }

  /** {@code @n} is an argument of n MiB, and {@code *n} stands for n short ones. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "set k @9",
        "rpush k *3000 @8 @17 *3000",
        "sadd k *3000 @9",
        "zadd k 1 @9 2 small",
        "hset k @2 @8 f @9 *3000",
        "xadd k 1-1 f v; xadd k 1-2 f @9; xadd k 1-3 f v",
        "xadd k 1-1 f v; xgroup create k g 0; xclaim k g @9 0 1-1 force"
      })
  void survivesBackupAndRestore(String commands) throws IOException {
    client.call("flushall");
    for (String command : commands.split("; ", -1)) {
      client.call(Stream.of(command.split(" ", -1)).flatMap(LargestValuesIT::arguments).toList());
    }
    assertRestored();
  }

  @Test
  void anElementAboveTheSettingIsNamedAndLeavesNothing() throws IOException {
    client.call("flushall");
    client.call(
        Stream.of("rpush", "k", "*3000", "@10").flatMap(LargestValuesIT::arguments).toList());
    run(new BackupCommand());
    client.call("flushall");
    client.call("config", "set", "proto-max-bulk-len", "9mb");
    try {
      Screen screen = new Screen();
      assertEquals(
          1,
          screen.run(
              new RestoreCommand(),
              directory.resolve("backup").toString(),
              "--port=" + node.port()));
      assertTrue(
          screen.toString().matches("(?s).*key \"k\".*the limit is 9437184.*proto-max-bulk-len.*"),
          screen::toString);
      assertEquals(Reply.number(0), client.call("dbsize"));
    } finally {
      client.call("config", "set", "proto-max-bulk-len", "512mb");
    }
  }

  @Test
  void survivesWithAsManyFieldsAsARequestHolds() throws IOException {
    client.call("flushall");
    List<byte[]> xadd = RespClient.words("xadd", "k", "1-1");
    xadd.addAll(Collections.nCopies(476_000, new byte[] {'f'}));
    client.call(xadd);
    assertRestored();
  }

  private void assertRestored() throws IOException {
    byte[] before = dump();
    run(new BackupCommand());
    client.call("flushall");
    run(new RestoreCommand());
    assertArrayEquals(before, dump());
  }

  private static Stream<byte[]> arguments(String word) {
    if (word.matches("\\*\\d+")) {
      return IntStream.range(0, Integer.parseInt(word.substring(1)))
          .mapToObj(i -> ("e" + i).getBytes(US_ASCII));
    }
    if (!word.startsWith("@")) {
      return Stream.of(word.getBytes(US_ASCII));
    }
    byte[] bytes = new byte[Integer.parseInt(word.substring(1)) * MIB];
    new SplittableRandom(bytes.length).nextBytes(bytes);
    return Stream.of(bytes);
  }

  private static byte[] dump() throws IOException {
    return ((Reply.Bulk) client.call("dump", "k")).bytes();
  }

  private void run(Object command) {
    Screen screen = new Screen();
    assertEquals(
        0,
        screen.run(command, directory.resolve("backup").toString(), "--port=" + node.port()),
        screen::toString);
  }
}
