package io.starling.storage.directory;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies one instance of {@code /dev/shm}. A node whose disk fails leaves a mark there. A new
 * container has the host's boot id but an empty {@code /dev/shm}, so the absence of a mark proves
 * something only while this id stays the same.
 */
final class SharedMemoryId {
  private SharedMemoryId() {}

  /** Reads the id, creating it on first use; empty if the directory cannot hold a mark. */
  static Optional<String> of(Path sharedMemory) {
    // A link appears atomically with its content. One per user: systemd cleans up by owner.
    int user = System.getProperty("user.name", "").hashCode();
    Path link = sharedMemory.resolve("starling-instance-" + Integer.toHexString(user));
    try {
      createIfAbsent(link);
      return Optional.of(Files.readSymbolicLink(link).toString())
          .filter(id -> Files.isWritable(sharedMemory));
    } catch (IOException unavailable) {
      return Optional.empty();
    }
  }

  private static void createIfAbsent(Path link) throws IOException {
    try {
      Files.createSymbolicLink(link, Path.of(UUID.randomUUID().toString()));
    } catch (FileAlreadyExistsException present) {
      // The first id stays.
    }
  }
}
