package io.starling.node.disk;

import io.starling.storage.directory.DataDirectory;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says to the next start that a sync has failed: what the system threw away nobody knows.
 *
 * <p>A disk that has failed may take no mark, and be repaired while the machine runs on. The next
 * start would find the boot id that it knows, and trust what was never synced. So there is a mark
 * in the memory of the machine as well, in {@code /dev/shm}. If that has been replaced, as in a new
 * container, {@link DataDirectory} reports a stop of the machine.
 */
final class FailureMark {
  private static final Logger LOG = LoggerFactory.getLogger(FailureMark.class);
  private static final String NAME = "sync-failed";

  private static final String FAILED_START = "start";

  private final List<Path> places;

  /**
   * @param directory of the node's data
   */
  FailureMark(Path directory, NodeId node) {
    this.places =
        List.of(
            directory.resolve(NAME),
            DataDirectory.SHARED_MEMORY.resolve("starling-" + node.toHex() + "-" + NAME));
  }

  /** Leaves it wherever it can: what the disk seems to take now may never get there. */
  void leave() {
    write("");
  }

  /** A start failed after it may have repaired stores, and before it recorded that. */
  void leaveForFailedStart() {
    if (!isThere()) {
      write(FAILED_START);
    }
  }

  /** Whether there is a mark that blames the disk. */
  boolean isDiskError() {
    return places.stream().map(Path::toFile).anyMatch(file -> file.exists() && file.length() == 0);
  }

  private void write(String content) {
    for (Path place : places) {
      try {
        Files.writeString(place, content);
      } catch (IOException ill) {
        LOG.error("Could not write failure marker {}: {}", place, ill.toString());
      }
    }
  }

  boolean isThere() {
    return places.stream().anyMatch(Files::exists);
  }

  /** To be called when what it says is on disk. */
  void remove() {
    for (Path place : places) {
      try {
        Files.deleteIfExists(place);
      } catch (IOException e) {
        throw new UncheckedIOException("could not delete " + place, e);
      }
    }
  }
}
