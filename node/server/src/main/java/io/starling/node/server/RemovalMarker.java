package io.starling.node.server;

import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file in the data directory of a node that has learned of its own removal. It keeps removed
 * nodes from forming their old majority again while the cluster is out of reach.
 */
record RemovalMarker(Path dataDirectory) {
  private static final Logger LOG = LoggerFactory.getLogger(RemovalMarker.class);
  private static final String EXPLANATION =
      "This node was removed from its cluster by `starling recover`."
          + " To join again, start it with an empty data directory.";

  void requireAbsent() throws StartRefusedException {
    if (Files.exists(path())) {
      throw new StartRefusedException(path() + ": " + EXPLANATION);
    }
  }

  /** Logs the removal and records it, if the disk allows. */
  void write() {
    LOG.error(EXPLANATION);
    try {
      DurableFiles.write(path(), EXPLANATION + "\n");
    } catch (IOException e) {
      LOG.error("Could not write {}", path(), e);
    }
  }

  private Path path() {
    return dataDirectory.resolve("removed");
  }
}
