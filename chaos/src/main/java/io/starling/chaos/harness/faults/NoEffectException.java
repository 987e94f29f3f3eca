package io.starling.chaos.harness.faults;

import java.io.IOException;

/**
 * A scenario did not come about: nobody felt its fault, or there was no way into its state. All
 * that was done for it is taken back. This says nothing of the cluster, neither good nor bad.
 */
public final class NoEffectException extends IOException {
  private static final long serialVersionUID = 1L;

  NoEffectException(String why) {
    super(why);
  }
}
