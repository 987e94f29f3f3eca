package io.starling.node.control.balance;

import io.starling.forecast.shed.PastMoves;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** When segments were last moved, and who would not have them. */
final class SegmentMemory {
  private static final int HURT_TIMES = 5;
  private static final long NEWS_MILLIS = 1_000;

  private final TreeMap<Integer, PastMoves> moves = new TreeMap<>();
  private final TreeMap<Integer, TreeMap<NodeId, Long>> refusedAtMillis = new TreeMap<>();
  private final TreeMap<NodeId, Long> hurtAtMillis = new TreeMap<>();

  /** Segments whose primary this node has just become: why that is may not have come here yet. */
  private final TreeMap<Integer, Long> ledSinceMillis = new TreeMap<>();

  private final long keepMillis;

  /**
   * @param keepMillis how long a refusal is remembered, and a segment that was moved is left alone
   */
  SegmentMemory(long keepMillis) {
    this.keepMillis = keepMillis;
  }

  void moved(int segment, long nowMillis) {
    moves.put(segment, pastMoves(segment).moved(nowMillis, keepMillis));
    refusedAtMillis.getOrDefault(segment, new TreeMap<>()).values().removeIf(at -> at <= nowMillis);
  }

  /** This node has become the primary of a segment, perhaps since somebody has moved it. */
  void led(int segment, long nowMillis) {
    ledSinceMillis.put(segment, nowMillis);
  }

  /** A move of a segment to a node has hurt: it counts as refused, for longer than a refusal. */
  void hurt(int segment, NodeId target, long nowMillis) {
    refused(segment, target, nowMillis + HURT_TIMES * keepMillis);
    hurtAtMillis.put(target, nowMillis);
  }

  void refused(int segment, NodeId by, long nowMillis) {
    refusedAtMillis.computeIfAbsent(segment, unused -> new TreeMap<>()).put(by, nowMillis);
  }

  /** Forgets refusals that are old. */
  void tick(long nowMillis) {
    ledSinceMillis.values().removeIf(at -> Math.abs(nowMillis - at) >= NEWS_MILLIS);
    hurtAtMillis.values().removeIf(at -> isOld(at, nowMillis));
    refusedAtMillis.values().forEach(all -> all.values().removeIf(at -> isOld(at, nowMillis)));
    refusedAtMillis.values().removeIf(TreeMap::isEmpty);
  }

  /** Also if it is of a time that never comes again, since the clock was set back. */
  private boolean isOld(long atMillis, long nowMillis) {
    return nowMillis - atMillis >= keepMillis || atMillis - nowMillis > HURT_TIMES * keepMillis;
  }

  /** Whether it was moved so lately that it is left alone. */
  boolean isFrozen(int segment, long nowMillis) {
    return pastMoves(segment).isWithin(nowMillis, keepMillis);
  }

  PastMoves pastMoves(int segment) {
    PastMoves known = moves.getOrDefault(segment, PastMoves.NONE);
    Long ledSince = ledSinceMillis.get(segment);
    return ledSince == null ? known : new PastMoves(ledSince, Math.max(1, known.times()));
  }

  /** Who would not have it; who was hurt by another segment lately is asked for none. */
  List<NodeId> refusedBy(int segment) {
    if (hurtAtMillis.isEmpty() && !refusedAtMillis.containsKey(segment)) {
      return List.of();
    }
    TreeSet<NodeId> refused = new TreeSet<>(hurtAtMillis.keySet());
    refused.addAll(refusedAtMillis.getOrDefault(segment, new TreeMap<>()).keySet());
    return List.copyOf(refused);
  }
}
