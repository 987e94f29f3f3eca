package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.cluster.ClusterMetadata;
import io.starling.node.disk.DataDisk;
import io.starling.node.disk.DiskSettings;
import io.starling.node.disk.TestDisk;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a cluster is founded. */
final class BootstrapTest {
  private static final int SEGMENTS = 4;

  @TempDir private Path directory;

  @Test
  void aFoundingThatIsCutShortIsFinishedOrWasNone() throws IOException {
    byte[] whole = metadataOfAFounding(3, 3);
    int finished = 0;
    // The file ends in 64 KiB of preallocated zeros, where all cuts are alike.
    int denseUntil = lengthWithoutPadding(whole) + 256;
    for (int length = 0; length <= whole.length; length += length < denseUntil ? 24 : 4096) {
      Path cut = directory.resolve("cut-" + length);
      Files.createDirectories(cut.resolve("metadata"));
      Files.write(cut.resolve("metadata/metadata"), Arrays.copyOf(whole, length));
      try (DataDisk disk = open(cut)) {
        Optional<ClusterMetadata> facts = new Bootstrap(disk).remembered(disk);
        int segments = disk.segmentRecords().size();
        assertEquals(facts.isPresent() ? SEGMENTS : 0, segments, "cut at " + length);
        assertFoundingCopies(3, disk);
        finished += facts.isPresent() ? 1 : 0;
      }
    }
    assertTrue(finished > 0);
  }

  @ParameterizedTest
  @CsvSource({"1,3,0", "2,3,0", "3,1,0", "3,3,3", "9,3,3", "4,5,3", "5,5,5"})
  void segmentsWaitForTheCopiesThatTheExpectedNodesAllow(int nodes, int replicas, int awaited)
      throws IOException {
    byte[] _ = metadataOfAFounding(nodes, replicas);
    try (DataDisk disk = open(directory.resolve("founded"))) {
      assertEquals(SEGMENTS, disk.segmentRecords().size());
      assertFoundingCopies(awaited, disk);
    }
  }

  private static void assertFoundingCopies(int copies, DataDisk disk) {
    disk.segmentRecords()
        .values()
        .forEach(record -> assertEquals(copies, record.chain().known().foundingCopies()));
  }

  @Test
  void whoDoesNotGetAPortFoundsNothing() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());
      StartRefusedException refused =
          assertThrows(
              StartRefusedException.class,
              () -> RealNode.found(directory.resolve("first"), Map.of(Setting.PORT, port)));
      assertTrue(String.valueOf(refused.getMessage()).contains(port + ", the --port"));
    }
    Path left = Files.createDirectories(directory.resolve("left/metadata"));
    Files.copy(directory.resolve("first/metadata/metadata"), left.resolve("metadata"));
    try (DataDisk disk = open(directory.resolve("left"))) {
      assertEquals(Optional.empty(), new Bootstrap(disk).remembered(disk));
    }
  }

  @Test
  void whoIsAloneBesideTheClusterOfItsSeedIsToldWhatToDo() throws Exception {
    Map<Setting, String> alone = Map.of(Setting.REPLICAS, "1");
    Path stray = directory.resolve("stray");
    RealNode.found(stray, alone).close();
    RealNode.found(stray, Map.of(Setting.SEED, "127.0.0.1:1")).close();
    try (RealNode real = RealNode.found(directory.resolve("real"), alone)) {
      StartRefusedException refused =
          assertThrows(StartRefusedException.class, () -> real.join(stray, Map.of()));
      String text = String.valueOf(refused.getMessage());
      assertTrue(text.contains("To join the seed's cluster, remove " + stray), text);
    }
  }

  private byte[] metadataOfAFounding(int expectedNodes, int replicas) throws IOException {
    NodeSettings settings =
        NodeSettings.from(
            SettingSources.of(
                Map.of(
                    Setting.DATA,
                    directory.toString(),
                    Setting.REPLICAS,
                    Integer.toString(replicas),
                    Setting.SEGMENTS,
                    Integer.toString(SEGMENTS)),
                Map.of(),
                SettingsFile.empty()));
    Path path = directory.resolve("founded");
    try (DataDisk disk = open(path)) {
      ClusterMetadata facts =
          new Bootstrap(disk).found(disk, settings.cluster(), expectedNodes, new SecureRandom());
      assertEquals(SEGMENTS, facts.layout().segmentCount());
      return Files.readAllBytes(path.resolve("metadata/metadata"));
    }
  }

  private static int lengthWithoutPadding(byte[] file) {
    int length = file.length;
    while (length > 0 && file[length - 1] == 0) {
      length--;
    }
    return length;
  }

  private static DataDisk open(Path path) {
    return TestDisk.open(DiskSettings.of(path, false, 0), new NodeId(1, 1));
  }
}
