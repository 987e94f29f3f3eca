package io.starling.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A data directory in a broken or changed environment. Works for root too, who may open anything.
 */
final class EnvironmentTest {
  private static final List<String> FILES =
      List.of(
          "history",
          "decisions",
          "metadata/metadata",
          "journal/0000000000000000.journal",
          "segments/00001-0000000000000001.entries",
          "segments/00001-0000000000000002.parts");

  @TempDir private Path data;
  @TempDir private Path sharedMemory;
  @TempDir private Path elsewhere;

  @BeforeEach
  void useAndDie() throws IOException {
    try (DataDirectory directory = open(sharedMemory)) {
      directory.beginUse();
      Files.createDirectory(directory.metadata());
    }
    for (String name : FILES) {
      Files.writeString(data.resolve(name), name);
    }
  }

  @Test
  void anyFileThatCannotBeOpenedRefusesTheStart() throws IOException {
    for (String name :
        Stream.concat(FILES.stream(), Stream.of("identity", "boot", "shm", "lock")).toList()) {
      assertRefused(name, Files::createDirectory);
    }
  }

  @Test
  void aLinkToAVolumeThatIsNotMountedRefusesTheStart() throws IOException {
    for (String name : List.of("metadata", "journal", "segments", "identity", FILES.getLast())) {
      assertRefused(name, path -> Files.createSymbolicLink(path, elsewhere.resolve("unmounted")));
    }
  }

  @Test
  void segmentFilesWithoutIdentityOrMetadataRefuseTheStart() throws IOException {
    assertRefused("identity", path -> {});
    assertRefused("metadata", Files::createDirectory);
  }

  @Test
  void aMissingJournalRefusesTheStartUnlessTheStopWasClean() throws IOException {
    assertRefused("journal", path -> {});
    try (DataDirectory directory = open(sharedMemory)) {
      directory.markCleanStop();
    }
    Files.move(data.resolve("journal"), elsewhere.resolve("journal"));
    assertEquals(PreviousStop.CLEAN, previousStop(sharedMemory));
  }

  @Test
  void foreignFilesAreIgnored() throws IOException {
    Files.createDirectory(data.resolve("segments/lost+found"));
    Files.createSymbolicLink(data.resolve("secret"), elsewhere.resolve("missing"));
    assertEquals(PreviousStop.PROCESS_DIED, previousStop(sharedMemory));
  }

  @Test
  void unsyncedDataIsNotTrustedIfAFailureMarkCouldHaveBeenLost() {
    assertEquals(PreviousStop.MACHINE_STOPPED, previousStop(elsewhere));
    assertEquals(PreviousStop.MACHINE_STOPPED, previousStop(elsewhere.resolve("missing")));
  }

  @Test
  void withoutARecordedSharedMemoryIdTheBootIdDecides() throws IOException {
    Files.delete(data.resolve("shm"));
    assertEquals(PreviousStop.PROCESS_DIED, previousStop(elsewhere));
  }

  private interface Replacement {
    void create(Path path) throws IOException;
  }

  private void assertRefused(String name, Replacement replacement) throws IOException {
    Path path = data.resolve(name);
    Path saved = Files.move(path, elsewhere.resolve("saved"));
    replacement.create(path);
    List<String> before = listing();
    UncheckedIOException refusal =
        assertThrows(UncheckedIOException.class, () -> open(sharedMemory), name);
    assertTrue(refusal.getCause().getMessage().contains(path.toString()), name);
    assertEquals(before, listing());
    Files.move(saved, path, StandardCopyOption.REPLACE_EXISTING);
  }

  private List<String> listing() throws IOException {
    try (Stream<Path> paths = Files.walk(data)) {
      return paths
          .sorted()
          .map(Path::toFile)
          .map(file -> file + " " + file.length() + " " + file.lastModified())
          .toList();
    }
  }

  private PreviousStop previousStop(Path shm) {
    try (DataDirectory directory = open(shm)) {
      return directory.previousStop();
    }
  }

  private DataDirectory open(Path shm) {
    return DataDirectory.open(data, new NodeId(1, 1), () -> Optional.of("same boot"), shm);
  }
}
