package io.starling.node.catalog.sync;

import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.Section;
import org.jspecify.annotations.Nullable;

/**
 * One write of one name.
 *
 * @param value null for a tombstone
 */
public record CatalogEntry(
    WriteStamp stamp, Section section, String name, byte @Nullable [] value) {
  CatalogChange asChange() {
    return value == null
        ? new CatalogChange.Delete(section, name)
        : new CatalogChange.Put(section, name, value);
  }
}
