package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * One hash slot under load. Hands out the keys of the current generation, and starts a new one when
 * that has seen enough. Safe for use by many threads.
 */
final class Lane {
  private static final int UNKNOWN_MAX = 6;

  private final int operationsMax;
  private final List<Generation> retiring = new ArrayList<>();
  private Generation current;

  /**
   * @param first keys that it begins with
   * @param operationsMax in a generation; what is under way when it is reached comes on top
   */
  Lane(KeyFamily first, int operationsMax) {
    this.operationsMax = operationsMax;
    this.current = new Generation(first);
  }

  /** Hash tag that puts keys there. */
  synchronized String tag() {
    return current.keys().tag();
  }

  /** Announces a call; to be followed by {@link #leave}. */
  synchronized Generation enter() {
    current.begin();
    return current;
  }

  /** Goes on with new keys. */
  synchronized void renew() {
    retiring.add(current);
    current = new Generation(current.keys().next());
  }

  /**
   * Records a call that was announced. A generation that has seen enough ends here, and not when
   * the next call begins: then nobody might be left to find it over, and all its calls would be
   * kept.
   *
   * @return whether the generation is over: nothing is under way, and nothing will be
   */
  synchronized boolean leave(Generation generation, Operation operation) {
    generation.end(operation);
    if (current.size() >= operationsMax || current.unknown() >= UNKNOWN_MAX) {
      renew();
    }
    return generation.isIdle() && retiring.remove(generation);
  }

  /** The generation that was under load last, and any that did not end with a call. */
  synchronized List<Generation> unfinished() {
    List<Generation> unfinished = new ArrayList<>(retiring);
    unfinished.add(current);
    return unfinished;
  }
}
