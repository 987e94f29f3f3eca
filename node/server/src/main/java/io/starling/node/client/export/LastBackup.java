package io.starling.node.client.export;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.reply.Reply;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The instant of the newest backup. It is in the catalog, so all nodes know it, also after a
 * restart.
 */
public record LastBackup(Catalog catalog, InstantSource clock) {

  private static final String ENTRY = "last-backup";

  /** Infinite before the first backup. */
  public double ageSeconds() {
    long instant = instantIn(catalog.snapshot());
    return instant == 0 ? Double.POSITIVE_INFINITY : Math.max(0, clock.millis() - instant) / 1e3;
  }

  /** A client has stored the snapshot of this instant. One in the future would hide later gaps. */
  CompletableFuture<Reply> note(long instantMillis) {
    long now = clock.millis();
    return catalog.update(current -> {
      long newest = Math.min(now, Math.max(instantMillis, instantIn(current)));
      return List.of(
          new CatalogChange.Put(Section.CONFIG, ENTRY, Long.toString(newest).getBytes(US_ASCII)));
    });
  }

  private static long instantIn(CatalogSnapshot snapshot) {
    byte[] stored = snapshot.get(Section.CONFIG, ENTRY);
    return stored == null ? 0 : Long.parseLong(new String(stored, US_ASCII));
  }
}
