package io.starling.node.server;

import io.starling.storage.directory.DirectoryInUseException;
import io.starling.storage.directory.FileErrors;
import io.starling.storage.directory.UnknownFormatException;
import io.starling.storage.metadata.DamagedMetadataException;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.jspecify.annotations.Nullable;

/** Says in words why a node did not start, where an operator can change that. */
final class StartFailures {
  private StartFailures() {}

  /**
   * The refusal to start.
   *
   * @throws RuntimeException the failure itself, if it is one of the program
   */
  static StartRefusedException refusal(Exception failure) {
    return switch (failure) {
      case DirectoryInUseException inUse -> refusal(inUse, "");
      case UnknownFormatException unknown -> refusal(unknown, "");
      case DamagedMetadataException damaged -> refusal(damaged, "");
      case StoreUnavailableException unavailable -> refusal(unavailable, "");
      case StoreFullException full -> refusal(full, ": free disk space and restart");
      case IOException broken -> refusal(broken, reason(broken));
      case UncheckedIOException broken -> refusal(broken, reason(broken));
      case RuntimeException ours -> throw ours;
      default -> throw new IllegalStateException(failure);
    };
  }

  private static StartRefusedException refusal(Exception failure, String more) {
    return new StartRefusedException(FileErrors.describe(failure) + more);
  }

  /** What the system said, unless the message repeats it. */
  private static String reason(Exception failure) {
    @Nullable Throwable cause = failure.getCause();
    if (cause instanceof AccessDeniedException denied) {
      return ": no permission for %s: run as its owner, or choose another with --data"
          .formatted(denied.getFile());
    }
    String said = cause == null ? "" : FileErrors.describe(cause);
    return String.valueOf(failure.getMessage()).contains(said) ? "" : ": " + said;
  }
}
