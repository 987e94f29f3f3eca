package io.starling.node.client.io;

import java.util.Iterator;
import java.util.function.Consumer;

/** Spreads work on many connections over turns of an event loop. */
public final class InTurns {
  /** Closing or describing a connection takes 10 to 20 microseconds. */
  private static final int ITEMS_PER_TURN = 256;

  private InTurns() {}

  /** Begins at once, in the calling loop, and runs {@code then} after the last item. */
  public static <T> void forEach(
      TaskLoop loop, Iterator<T> items, Consumer<? super T> action, Runnable then) {
    for (int i = 0; i < ITEMS_PER_TURN && items.hasNext(); i++) {
      action.accept(items.next());
    }
    if (items.hasNext()) {
      loop.schedule(() -> forEach(loop, items, action, then), 0);
    } else {
      then.run();
    }
  }
}
