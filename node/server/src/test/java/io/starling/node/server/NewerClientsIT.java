package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import io.starling.node.settings.Setting;
import io.starling.storage.id.SegmentLayout;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Client-side caching, field expiry and the commands of Redis 7.4 that need a whole node, on three
 * nodes.
 */
@Timeout(120)
@Tag("long")
class NewerClientsIT {
  private static final List<RealNode> NODES = new ArrayList<>();
  private static final int SEGMENTS = 64;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    NODES.add(RealNode.found(directory.resolve("0"), Map.of(Setting.SEGMENTS, "" + SEGMENTS)));
    for (String name : List.of("1", "2")) {
      NODES.add(NODES.getFirst().join(directory.resolve(name), Map.of()));
    }
    for (RealNode node : NODES) {
      node.awaitReady(3);
    }
  }

  @AfterAll
  static void stop() {
    NODES.forEach(RealNode::close);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set k 2",
        "del k",
        "pexpire k 100000",
        "rename k elsewhere",
        "multi;incr k;incr a;incr b;incr c;exec",
        "eval redis.call('incr','k') 0",
        "swapdb 0 1",
        "flushall"
      })
  void aWriteThroughAnotherNodeInvalidates(String write) throws IOException {
    List<String> reads =
        List.of(
            "client tracking on;get k",
            "client tracking on optin;client caching yes;multi;pttl k;get k;exec",
            "client tracking on;eval redis.call('get','k') 0",
            "client tracking on;eval redis.call('mget','a','k') 0",
            "client tracking on optin;multi;client caching yes;get k;exec",
            "client tracking on optout;multi;client caching no;get a;exec;get k",
            "multi;client tracking on;get k;exec",
            "client tracking on bcast prefix k");
    for (int i = 0; i < reads.size(); i++) {
      try (Client cache = new Client(i);
          Client writer = new Client(i + 1)) {
        writer.call("set k 1");
        cache.call(reads.get(i));
        writer.call(write);
        cache.awaitInvalidation("k");
      }
    }
  }

  @Test
  void theInvalidationOfAnOwnWriteComesBeforeTheNextReply() throws IOException {
    try (Client cache = new Client(0)) {
      cache.call("client tracking on");
      for (int i = 0; i < 30; i++) {
        cache.call(
            "get own"
                + i
                + (i % 2 == 0 ? ";set own%d 1;ping" : ";multi;incr own%d;incr other;exec;ping")
                    .formatted(i));
        assertTrue(cache.isInvalid("own" + i), "own" + i);
      }
    }
  }

  @Test
  void fieldsExpireWithoutReadsAtTheNextPrimary() throws Exception {
    try (Client cache = new Client(0);
        Client writer = new Client(1)) {
      writer.call("flushall;hset old kept 1;hsetex old px 2000 fields 1 f 1;rename old h");
      cache.call("client tracking on;hgetall h");
      NODES.getLast().takeOver(new SegmentLayout(SEGMENTS).segmentOfKey(Words.bytes("h")));
      RealNode.await(
          "the expiry", () -> writer.call("info keyspace"), info -> !info.contains("volatile"));
      cache.awaitInvalidation("h");
      assertEquals("[kept]", writer.call("hkeys h"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          flushall;mset a 1 b 2 c 3;scan 0 count 1000 | \\[0, \\[., ., .]]
          multi;script load return(7);evalsha bc70ae583496ef68242126e5f723b4224435af02 0;exec | .*, 7]
          eval return(redis.call('pubsub','numsub','c')) 0 | \\[c, 0]
          eval_ro return(server.call('info','server')) 0 | (?s).*redis_version:7.4.*
          eval return{redis.call('blpop','none',0),redis.call('wait',1,0)} 0 | \\[, 0]
          eval return(function(a,...)return('...)'..arg.n..arg[2])end)(1,2,3) 0 | ...\\)23
          multi;get a;get b;hsetex across ex 100 fields 1 f v;exec | .*, 1]
              set k 1;object idletime k | \\d
          set k 1;waitaof 1 1 0 | \\[1, 1]
          save | OK
          module list | \\[]
          client help | .*TRACKING.*
          memory stats | .*peak.allocated.*
          command docs get | .*arguments, \\[\\[name, key, type, key, key_spec_index, 0]].*
          command docs | .*zunionstore.*
          """)
  void answers(String commands, String pattern) throws IOException {
    try (Client client = new Client(0)) {
      String reply = client.call(commands);
      assertTrue(reply.matches(pattern), reply);
    }
  }

  @Test
  void aKilledClientLeavesTheListAtOnce() throws IOException {
    try (Client victim = new Client(0);
        Client killer = new Client(0)) {
      String id = victim.call("client id");
      assertEquals("", killer.call("client kill id " + id + ";client list id " + id));
    }
  }

  @Test
  void noUserCanPublishASwitchToTheClientsOfASentinel() throws IOException {
    try (Client application = new Client(0);
        Client user = new Client(1)) {
      application.call("sentinel masters");
      application.send("subscribe +switch-master");
      WireReply.read(application.in);
      assertEquals("0", user.call("publish +switch-master elsewhere"));
    }
  }

  /** A RESP3 connection that collects its invalidations. */
  private static final class Client implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private final List<WireReply> invalidated = new ArrayList<>();

    Client(int node) throws IOException {
      socket = new Socket(InetAddress.getLoopbackAddress(), NODES.get(node % NODES.size()).port());
      socket.setSoTimeout(RealNode.CLIENT_MILLIS);
      in = new BufferedInputStream(socket.getInputStream());
      call("hello 3");
    }

    void send(String command) throws IOException {
      socket.getOutputStream().write(Words.bytes('"' + command.replace(" ", "\" \"") + "\"\r\n"));
    }

    /** Runs commands that are separated by semicolons, and shows the last reply. */
    String call(String commands) throws IOException {
      WireReply reply = null;
      for (String command : commands.split(";", -1)) {
        send(command);
        for (reply = WireReply.read(in); reply.type() == '>'; reply = WireReply.read(in)) {
          invalidated.add(reply.items().getLast());
        }
        assertNotEquals('-', reply.type(), reply.text());
      }
      return show(reply);
    }

    boolean isInvalid(String key) {
      return invalidated.stream()
          .anyMatch(keys ->
              keys.type() == '_' || keys.items().stream().anyMatch(it -> it.text().equals(key)));
    }

    void awaitInvalidation(String key) throws IOException {
      while (!isInvalid(key)) {
        invalidated.add(WireReply.read(in).items().getLast());
      }
    }

    private static String show(WireReply reply) {
      return "*%~".indexOf(reply.type()) < 0
          ? reply.text()
          : reply.items().stream().map(Client::show).toList().toString();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
