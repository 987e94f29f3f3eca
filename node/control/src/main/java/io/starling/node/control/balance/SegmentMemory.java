package io.starling.node.control.balance;

import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Urgency;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** When segments last moved, and which nodes refused them or were hurt by them. */
final class SegmentMemory {
  /** A refused fill is repeated after this time, as is any failed move of an overloaded node. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  /** A rollback is remembered for this many cooldowns. */
  private static final int ROLLBACK_COOLDOWNS = 6;

  /** How long a moved segment stays on a saturated node. It doubles with each relief in a row. */
  private static final Duration STAY = Duration.ofSeconds(2);

  private static final long NEWS_MILLIS = 1_000;

  private static final int ROLLBACKS_MAX = 6;

  /**
   * @param rollbacks how often this move was rolled back in a row; 0 if it was declined
   */
  private record Refusal(long atMillis, int rollbacks) {
    boolean rollback() {
      return rollbacks > 0;
    }

    /** Doubles with each further rollback, so that a harmful move is not repeated for ever. */
    long retryMillis() {
      return RETRY_DELAY.toMillis() << Math.max(0, rollbacks - 1);
    }
  }

  private final TreeMap<Integer, PastMoves> moves = new TreeMap<>();

  /** The moves whose cooldown also holds under overload: all but fills and those rolled back. */
  private final TreeMap<Integer, PastMoves> bindingMoves = new TreeMap<>();

  private final TreeMap<Integer, TreeMap<NodeId, Refusal>> refusals = new TreeMap<>();
  private final TreeMap<NodeId, Long> hurtAtMillis = new TreeMap<>();
  private final TreeMap<Integer, Long> ignoredAtMillis = new TreeMap<>();

  /** Segments that this node has just begun to lead. News of their move may still arrive. */
  private final TreeMap<Integer, Long> ledSinceMillis = new TreeMap<>();

  private final TreeMap<Integer, Integer> reliefs = new TreeMap<>();
  private @Nullable Long relievedAtMillis;
  private final long cooldownMillis;

  /**
   * @param cooldownMillis how long a moved segment stays, and a refusal is remembered
   */
  SegmentMemory(long cooldownMillis) {
    this.cooldownMillis = cooldownMillis;
  }

  /** A segment has moved for load or space, or on an order. */
  void moved(int segment, long nowMillis) {
    bindingMoves.put(segment, pastMovesUnderOverload(segment).moved(nowMillis, cooldownMillis));
    placed(segment, nowMillis);
  }

  /** The same, after so many {@linkplain Moved#reliefs reliefs}. */
  void moved(int segment, int reliefsInARow, long nowMillis) {
    moved(segment, nowMillis);
    reliefs.put(segment, reliefsInARow);
    relievedAtMillis = reliefsInARow > 0 ? Long.valueOf(nowMillis) : relievedAtMillis;
  }

  /** The reliefs in a row of a segment that is in its cooldown; otherwise 0. */
  int reliefs(int segment, long nowMillis) {
    return isFrozenUnderOverload(segment, nowMillis) ? reliefs.getOrDefault(segment, 0) : 0;
  }

  /**
   * What is left of a time that began when a relief last moved one of this node's segments, from or
   * to any member. Not positive if it is over.
   */
  long millisLeftAfterRelief(Duration time, long nowMillis) {
    return relievedAtMillis == null ? 0 : time.toMillis() - Math.abs(nowMillis - relievedAtMillis);
  }

  /** The same for a relief of one segment. */
  long millisLeftAfterRelief(int segment, Duration time, long nowMillis) {
    return reliefs(segment, nowMillis) > 0
        ? millisLeft(pastMovesUnderOverload(segment), time.toMillis(), nowMillis)
        : 0;
  }

  private static long millisLeft(PastMoves past, long millis, long nowMillis) {
    return past.times() > 0 ? millis - Math.abs(nowMillis - past.lastMillis()) : 0;
  }

  /** Whether even a relief must leave a segment where it is. */
  boolean isFrozenUnderSaturation(int segment, long nowMillis) {
    return pastMovesUnderOverload(segment).isWithin(nowMillis, stayMillis(segment, nowMillis));
  }

  private long stayMillis(int segment, long nowMillis) {
    return Math.min(
        cooldownMillis, STAY.toMillis() << Math.max(0, reliefs(segment, nowMillis) - 1));
  }

  /** What is left of the cooldown that binds an urgency. */
  long cooldownLeftMillis(int segment, Urgency urgency, long nowMillis) {
    return millisLeft(
        (urgency == Urgency.SHED ? moves : bindingMoves).getOrDefault(segment, PastMoves.NONE),
        urgency.isRelief() ? stayMillis(segment, nowMillis) : cooldownMillis,
        nowMillis);
  }

  /** The earlier moves that count at an urgency. Only for balance does their number matter. */
  PastMoves pastMoves(int segment, Urgency urgency, long nowMillis) {
    PastMoves binding = pastMovesUnderOverload(segment);
    return switch (urgency) {
      case SATURATION, SURGE ->
          isFrozenUnderSaturation(segment, nowMillis)
              ? new PastMoves(nowMillis, 1)
              : PastMoves.NONE;
      case OVERLOAD -> new PastMoves(binding.lastMillis(), Math.min(1, binding.times()));
      case SHED -> pastMoves(segment);
    };
  }

