package io.starling.node.rdb;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The strings of one of Redis' containers, in order. Integers come as decimal text. */
@FunctionalInterface
interface Elements {
  /** Null at the end, after which it must not be called again. */
  byte @Nullable [] poll();

  default byte[] next() {
    byte[] element = poll();
    if (element == null) {
      throw RdbException.damaged("an element is missing");
    }
    return element;
  }

  default void forEach(Consumer<byte[]> visitor) {
    for (byte[] element = poll(); element != null; element = poll()) {
      visitor.accept(element);
    }
  }
}
