package io.starling.node.client;

import java.util.function.LongPredicate;

/** What a connection needs of the event loop in which it runs. */
public interface LocalLoop {
  /** For connections whose loops hold no data. */
  LocalLoop NONE =
      new LocalLoop() {
        @Override
        public void writeJournal() {}

        @Override
        public void takeWaiting() {}
      };

  /** Makes what the loop has written survive the process. Must precede any output. */
  void writeJournal();

  /** Serves the requests that wait for more to arrive. */
  void takeWaiting();

  /** Hands over the test whether requests queue, given their nanoseconds in the network. */
  default void watchQueue(LongPredicate hasQueue) {}
}
