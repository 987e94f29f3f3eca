package io.starling.chaos.contract;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The class path of a {@link ContractNode}. The tests start dozens of nodes, and a class data
 * archive halves the processor time of each start. Only classes in jars can be archived.
 */
final class NodeJvm {
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  private static List<String> options;

  private NodeJvm() {}

  /** The first call creates the archive, by starting and stopping a node. */
  static synchronized List<String> options() throws IOException {
    if (options == null) {
      options = areNodeClassesInJars() ? withArchive() : List.of("-cp", CLASS_PATH);
    }
    return options;
  }

  private static boolean areNodeClassesInJars() {
    return entries(/* jars= */ false).stream()
        .noneMatch(
            directory -> Files.exists(Path.of(directory, "io/starling/node/cli/Starling.class")));
  }

  private static List<String> withArchive() throws IOException {
    Path directory = Files.createTempDirectory("starling-contract");
    Path archive = directory.resolve("classes.jsa");
    String jars = String.join(File.pathSeparator, entries(/* jars= */ true));
    List<String> archiving = List.of("-XX:ArchiveClassesAtExit=" + archive, "-cp", jars);
    try (ContractNode node = new ContractNode(directory.resolve("node"), archiving)) {
      node.awaitReady();
      node.stop();
    } catch (Exception e) {
      throw new IOException("could not start the node that creates the class archive", e);
    } finally {
      try (Stream<Path> paths = Files.walk(directory)) {
        paths.sorted(Comparator.naturalOrder()).forEach(path -> path.toFile().deleteOnExit());
      }
    }
    String all = String.join(File.pathSeparator, entries(/* jars= */ false));
    return List.of("-XX:SharedArchiveFile=" + archive, "-cp", jars + File.pathSeparator + all);
  }

  private static List<String> entries(boolean jars) {
    return Stream.of(CLASS_PATH.split(File.pathSeparator, -1))
        .filter(entry -> !entry.isEmpty() && entry.endsWith(".jar") == jars)
        .toList();
  }
}
