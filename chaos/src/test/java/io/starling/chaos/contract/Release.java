package io.starling.chaos.contract;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DynamicTest;

/**
 * The fixtures recorded from one release. A text fixture lists facts, one per line. A build keeps
 * the contract if it still shows every fact, so additions pass and removals fail.
 */
record Release(Path directory) {
  /** Relative to the module, where tests run. */
  static final Path FIXTURES = Path.of("src/test/resources/contract");

  static final String BACKUP = "backup.lz4";

  /** A check of this build against one release. */
  interface Check {
    void against(Release release) throws Exception;
  }

  /** One test for each recorded release, the oldest first. */
  static List<DynamicTest> forEach(Check check) throws IOException {
    return forEachWith("keys.txt", check);
  }

  /** One test for each release that has this file. Older ones lack the feature. */
  static List<DynamicTest> forEachWith(String file, Check check) throws IOException {
    try (Stream<Path> files = Files.list(FIXTURES)) {
      List<Release> releases =
          files
              .filter(each -> Files.exists(each.resolve(file)))
              .sorted()
              .map(Release::new)
              .sorted(Comparator.comparingInt(Release::rank))
              .toList();
      assertFalse(releases.isEmpty(), "no release in " + FIXTURES + " has " + file);
      return releases.stream()
          .map(release -> DynamicTest.dynamicTest(release.name(), () -> check.against(release)))
          .toList();
    }
  }

  private int rank() {
    try {
      return featureLevel();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String name() {
    return directory.getFileName().toString();
  }

  Path backup() {
    return directory.resolve(BACKUP);
  }

  /** The level at which it founds clusters, which is one below the format of its directories. */
  int featureLevel() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("stopped.zip"))) {
      return formatOf(zip.getPath("/")) - 1;
    }
  }

  static int formatOf(Path data) throws IOException {
    return Integer.parseInt(
        Files.readAllLines(data.resolve("identity"))
            .getFirst()
            .replace("starling data directory, format ", ""));
  }

  /** Asserts that a node serves the recorded keys, users, scripts and functions. */
  void assertServedBy(ContractNode node) throws IOException {
    assertIterableEquals(read("keys"), RedisFacts.contents(node));
    if (featureLevel() > 1) {
      assertIterableEquals(
          read("redis-stored"), RedisFacts.replay(node.port, read("redis-stored")));
    }
  }

  List<String> read(String fixture) throws IOException {
    List<String> lines = Files.readAllLines(directory.resolve(fixture + ".txt"));
    if (lines.isEmpty()) {
      throw new IOException("fixture " + fixture + " is empty");
    }
    return lines;
  }

  void write(String fixture, Collection<String> facts) throws IOException {
    Files.write(directory.resolve(fixture + ".txt"), facts);
  }

  void assertKept(String fixture, Collection<String> facts) throws IOException {
    assertKept(fixture, Set.copyOf(facts)::contains);
  }

  void assertKept(String fixture, Predicate<String> holds) throws IOException {
    List<String> missing = read(fixture).stream().filter(holds.negate()).toList();
    assertTrue(
        missing.isEmpty(),
        () ->
            "Missing from %s of release %s:\n%s"
                .formatted(fixture, name(), String.join("\n", missing)));
  }

  /** Stores a data directory as it is. */
  void pack(String fixture, Path data) throws IOException {
    try (ZipOutputStream zip =
            new ZipOutputStream(Files.newOutputStream(directory.resolve(fixture + ".zip")));
        Stream<Path> files = Files.walk(data)) {
      for (Path file : files.skip(1).sorted().toList()) {
        boolean folder = Files.isDirectory(file);
        zip.putNextEntry(new ZipEntry(data.relativize(file) + (folder ? "/" : "")));
        if (!folder) {
          Files.copy(file, zip);
        }
      }
    }
  }

  /** Restores a data directory below {@code parent} and returns it. */
  Path unpack(String fixture, Path parent) throws IOException {
    Path data = Files.createDirectory(parent.resolve(name() + "-" + fixture));
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(directory.resolve(fixture + ".zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectory(data.resolve(entry.getName()));
        } else {
          Files.copy(zip, data.resolve(entry.getName()));
        }
      }
    }
    return data;
  }
}
