package io.starling.node.importing.live;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The operator's wishes. The import asks between batches. */
public interface Cutover {
  /**
   * How long the source must be without writes for the import to end; empty while it is to go on.
   */
  Optional<Duration> afterIdle() throws IOException;

  /** True once for each request of a comparison that does not end the import. */
  default boolean takeComparisonRequest() {
    return false;
  }
}
