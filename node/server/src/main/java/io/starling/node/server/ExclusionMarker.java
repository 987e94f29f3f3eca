package io.starling.node.server;

import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data directory of a node that has learned that it does not belong to its cluster.
 * It keeps the node from starting again, also while the cluster is out of reach.
 */
enum ExclusionMarker {
  REMOVED(
      "removed",
      "This node was removed from its cluster by `starling recover`."
          + " To join again, start it with an empty data directory."),
  CLONED(
      "cloned",
      "This data directory is a copy of one whose node is running. To make a separate cluster from"
          + " copies, see `starling fork --help`. To add a node, start it with an empty directory. If"
          + " the original is gone for good, delete the file `cloned`.");

  private static final Logger LOG = LoggerFactory.getLogger(ExclusionMarker.class);

  private final String fileName;
  private final String explanation;

  ExclusionMarker(String fileName, String explanation) {
    this.fileName = fileName;
    this.explanation = explanation;
  }

  void requireAbsent(Path dataDirectory) throws StartRefusedException {
    if (Files.exists(path(dataDirectory))) {
      throw refusal(dataDirectory);
    }
  }

  StartRefusedException refusal(Path dataDirectory) {
    return new StartRefusedException(path(dataDirectory) + ": " + explanation);
  }

  /** Logs the exclusion and records it, if the disk allows. */
  void write(Path dataDirectory) {
    LOG.error(explanation);
    try {
      DurableFiles.write(path(dataDirectory), explanation + "\n");
    } catch (IOException e) {
      LOG.error("Could not write {}", path(dataDirectory), e);
    }
  }

  Path path(Path dataDirectory) {
    return dataDirectory.resolve(fileName);
  }
}
