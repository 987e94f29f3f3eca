package io.starling.node.rdb;

import io.starling.storage.entry.Entry;

/** Receives the content of an RDB file, in the file's order and before its checksum is known. */
public interface RdbVisitor {
  /** The warning for a stream with idempotent producers. */
  String IDEMPOTENCY_LOST =
      "its entries are imported, but not the IDs that XADD IDMP remembers to find duplicates";

  default void aux(String name, byte[] value) {}

  /** The source of a function library. */
  default void function(byte[] code) {}

  /** The parts of the key's value follow, and then {@link #end} or {@link #unsupported}. */
  default void begin(RdbKey key) {}

  default void part(ValuePart part) {}

  default void end() {}

  /** Starling cannot hold this key. If it has begun, its parts so far are void. */
  default void unsupported(RdbKey key, String reason) {}

  /** The key is taken, but its owner must know something. Comes before its {@link #end}. */
  default void warning(RdbKey key, String text) {}

  /** Starling cannot hold something that belongs to no key. */
  default void unsupportedData(String what) {}

  /** The longest element that it takes. More than an entry needs a cluster at feature level 3. */
  default int elementBytesMax() {
    return Entry.VALUE_LENGTH_MAX;
  }

  /** Field expiry needs a cluster at feature level 3. */
  default boolean takesFieldExpiry() {
    return true;
  }

  /** If not, an element that is longer than an entry takes no memory, and is shown as empty. */
  default boolean readsLongElements() {
    return true;
  }
}
