package io.starling.node.cli.importing;

import io.starling.node.importing.ExistingKeys;
import java.util.Locale;

/** The values of {@code --existing}. */
enum ExistingOption {
  REFUSE,
  KEEP,
  REPLACE;

  /** Even in a database that was empty, a client may write a key first. */
  ExistingKeys forLoader() {
    return this == REPLACE ? ExistingKeys.REPLACE : ExistingKeys.KEEP;
  }

  /** As it is written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
