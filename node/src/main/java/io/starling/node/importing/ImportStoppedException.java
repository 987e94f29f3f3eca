package io.starling.node.importing;

import java.io.IOException;

/** A failure that trying again does not cure. */
public final class ImportStoppedException extends IOException {
  private static final long serialVersionUID = 1L;

  public ImportStoppedException(String message) {
    super(message);
  }
}
