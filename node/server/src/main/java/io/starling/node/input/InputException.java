package io.starling.node.input;

import java.io.IOException;
import java.nio.file.Path;

/** A user's file cannot be used. The message names the file and the cause, and is printed as is. */
public final class InputException extends IOException {
  private static final long serialVersionUID = 1L;

  /** A problem of the whole file. */
  public InputException(Path file, String problem) {
    super(file + ": " + problem);
  }

  /** A problem at a place in the file, such as {@code line 7}. */
  public InputException(Path file, String place, String problem) {
    super(file + ", " + place + ": " + problem);
  }
}
