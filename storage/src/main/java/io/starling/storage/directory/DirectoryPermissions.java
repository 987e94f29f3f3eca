package io.starling.storage.directory;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other users out of a data directory. What the owner and the group may do stays as it is,
 * and so does the setgid bit: a Kubernetes volume with {@code fsGroup} depends on both.
 */
public final class DirectoryPermissions {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryPermissions.class);

  /** What a node may have left in its directory. Anything else is someone else's. */
  private static final Pattern OWN =
      Pattern.compile(
          "(lock|identity|boot|shm|clean-stop|sync-failed|removed|catalog|history|dimensions"
              + "|empty-at-fork|wrong-clock"
              + "|synced-stop|decisions|learned|demand|demand-import|metadata|journal|segments|reserve)"
              + "(\\.unfinished)?");

  /** The same for a directory that a link leads to. */
  private static final Pattern OWN_IN_VOLUME =
      Pattern.compile("(metadata|quarantine|.*\\.(journal|entries|parts))(\\.unfinished)?");

  /** Unlike the POSIX view of a mode, this one includes the setgid and sticky bits. */
  private static final String MODE = "unix:mode";

  private static final int OTHERS = 07;
  private static final int STICKY = 01000;
  private static final int PERMISSIONS = 07777;

  /** Reaches {@code segments/quarantine/FILE} from {@code segments}. */
  private static final int DEPTH_MAX = 2;

  private @Nullable IOException firstFailure;

  private DirectoryPermissions() {}

  /** Creates a data directory for its owner alone, unless it exists. */
  public static void create(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && Files.notExists(parent)) {
      Files.createDirectories(parent);
    }
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  /**
   * Takes all permissions of other users from the node's files, and from the directory itself
   * unless it is shared, as {@code /tmp} or a home directory is. Only the owner of a file can do
   * that, so a failure is logged and does not prevent the start.
   */
  static void restrict(Path root) throws IOException {
    DirectoryPermissions pass = new DirectoryPermissions();
    pass.restrictOwn(root, OWN, DEPTH_MAX);
    if (pass.firstFailure != null && (mode(root) & OTHERS) != 0) {
      LOG.warn(
          "Other users may be able to read data files ({}). As their owner, run: chmod -R o= {}",
          pass.firstFailure.getMessage(),
          root);
    }
  }

  /** For a directory that may hold other files too. */
  private void restrictOwn(Path root, Pattern own, int depth) throws IOException {
    boolean shared = (mode(root) & STICKY) != 0;
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (own.matcher(name).matches() && (depth == DEPTH_MAX || !Files.isSymbolicLink(entry))) {
          restrictTree(entry, depth);
        } else {
          shared |= !isLostAndFound(entry);
        }
      }
    }
    if (!shared) {
      try {
        removeOthers(root);
      } catch (IOException notTheOwner) {
        // The root of a volume belongs to root. The files in it are protected one by one.
        LOG.debug("Could not change the mode of {}", root, notTheOwner);
      }
    }
  }

  /** Follows the path itself if it is a link, as to another volume, but no link below it. */
  private void restrictTree(Path path, int depth) {
    try {
      if (Files.isSymbolicLink(path) && Files.isDirectory(path)) {
        restrictOwn(path, OWN_IN_VOLUME, depth - 1);
        return;
      }
      if (Files.isDirectory(path) || Files.isRegularFile(path)) {
        removeOthers(path);
      }
    } catch (IOException e) {
      failed(e);
    }
    if (depth == 0 || !Files.isDirectory(path)) {
      return;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
      for (Path entry : entries) {
        if (!Files.isSymbolicLink(entry) && !isLostAndFound(entry)) {
          restrictTree(entry, depth - 1);
        }
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  private void failed(IOException failure) {
    if (firstFailure == null) {
      firstFailure = failure;
    }
  }

  private static boolean isLostAndFound(Path path) {
    return path.endsWith("lost+found") && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static void removeOthers(Path path) throws IOException {
    int mode = mode(path);
    if ((mode & OTHERS) != 0) {
      Files.setAttribute(path, MODE, mode & ~OTHERS);
    }
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, MODE) & PERMISSIONS;
  }
}
