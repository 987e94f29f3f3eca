package io.starling.storage.mapfile;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A map file was opened, but its header is corrupt or the disk cannot read it. */
public final class DamagedFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public DamagedFileException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
