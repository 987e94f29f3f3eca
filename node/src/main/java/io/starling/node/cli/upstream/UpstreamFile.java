package io.starling.node.cli.upstream;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Replaces the upstream file and reloads nginx when the list has changed materially. */
final class UpstreamFile {
  private static final int BYTES_MAX = 1 << 20;

  private final Path path;
  private final Reload reload;
  private final Duration reweightInterval;
  private @Nullable Long reloadedNanos;
  private boolean reloadPending;

  @FunctionalInterface
  interface Reload {
    void run() throws IOException, InterruptedException;
  }

  /**
   * @param reweightInterval least time after a reload before one that changes only weights
   */
  UpstreamFile(Path path, Reload reload, Duration reweightInterval) {
    this.path = path;
    this.reload = reload;
    this.reweightInterval = reweightInterval;
  }

  /**
   * Returns whether the file was replaced. If the reload fails, the previous list is put back,
   * since nginx may have rejected the new one and could then not restart.
   */
  boolean update(Upstream next, long nowNanos) throws IOException, InterruptedException {
    String previous = read();
    if (!reloadPending
        && Upstream.parse(previous).filter(old -> !isDue(old, next, nowNanos)).isPresent()) {
      return false;
    }
    replace(next.text());
    reloadPending = true;
    try {
      reload.run();
    } catch (IOException | InterruptedException e) {
      if (!previous.isEmpty()) {
        replace(previous);
      }
      throw e;
    }
    reloadPending = false;
    reloadedNanos = nowNanos;
    return true;
  }

  private boolean isDue(Upstream old, Upstream next, long nowNanos) {
    boolean mayReweight =
        reloadedNanos == null || nowNanos - reloadedNanos >= reweightInterval.toNanos();
    return !next.hasSameServers(old) || (mayReweight && next.shiftsTrafficFrom(old));
  }

  /**
   * Returns the contents, or an empty string if there is no file yet.
   *
   * @throws IOException if the path holds something else, such as nginx.conf itself
   */
  String read() throws IOException {
    if (!Files.exists(path)) {
      return "";
    }
    if (!Files.isReadable(path)) {
      throw new IOException("cannot read " + path + ": permission denied");
    }
    if (Files.isRegularFile(path) && Files.size(path) <= BYTES_MAX) {
      String text = Files.readString(path, StandardCharsets.ISO_8859_1);
      if (text.isEmpty() || text.startsWith(Upstream.HEADER)) {
        return text;
      }
    }
    throw new IOException(path + " was not written by this command: choose another --output");
  }

  private void replace(String text) throws IOException {
    boolean exists = Files.exists(path);
    Path target = exists ? path.toRealPath() : path;
    // Hidden, so that a wildcard include never matches it.
    Path temporary = target.resolveSibling(".starling-" + UUID.randomUUID() + ".tmp");
    try {
      Files.writeString(
          temporary,
          text,
          StandardCharsets.ISO_8859_1,
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.SYNC);
      if (exists && Files.getFileAttributeView(target, PosixFileAttributeView.class) != null) {
        Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(target));
      }
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new IOException(
          "cannot write " + path + ": its directory must exist, be writable and have free space",
          e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
