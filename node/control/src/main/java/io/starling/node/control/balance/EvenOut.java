package io.starling.node.control.balance;

import io.starling.gossip.agreement.Configuration;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Times the passes that even out the copies after a fill. Primaries plan a fill while its moves are
 * under way, so a new node can end with more than its share. A pass is planned from a placement at
 * rest, which is the same on all nodes. When one node begins its part, the others follow.
 */
final class EvenOut {
  /** Without a move for this long, the placement is at rest. */
  private static final Duration REST = Duration.ofSeconds(2);

  /** By then the other nodes have seen it at rest too. */
  private static final Duration BEGIN = REST.multipliedBy(2);

  private static final int PASSES = 3;

  private @Nullable Integer holders;
  private int passesLeft;
  private long movedAtNanos;
  private @Nullable SortedMap<Integer, Configuration> atRest;

  /** Copies move by count. */
  void filling(long nowNanos) {
    passesLeft = PASSES;
    movedAtNanos = nowNanos;
    atRest = null;
  }

  /**
   * A repair, a drain and a return can leave the copies uneven too.
   *
   * @param count the nodes that hold copies; 0 while one of them is absent
   */
  void observe(int count, long nowNanos) {
    if (count == 0) {
      end();
    } else if (holders != null && holders != count) {
      filling(nowNanos);
    }
    holders = count;
  }

  /** Load decides where copies go, for as long as it lasts. */
  void postpone(long nowNanos) {
    movedAtNanos = nowNanos;
    atRest = null;
  }

  void moving(long nowNanos) {
    movedAtNanos = nowNanos;
  }

  /** The placement from which a pass is to be planned now, which uses that pass up. */
  Optional<SortedMap<Integer, Configuration>> takePass(
      SortedMap<Integer, Configuration> present, long nowNanos) {
    long stillNanos = nowNanos - movedAtNanos;
    if (stillNanos >= REST.toNanos()) {
      atRest = present;
      if (stillNanos < BEGIN.toNanos()) {
        return Optional.empty();
      }
    }
    Optional<SortedMap<Integer, Configuration>> basis = Optional.ofNullable(atRest);
    if (basis.isPresent()) {
      passesLeft--;
      movedAtNanos = nowNanos;
      atRest = null;
    }
    return basis;
  }

  /** The copies are even, or cannot be counted. */
  void end() {
    passesLeft = 0;
    atRest = null;
  }

  boolean isPending() {
    return passesLeft > 0;
  }
}
