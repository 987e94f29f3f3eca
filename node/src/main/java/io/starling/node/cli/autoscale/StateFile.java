package io.starling.node.cli.autoscale;

import io.starling.node.autoscale.AutoscaleState;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.json.Json;
import io.starling.storage.directory.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.UUID;

/** The autoscaler's state on disk. */
final class StateFile {

  private final Path path;

  /**
   * @param holder names this autoscaler in leases, also after a restart
   * @param clusterId empty until a node has answered
   */
  public record Content(String holder, String clusterId, AutoscaleState state) {
    public Content {
      Objects.requireNonNull(holder, "holder");
      Objects.requireNonNull(clusterId, "clusterId");
      Objects.requireNonNull(state, "state");
    }
  }

  StateFile(Path path) {
    this.path = path.toAbsolutePath();
  }

  /** Excludes other processes until the result is closed or this process ends. */
  Closeable lock() throws IOException, CommandFailedException {
    FileChannel channel =
        FileChannel.open(
            Path.of(path + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!tryLock(channel)) {
      channel.close();
      throw new CommandFailedException("another autoscaler is using " + path);
    }
    return channel;
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  Content read() throws IOException, CommandFailedException {
    if (Files.notExists(path)) {
      return new Content(UUID.randomUUID().toString(), "", AutoscaleState.INITIAL);
    }
    byte[] json = Files.readAllBytes(path);
    try {
      return Objects.requireNonNull(Json.read(Content.class, json));
    } catch (IOException | RuntimeException e) {
      throw new CommandFailedException(
          path
              + " is not an autoscaler state file: choose another --state, or check for unfinished starts and drains and delete it");
    }
  }

  /** Replaces the file atomically, and returns when it is on disk. */
  void write(Content content) throws IOException {
    DurableFiles.write(path, Json.pretty(content));
  }
}
