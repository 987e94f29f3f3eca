package io.starling.node.catalog;

/** One step of an update. */
public sealed interface CatalogChange {
  int NAME_LENGTH_MAX = 1_024;
  int VALUE_BYTES_MAX = 1 << 20;

  Section section();

  /** Adds or replaces an entry. The array must not be modified afterwards. */
  record Put(Section section, String name, byte[] value) implements CatalogChange {}

  record Delete(Section section, String name) implements CatalogChange {}

  /** Deletes every entry of the section that this node knows. */
  record Clear(Section section) implements CatalogChange {}
}
