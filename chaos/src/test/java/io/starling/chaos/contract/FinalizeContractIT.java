package io.starling.chaos.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import tools.jackson.jr.ob.JSON;

/** Finalizes the data directories of the releases with feature levels 1 to 4. */
@Tag("long")
class FinalizeContractIT {
  private static final String FINALIZE = "/api/cluster/upgrade-finalize";
  private static final String CONFIRMED = "{'confirm':true}";
  private static final String RATE_EVENT =
      "{'name':'launch','from':4102444800000,'to':4102448400000,'reads':1000}";
  private static final String RESERVED_HEX = "f7c19e00b5fe83d9";

  private final Release release = new Release(Release.FIXTURES.resolve("8ebb6821"));
  @TempDir Path scratch;

  @Test
  void aNodeIsFinalizedOnceItsReservedKeyIsDeleted() throws Exception {
    try (ContractNode node = new ContractNode(release.unpack("journal-only", scratch))) {
      node.awaitReady();
      assertNewCommandsRefused(node);
      assertEquals(409, node.request(FINALIZE, "{}").status());
      assertEquals(405, node.request(FINALIZE, "").status());
      try (Jedis redis = new Jedis("127.0.0.1", node.port)) {
        redis.auth(ContractNode.SECRET);
        byte[] key = HexFormat.of().parseHex(RESERVED_HEX + "6b");
        redis.set(key, key);
        awaitRefusal(node, RESERVED_HEX.replaceAll("..", "\\\\x$0") + "k");
        assertFalse(
            node.call("/api/cluster/upgrade", "").contains("xf7"), "a key name needs the secret");
        assertFormat(2, node);
        assertEquals(1, redis.del(key));
      }
      Path secret = Files.writeString(scratch.resolve("secret"), ContractNode.SECRET);
      for (int run = 0; run < 2; run++) {
        assertEquals(
            0,
            CommandLineFacts.run(
                "upgrade finalize ADMIN --timeout=30 --secret-file=" + secret, node));
      }
      assertEquals(0, CommandLineFacts.run("upgrade status ADMIN", node));
      assertFinalized(release, node);
    }
  }

  @Test
  void aClusterNeedsEveryMemberAndResumesAfterACrash() throws Exception {
    try (ContractNode first = new ContractNode(release.unpack("member-1", scratch));
        ContractNode second =
            new ContractNode(release.unpack("member-2", scratch), first.asSeed())) {

      awaitRefusal(first, "does not answer");
      try (ContractNode newcomer = new ContractNode(scratch.resolve("newcomer"), first.asSeed())) {
        newcomer.await("the join", () -> !newcomer.ownStatus().isEmpty());
        assertFormat(2, newcomer);

        // The state of a node that crashed right after the first step.
        Path data = release.unpack("draining", scratch);
        Path identity = data.resolve("identity");
        Files.writeString(identity, Files.readString(identity).replace("format 2", "format 6"));
        try (ContractNode third = new ContractNode(data, first.asSeed())) {
          for (ContractNode node : List.of(first, second, third, newcomer)) {
            assertFinalized(release, node);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2a0d317b", "6c098504", "78f7a8a8"})
  void aClusterOfALaterReleaseIsFinalizedWithEveryTypeAndDatabase(String commit) throws Exception {
    Release typed = new Release(Release.FIXTURES.resolve(commit));
    try (ContractNode first = new ContractNode(typed.unpack("member-1", scratch));
        ContractNode second = new ContractNode(typed.unpack("member-2", scratch), first.asSeed())) {
      awaitRefusal(first, "does not answer");
      try (ContractNode third =
              new ContractNode(typed.unpack("draining", scratch), first.asSeed());
          ContractNode newcomer = new ContractNode(scratch.resolve("newcomer"), first.asSeed())) {
        List<ContractNode> nodes = List.of(first, second, third, newcomer);
        for (ContractNode node : nodes) {
          node.await("four nodes", () -> ((List<?>) node.status().get("nodes")).size() == 4);
          assertFormat(typed.featureLevel() + 1, node);
        }
        ContractNode.Response early = first.request("/api/event-add", RATE_EVENT);
        assertEquals(409, early.status());
        assertTrue(early.body().contains("needs feature level 5"), early.body());
        first.await(
            "the last switch",
            () -> JSON.std.mapFrom(first.call(FINALIZE, CONFIRMED)).get("level").equals(5));
        for (ContractNode node : nodes) {
          assertFinalized(typed, node);
        }
        assertEquals(200, first.request("/api/event-add", RATE_EVENT).status());
      }
    }
  }

  private static void assertNewCommandsRefused(ContractNode node) throws IOException {
    try (RespConnection redis = RespConnection.authenticated(node.port)) {
      for (String command :
          List.of(
              "RPUSH list a",
              "HGET hash a",
              "SELECT 1",
              "WATCH a",
              "PUBLISH a b",
              "EVAL return 0",
              "SCRIPT LOAD return",
              "SWAPDB 0 1")) {
        String reply = redis.send(command).text();
        assertTrue(reply.matches("ERR .*starling upgrade finalize.*"), command + ": " + reply);
      }
      assertTrue(redis.call("INFO everything").text().contains("feature_level:1"));
    }
  }

  private static void awaitRefusal(ContractNode node, String reason) throws Exception {
    node.await(
        "a refusal with " + reason,
        () -> {
          ContractNode.Response response = node.request(FINALIZE, CONFIRMED);
          return response.status() == 409 && response.body().contains(reason);
        });
  }

  private static void assertFinalized(Release release, ContractNode node) throws Exception {
    node.await("level 5", () -> node.call("/metrics", "").contains("starling_feature_level 5"));
    assertEquals(5, node.status().get("featureLevel"));
    assertFormat(6, node);
    release.assertServedBy(node);
    try (RespConnection redis = RespConnection.authenticated(node.port)) {
      assertEquals("1", redis.call("RPUSH list a").text());
      assertEquals("a", redis.call("LPOP list").text());
    }
  }

  private static void assertFormat(int format, ContractNode node) throws IOException {
    assertEquals(
        "starling data directory, format " + format,
        Files.readAllLines(node.data.resolve("identity")).getFirst());
  }
}
