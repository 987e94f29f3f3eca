package io.starling.node.cli.backup;

import io.starling.node.cli.CommandFailedException;
import io.starling.storage.directory.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/**
 * A private temporary file that replaces its target on {@link #commit}, and is otherwise deleted.
 *
 * <p>Its writer locks it before the first byte. One that has content and no lock was therefore left
 * by a killed process, and the next backup into that directory deletes it.
 */
final class PendingFile implements Closeable {
  private static final String PREFIX = ".starling-backup-";
  private static final String SUFFIX = ".unfinished";

  private final Path target;
  private final Path temporary;
  private final FileChannel channel;

  private PendingFile(Path target, Path temporary) throws IOException {
    this.target = target;
    this.temporary = temporary;
    this.channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
  }

  /** Follows a symbolic link, and refuses to replace anything but a backup or an empty file. */
  static PendingFile replacing(Path path) throws CommandFailedException {
    try {
      Path target = path.toAbsolutePath();
      if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
        requireBackup(path);
        target = target.toRealPath();
      }
      deleteAbandoned(directoryOf(target));
      Path temporary = Files.createTempFile(directoryOf(target), PREFIX, SUFFIX);
      // Covers SIGINT and SIGTERM.
      temporary.toFile().deleteOnExit();
      PendingFile file = new PendingFile(target, temporary);
      tryLock(file.channel);
      return file;
    } catch (IOException e) {
      throw new CommandFailedException("cannot write " + path + ": " + Report.reason(e));
    }
  }

  private static void requireBackup(Path path) throws IOException, CommandFailedException {
    if (!Files.isRegularFile(path)) {
      throw new CommandFailedException(path + " is not a regular file: name the file to write");
    }
    try (InputStream in = Files.newInputStream(path)) {
      if (!ArchiveFormat.matchesSignature(in.readNBytes(ArchiveFormat.SIGNATURE_BYTES))) {
        throw new CommandFailedException(
            path + " exists and is not a Starling backup: delete it or choose another name");
      }
    }
  }

  private static void deleteAbandoned(Path directory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "*" + SUFFIX)) {
      for (Path file : files) {
        try (FileChannel other =
            FileChannel.open(
                file,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS)) {
          if (other.size() > 0 && tryLock(other)) {
            Files.delete(file);
          }
        } catch (IOException ignored) {
          // It belongs to another user, or its backup has just ended.
        }
      }
    }
  }

  /** False on a file system without locks, where backups work but abandoned files stay. */
  private static boolean tryLock(FileChannel channel) {
    try {
      return channel.tryLock() != null;
    } catch (IOException | OverlappingFileLockException unavailable) {
      return false;
    }
  }

  private static Path directoryOf(Path file) {
    return Objects.requireNonNull(file.getParent());
  }

  OutputStream output() {
    return Channels.newOutputStream(channel);
  }

  /**
   * Returns the size, once content and name are on disk.
   *
   * @throws IOException if the target is unchanged
   */
  long commit() throws IOException, CommandFailedException {
    long size = channel.size();
    channel.force(true);
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    try {
      DurableFiles.forceNames(directoryOf(target));
    } catch (IOException e) {
      throw new CommandFailedException(
          target + " is complete, but its directory could not be synced: " + Report.reason(e));
    }
    return size;
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(temporary);
    }
  }
}
