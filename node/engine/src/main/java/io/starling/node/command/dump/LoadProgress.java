package io.starling.node.command.dump;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.node.rdb.PartCodec;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbInput;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Ownership;
import io.starling.node.rdb.ValuePart.Start;
import java.nio.ByteBuffer;

/**
 * How far a value has been loaded. It also checks what {@link ValueLoader} cannot see within one
 * piece.
 */
final class LoadProgress {
  /** What became of a key. */
  enum Outcome {
    OPEN,
    LOADED,
    KEPT,
    EXPIRED
  }

  private long parts;
  private long ownerless;
  private Outcome outcome = Outcome.OPEN;

  static LoadProgress decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    LoadProgress progress = new LoadProgress();
    progress.parts = in.getLong();
    progress.ownerless = in.getLong();
    progress.outcome = Outcome.valueOf(UTF_8.decode(in).toString());
    return progress;
  }

  byte[] encode() {
    byte[] name = outcome.name().getBytes(UTF_8);
    return ByteBuffer.allocate(2 * Long.BYTES + name.length)
        .putLong(parts)
        .putLong(ownerless)
        .put(name)
        .array();
  }

  long parts() {
    return parts;
  }

  Outcome outcome() {
    return outcome;
  }

  void close(Outcome result) {
    outcome = result;
  }

  /**
   * Loads those parts of a piece that are new. The piece starts with part number {@code position}.
   */
  void apply(long position, RdbInput piece, ValueLoader loader) {
    for (long at = position; piece.remaining() > 0; at++) {
      apply(at, PartCodec.read(piece), loader);
    }
  }

  /** Loads the part with this number, if it is the next one. */
  void apply(long position, ValuePart part, ValueLoader loader) {
    RdbException.require(
        (position == 0) == (part instanceof Start), "a value must start exactly once");
    if (position == parts) {
      loader.accept(part);
      parts++;
      ownerless += part instanceof Delivery ? 1 : part instanceof Ownership ? -1 : 0;
    }
  }

  void requireComplete() {
    RdbException.require(parts > 1, "a value is empty");
    RdbException.require(ownerless == 0, "pending entries do not match their consumers");
  }
}
