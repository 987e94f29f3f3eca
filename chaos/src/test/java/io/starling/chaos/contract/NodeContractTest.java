package io.starling.chaos.contract;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts this build on the data directories of each release, and uses it as that release was used.
 */
class NodeContractTest {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
  private static final int BACKUP_HEADER_BYTES = 28;

  @TempDir Path scratch;

  @TestFactory
  List<DynamicTest> opensAStoppedDirectoryAndKeepsEveryInterface() throws IOException {
    return forEach(release -> {
      try (ContractNode node = new ContractNode(release.unpack("stopped", scratch))) {
        assertRestored(release, node);
        assertAll(
            () -> assertKeepsTheBackupFormat(release, node),
            () -> awaitKept(release, "routes", node, () -> AdminFacts.routes(node)),
            () -> awaitKept(release, "redis-names", node, () -> RedisFacts.names(node)),
            () -> release.assertKept("exit-codes", CommandLineFacts.exitCodes(node)),
            () -> assertReplies(release.read("redis-plain-port"), node.port),
            () -> assertReplies(release.read("redis-cluster-port"), node.clusterPort),
            () -> assertAnswersPeers(release, node));
      }
    });
  }

  @TestFactory
  List<DynamicTest> keepsTheSentinelAndReplicaPorts() throws IOException {
    return forEachWith(
        SentinelFacts.SENTINEL + ".txt",
        release -> {
          for (var transcript : SentinelFacts.replay(release, scratch).entrySet()) {
            assertIterableEquals(release.read(transcript.getKey()), transcript.getValue());
          }
        });
  }

  @TestFactory
  List<DynamicTest> opensAKilledDirectory() throws IOException {
    assumeTrue(Files.isReadable(BOOT_ID), "without a boot id every crash counts as a reboot");
    return forEach(release -> openCrashed(release, "killed", Files.readString(BOOT_ID).strip()));
  }

  @TestFactory
  List<DynamicTest> replaysTheJournalAfterAPowerCut() throws IOException {
    return forEach(release -> openCrashed(release, "journal-only", "an earlier boot"));
  }

  @TestFactory
  List<DynamicTest> restartsADrainingClusterAndKeepsEveryMetric() throws IOException {
    return forEach(release -> {
      try (ContractNode first = new ContractNode(release.unpack("member-1", scratch));
          ContractNode second =
              new ContractNode(release.unpack("member-2", scratch), first.asSeed());
          ContractNode draining =
              new ContractNode(release.unpack("draining", scratch), first.asSeed())) {
        first.awaitReady();
        second.awaitReady();
        draining.await(
            "the drain to resume", () -> draining.ownStatus().get("health").equals("DRAINING"));
        release.assertServedBy(first);
        first.await("equal copies", () -> CommandLineFacts.run("verify ADMIN", first) == 0);
        awaitKept(
            release,
            "metrics",
            first,
            () ->
                Stream.of(AdminFacts.metrics(first), AdminFacts.metrics(second))
                    .flatMap(Set::stream)
                    .toList());
      }
    });
  }

  @TestFactory
  List<DynamicTest> commitsAPreparedTransactionThatWasDecided() throws IOException {
    return recoveries(PreparedTransaction.COMMITTED);
  }

  @TestFactory
  List<DynamicTest> abortsAPreparedTransactionThatWasNotDecided() throws IOException {
    return recoveries(PreparedTransaction.UNDECIDED);
  }

  @TestFactory
  List<DynamicTest> restoresABackupIntoANewCluster() throws IOException {
    return forEachWith(
        Release.BACKUP,
        release -> {
          try (ContractNode node = new ContractNode(scratch.resolve(release.name()))) {
            node.awaitReady();
            assertEquals(0, CommandLineFacts.run("restore CLIENT " + release.backup(), node));
            release.assertServedBy(node);
          }
        });
  }

  private static List<DynamicTest> forEach(Release.Check check) throws IOException {
    return selected(Release.forEach(check));
  }

  private static List<DynamicTest> forEachWith(String file, Release.Check check)
      throws IOException {
    return selected(Release.forEachWith(file, check));
  }

  /** The earlier releases are long tests. */
  private static List<DynamicTest> selected(List<DynamicTest> byRelease) {
    return Boolean.getBoolean("starling.test.long") ? byRelease : List.of(byRelease.getLast());
  }

  private List<DynamicTest> recoveries(String anchor) throws IOException {
    return forEachWith(
        anchor + ".zip",
        release ->
            assertIterableEquals(
                release.read(anchor), PreparedTransaction.recover(release, anchor, scratch)));
  }

  private void openCrashed(Release release, String fixture, String bootId) throws Exception {
    Path data = release.unpack(fixture, scratch);
    Files.writeString(data.resolve("boot"), bootId);
    try (ContractNode node = new ContractNode(data)) {
      assertRestored(release, node);
      assertEquals(0, node.stop(), "exit code after SIGTERM");
      assertEquals(release.featureLevel() + 1, Release.formatOf(data), "format for a rollback");
    }
  }

  private static void assertRestored(Release release, ContractNode node) throws Exception {
    node.awaitReady();
    release.assertServedBy(node);
    awaitKept(release, "node-state", node, () -> AdminFacts.persistentState(node));
  }

  /** After a rollback, the release must accept a backup that was taken during the upgrade. */
  private void assertKeepsTheBackupFormat(Release release, ContractNode node) throws Exception {
    if (Files.exists(release.backup())) {
      Path backup = scratch.resolve(release.name() + "-" + Release.BACKUP);
      assertEquals(0, CommandLineFacts.run("backup CLIENT " + backup, node));
      assertArrayEquals(
          Arrays.copyOf(Files.readAllBytes(release.backup()), BACKUP_HEADER_BYTES),
          Arrays.copyOf(Files.readAllBytes(backup), BACKUP_HEADER_BYTES));
    }
  }

  private static void assertReplies(List<String> transcript, int port) throws IOException {
    assertIterableEquals(transcript, RedisFacts.replay(port, transcript));
  }

  private static void assertAnswersPeers(Release release, ContractNode node) throws Exception {
    List<String> expected = release.read("peer-kinds");
    release.assertKept(
        "peer-kinds",
        ProtocolOnePeer.answeredKinds(
            node,
            release.featureLevel(),
            release.read("peer-messages"),
            kinds -> kinds.containsAll(expected)));
  }

  /** For facts that appear with a node's periodic reports, up to some seconds after its start. */
  private static void awaitKept(
      Release release, String fixture, ContractNode node, Callable<Collection<String>> facts)
      throws Exception {
    List<String> expected = release.read(fixture);
    try {
      node.await(fixture, () -> facts.call().containsAll(expected));
    } catch (AssertionError timeout) {
      release.assertKept(fixture, facts.call());
      throw timeout;
    }
  }
}