  /** A segment has moved without regard to its load, so an overload may move it again. */
  void placed(int segment, long nowMillis) {
    moves.put(segment, pastMoves(segment).moved(nowMillis, cooldownMillis));
    refusalsOf(segment).values().removeIf(refusal -> !refusal.rollback());
  }

  /** This node has become the primary of a segment, by a move or a failover. */
  void led(int segment, long nowMillis) {
    ledSinceMillis.put(segment, nowMillis);
  }

  /** A move is rolled back. For one cooldown, its target gets no other segment either. */
  void hurt(int segment, NodeId target, long nowMillis) {
    Refusal last = refusalsOf(segment).get(target);
    add(
        segment,
        target,
        new Refusal(nowMillis, last == null ? 1 : Math.min(ROLLBACKS_MAX, last.rollbacks() + 1)));
    hurtAtMillis.put(target, nowMillis);
    release(segment);
  }

  /** Ends the cooldown of a segment as far as overload is concerned. */
  void release(int segment) {
    bindingMoves.remove(segment);
  }

  void refused(int segment, NodeId by, long nowMillis) {
    add(segment, by, new Refusal(nowMillis, 0));
  }

  private void add(int segment, NodeId node, Refusal refusal) {
    refusals.computeIfAbsent(segment, _ -> new TreeMap<>()).put(node, refusal);
  }

  /** The primary did not carry out this node's request, so other segments get their turn. */
  void ignored(int segment, long nowMillis) {
    ignoredAtMillis.put(segment, nowMillis);
  }

  boolean isIgnored(int segment) {
    return ignoredAtMillis.containsKey(segment);
  }

  /** Forgets what has expired, or lies too far ahead because the clock was set back. */
  void tick(long nowMillis) {
    ledSinceMillis.values().removeIf(at -> Math.abs(nowMillis - at) >= NEWS_MILLIS);
    hurtAtMillis.values().removeIf(at -> Math.abs(nowMillis - at) >= cooldownMillis);
    ignoredAtMillis.values().removeIf(at -> !isRecent(at, nowMillis));
    for (TreeMap<NodeId, Refusal> all : refusals.values()) {
      all.values()
          .removeIf(each ->
              Math.abs(nowMillis - each.atMillis())
                  >= (each.rollback() ? ROLLBACK_COOLDOWNS : 1) * cooldownMillis);
    }
    refusals.values().removeIf(TreeMap::isEmpty);
  }

  /** Whether a segment is in its cooldown. */
  boolean isFrozen(int segment, long nowMillis) {
    return pastMoves(segment).isWithin(nowMillis, cooldownMillis);
  }

  /** Whether it is so even for an overloaded node. */
  boolean isFrozenUnderOverload(int segment, long nowMillis) {
    return pastMovesUnderOverload(segment).isWithin(nowMillis, cooldownMillis);
  }

  PastMoves pastMoves(int segment) {
    return withNews(segment, moves.getOrDefault(segment, PastMoves.NONE));
  }

  PastMoves pastMovesUnderOverload(int segment) {
    return withNews(segment, bindingMoves.getOrDefault(segment, PastMoves.NONE));
  }

  private PastMoves withNews(int segment, PastMoves known) {
    Long ledSince = ledSinceMillis.get(segment);
    return ledSince == null ? known : new PastMoves(ledSince, Math.max(1, known.times()));
  }

  /** The nodes that a segment should not move to. */
  List<NodeId> refusedBy(int segment) {
    if (hurtAtMillis.isEmpty() && !refusals.containsKey(segment)) {
      return List.of();
    }
    TreeSet<NodeId> refused = new TreeSet<>(hurtAtMillis.keySet());
    refused.addAll(refusalsOf(segment).keySet());
    return List.copyOf(refused);
  }

  /** Those of them that have only just refused, or that are still in trouble. */
  List<NodeId> refusedUnderOverload(int segment, Predicate<NodeId> healthy, long nowMillis) {
    List<NodeId> all = refusedBy(segment);
    return all.isEmpty()
        ? all
        : all.stream()
            .filter(node -> hasJustRefused(segment, node, nowMillis) || !healthy.test(node))
            .toList();
  }

  /** Those of them that have only just refused, or that a move has recently hurt. */
  List<NodeId> refusedFill(int segment, long nowMillis) {
    return refusedUnderOverload(segment, node -> !hurtAtMillis.containsKey(node), nowMillis);
  }

  private boolean hasJustRefused(int segment, NodeId node, long nowMillis) {
    Refusal refusal = refusalsOf(segment).get(node);
    return refusal != null && Math.abs(nowMillis - refusal.atMillis()) < refusal.retryMillis();
  }

  private static boolean isRecent(long atMillis, long nowMillis) {
    return Math.abs(nowMillis - atMillis) < RETRY_DELAY.toMillis();
  }

  private Map<NodeId, Refusal> refusalsOf(int segment) {
    return refusals.getOrDefault(segment, new TreeMap<>());
  }
}
