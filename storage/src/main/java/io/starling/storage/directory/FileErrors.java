package io.starling.storage.directory;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;

/**
 * Classifies I/O errors. Java reports most of them only as text in the system's language, so these
 * checks also ask the file system. They need neither a descriptor nor {@code /proc}. Thread-safe.
 */
public final class FileErrors {
  static final String NO_SPACE = "No space left on device";

  /** With less than this free, a failed write is attributed to a full disk. */
  private static final long FREE_BYTES_MIN = 1 << 20;

  private FileErrors() {}

  /** Free bytes on the file system of a path; {@link Long#MAX_VALUE} if it does not report them. */
  public static long usableBytes(Path path) {
    File file = path.toFile();
    long usable = file.getUsableSpace();
    return usable == 0 && file.getTotalSpace() == 0 ? Long.MAX_VALUE : usable;
  }

  /** Whether a write under {@code path} failed for lack of space. Quotas show only in the text. */
  public static boolean isDiskFull(Throwable failure, Path path) {
    String message = String.valueOf(failure.getMessage());
    return message.contains(NO_SPACE)
        || message.contains("quota exceeded")
        || usableBytes(path) < FREE_BYTES_MIN;
  }

  /**
   * Whether open(2) failed although {@code path} is writable, as it does when the process is out of
   * descriptors. Unlike a failed write or fsync, this loses nothing and may be retried.
   */
  public static boolean isRetryableOpen(IOException failure, Path path) {
    return failure instanceof FileSystemException && Files.isWritable(path);
  }

  /** The file and the cause. The message of some exceptions is only the file name. */
  public static String describe(Throwable failure) {
    String message = failure.getMessage();
    return switch (failure) {
      case AccessDeniedException denied -> denied.getFile() + ": permission denied";
      case NoSuchFileException missing -> missing.getFile() + ": no such file or directory";
      case NotDirectoryException other -> other.getFile() + ": not a directory";
      case FileAlreadyExistsException exists -> exists.getFile() + ": a file of that name exists";
      default -> message == null ? failure.toString() : message;
    };
  }
}
