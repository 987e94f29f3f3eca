package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.admin.StatusReport;
import io.starling.node.settings.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What counts as the work of a request. One with too much for an event loop becomes large. */
@Tag("long")
class RequestCostIT {
  private static final String KEY = "k".repeat(200);

  private static RealNode node;
  private LineClient client;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = RealNode.found(data, Map.of(Setting.LOOPS, "1"));
    node.await(StatusReport::ready);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void connect() throws IOException {
    client = new LineClient(node.port());
    client.call("flushall");
  }

  @AfterEach
  void disconnect() throws IOException {
    client.close();
  }

  private static String patterns(String sigil) {
    return IntStream.range(0, 300)
        .mapToObj(i -> " " + sigil + "*x" + i)
        .collect(Collectors.joining());
  }

  private String repeat(String call) throws IOException {
    return client.call("eval \"for i = 1, 2000 do redis." + call + " end return 1\" 1 " + KEY);
  }

  private void restrict() throws IOException {
    assertEquals(
        "OK",
        client.call(
            "acl setuser app reset on nopass +@all" + patterns("~") + " ~k*", "auth app x"));
  }

  private long largeRequests() throws IOException, InterruptedException {
    String name = "starling_large_requests_total ";
    return node.page("/metrics")
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  private void assertBecomesLarge(String call) throws IOException, InterruptedException {
    long before = largeRequests();
    assertEquals("1", repeat(call));
    RealNode.await("a large request", this::largeRequests, count -> count > before);
  }

  @Test
  void aScriptPaysForItsAclChecks() throws Exception {
    restrict();
    assertBecomesLarge("call('incr', KEYS[1])");
    assertBecomesLarge("acl_check_cmd('incr', KEYS[1])");
    assertEquals("2000", client.call("get " + KEY));
  }

  @Test
  void aScriptPaysForMatchingItsPublications() throws Exception {
    try (LineClient subscriber = new LineClient(node.port())) {
      subscriber.call("psubscribe" + patterns(""));
      assertBecomesLarge("call('publish', KEYS[1], i)");
    }
  }

  @Test
  void aTransactionThatIsCheckedOverManyTurnsKeepsItsPlaceAndStaysWhole() throws IOException {
    restrict();
    String[] increments = Collections.nCopies(300, "incr " + KEY).toArray(String[]::new);
    client.call("multi");
    client.call(increments);
    assertEquals("300", client.call("exec", "get " + KEY));

    client.call("multi");
    client.call(increments);
    client.call("decr " + KEY);
    try (LineClient operator = new LineClient(node.port())) {
      operator.call("acl setuser app -decr");
    }
    assertTrue(client.call("exec").startsWith("EXECABORT"));
    assertEquals("300", client.call("get " + KEY));
  }

  @Test
  void aRangeOfAStringInOneEntryDoesNotCostTheWhole() throws IOException {
    try (Jedis writer = node.client()) {
      writer.set(KEY, "0123456789".repeat(400_000));
    }
    assertEquals("1", repeat("call('getrange', KEYS[1], i, i + 9)"));
    assertEquals("1", repeat("call('getbit', KEYS[1], i)"));
    assertEquals("1", repeat("call('bitfield_ro', KEYS[1], 'get', 'u8', i)"));
    assertEquals("6789012", client.call("getrange " + KEY + " 32746 32752"));
    assertEquals(
        ('9' << 8) + " 0", client.call("bitfield_ro " + KEY + " get u16 31999992 get u8 32000000"));
    assertEquals("14000000", client.call("bitcount " + KEY));
  }
}
