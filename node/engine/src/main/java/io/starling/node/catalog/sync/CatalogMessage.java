package io.starling.node.catalog.sync;

import java.util.List;

/** What the replicas of the catalog send each other. */
public sealed interface CatalogMessage {
  /**
   * The sender's digest, which is also its acknowledgement.
   *
   * @param stored the writes that are on its disk
   * @param hasCatalog false while it waits for its first copy
   */
  record Summary(VersionVector stored, boolean hasCatalog, boolean wantsReply)
      implements CatalogMessage {}

  /**
   * The sender's state, abridged for a receiver that has seen {@code base}.
   *
   * @param retained the sender's entries that {@code base} covers
   * @param added its other entries
   */
  record Delta(
      VersionVector base, VersionVector seen, List<WriteStamp> retained, List<CatalogEntry> added)
      implements CatalogMessage {
    long valueBytes() {
      long bytes = 0;
      for (CatalogEntry entry : added) {
        byte[] value = entry.value();
        bytes += value == null ? 0 : value.length;
      }
      return bytes;
    }
  }

  /** Asks what the receiver has stored. Unlike a summary, the reply is known to be recent. */
  record Probe(long round) implements CatalogMessage {}

  /** Sent only by a node that has a catalog. */
  record ProbeReply(long round, VersionVector stored) implements CatalogMessage {}
}
