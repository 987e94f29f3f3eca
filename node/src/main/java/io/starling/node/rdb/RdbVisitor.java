package io.starling.node.rdb;

/** Receives the content of an RDB file, in the file's order and before its checksum is known. */
public interface RdbVisitor {
  default void aux(String name, byte[] value) {}

  /** The source of a function library. */
  default void function(byte[] code) {}

  /** The parts of the key's value follow, and then {@link #end} or {@link #unsupported}. */
  default void begin(RdbKey key) {}

  default void part(ValuePart part) {}

  default void end() {}

  /** Starling cannot hold this key. If it has begun, its parts so far are void. */
  default void unsupported(RdbKey key, String reason) {}

  /** Starling cannot hold something that belongs to no key. */
  default void unsupportedData(String what) {}
}
