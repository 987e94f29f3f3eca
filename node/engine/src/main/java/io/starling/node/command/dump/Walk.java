package io.starling.node.command.dump;

import io.starling.node.command.argument.RankRange;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.ValueType;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Passes parts to a visitor. An open value keeps the pages that it has read, so the walk reopens it
 * at intervals.
 */
final class Walk<T> {
  /** How many items to read for one call of {@link #value}. */
  static final int STEP = 8;

  private static final long HELD_BYTES_MAX = 1 << 20;

  private final Supplier<T> opener;
  private final Consumer<ValuePart> visitor;
  private T value;
  private long heldBytes;

  Walk(Supplier<T> opener, Consumer<ValuePart> visitor) {
    this.opener = opener;
    this.visitor = visitor;
    this.value = opener.get();
  }

  T value() {
    if (heldBytes > HELD_BYTES_MAX) {
      value = opener.get();
      heldBytes = 0;
    }
    return value;
  }

  void emit(ValuePart part) {
    heldBytes += part.weight();
    visitor.accept(part);
  }

  /** Starts a collection and goes through its ranks. */
  void collection(ValueType type, ToIntFunction<T> sizeOf, BiConsumer<T, RankRange> step) {
    int size = sizeOf.applyAsInt(value);
    emit(new ValuePart.Start(type, size));
    for (int left = size; left > 0; left -= STEP) {
      step.accept(value(), new RankRange(size - left, Math.min(left, STEP)));
    }
  }
}
