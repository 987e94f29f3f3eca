package io.starling.node.admin;

import java.io.IOException;

/** A node does nothing for who asks, because the shared secret is missing or another. */
public final class SecretRefusedException extends IOException {
  private static final long serialVersionUID = 1L;

  SecretRefusedException(String said) {
    super(said);
  }
}
