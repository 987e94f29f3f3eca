package io.starling.node.recovery;

/** Recovery is unsafe or unnecessary. The message tells the operator what to do. */
public final class RecoveryRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  RecoveryRefusedException(String message) {
    super(message);
  }
}
