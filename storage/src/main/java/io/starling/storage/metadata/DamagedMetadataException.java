package io.starling.storage.metadata;

import java.nio.file.Path;

/**
 * The file of metadata is damaged in a place that was synced. What was promised there is unknown,
 * and a node that breaks its promises endangers the data of others: it must not start from this
 * file.
 */
public final class DamagedMetadataException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DamagedMetadataException(Path path, long offset) {
    super(
        path
            + " is damaged at byte "
            + offset
            + ". The node cannot run safely without its consensus state; start it with an"
            + " empty data directory to join as a new node and copy its data from other replicas");
  }
}
