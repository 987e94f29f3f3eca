package io.starling.node.importing.live;

import java.io.IOException;

/** A failure that trying again does not cure. */
final class ImportStoppedException extends IOException {
  private static final long serialVersionUID = 1L;

  ImportStoppedException(String message) {
    super(message);
  }
}
