package io.starling.node.transaction.evaluation;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.sketch.Reservoir;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a transaction has read or needs, by segment. */
public final class ReadSet {
  public static final long BYTES_MAX = 64L << 20;

  private final Map<Integer, SegmentReads> segments = new LinkedHashMap<>();

  private final ReplyGuesses.History guesses = new ReplyGuesses.History();
  private TransactionTime time = new TransactionTime();
  private long unlockCount;
  private final SegmentLayout layout;

  public ReadSet(SegmentLayout layout) {
    this.layout = layout;
  }

  /** By which all of its keys are routed. */
  public SegmentLayout layout() {
    return layout;
  }

  /** Makes the segment a participant. */
  public SegmentReads of(int segment) {
    return segments.computeIfAbsent(segment, _ -> new SegmentReads());
  }

  /** In ascending order. */
  public List<Integer> segments() {
    return segments.keySet().stream().sorted().toList();
  }

  /** Those that were used for particular keys, in the order of their first use. */
  public List<Integer> segmentsOfKeys() {
    return segments.keySet().stream().filter(segment -> !of(segment).wantsWhole()).toList();
  }

  public List<Integer> incomplete() {
    return segments.keySet().stream().filter(segment -> of(segment).isIncomplete()).toList();
  }

  public boolean spansSegments() {
    return segments.size() > 1;
  }

  /** Some of the keys that an evaluation has asked for. */
  public List<Key> usedKeys(int countMax) {
    return segments.values().stream()
        .flatMap(segment -> segment.heads().usedKeys())
        .limit(countMax)
        .filter(key -> key.length() <= Reservoir.KEY_BYTES_MAX)
        .toList();
  }

  /** Whether an evaluation has asked for a key. */
  public boolean wasUsed(int segment, DatabaseKey key) {
    return segments.containsKey(segment) && of(segment).heads().wasUsed(key);
  }

  /** Forgets what was read under a segment's grant. */
  public void unlocked(int segment) {
    unlockCount += 1L + of(segment).expiryCount();
    segments.put(segment, of(segment).unlocked());
    time = new TransactionTime();
  }

  /** While this stays equal, an evaluation that has begun may go on. */
  public Basis basis() {
    return new Basis(
        unlockCount + segments.values().stream().mapToLong(SegmentReads::expiryCount).sum(),
        time.nowMillis(),
        hasOneTime());
  }

  /** See {@link #basis}. */
  public record Basis(long voidedReads, long nowMillis, boolean hasOneTime) {}

  public boolean holdsLocks() {
    return segments.values().stream().anyMatch(segment -> segment.grant() != 0);
  }

  /**
   * Chooses the time of the next evaluation. Segments that must first remove expired keys are
   * {@link #incomplete} afterwards.
   */
  public void chooseTime(long driverMillis) {
    time.choose(segments.values(), driverMillis);
  }

  /** The time that segments are asked to follow; 0 if there is none. */
  public long sharedMillis() {
    return time.sharedMillis();
  }

  long nowMillis() {
    return time.nowMillis();
  }

  /** The time for commands on the keys of a segment. */
  long nowMillisIn(int segment) {
    SegmentReads known = segments.get(segment);
    return known == null ? time.nowMillis() : time.nowMillisIn(known);
  }

  boolean hasOneTime() {
    return segments.values().stream().allMatch(it -> time.nowMillisIn(it) == time.nowMillis());
  }

  ReplyGuesses.History guesses() {
    return guesses;
  }

  /** Whether a guessed reply may have led to keys that the transaction does not need. */
  public boolean followedGuesses() {
    return guesses.used;
  }

  boolean forbidsGuesses() {
    return guesses.forbidden;
  }

  public void forbidGuesses() {
    guesses.forbidden = true;
  }

  public long bytes() {
    return segments.values().stream().mapToLong(SegmentReads::bytes).sum();
  }

  long keyCount() {
    return segments.values().stream().mapToLong(segment -> segment.heads().count()).sum();
  }

  /** Pages that may not be needed must not take a transaction over {@link #BYTES_MAX}. */
  boolean mayGuess() {
    return bytes() < BYTES_MAX * 3 / 4;
  }

  /** To be called after each round of replies. */
  public void limitGuesses() {
    if (!mayGuess()) {
      segments.values().forEach(segment -> segment.pages().dropGuesses());
    }
  }

  boolean areBackupsFull() {
    return segments.values().stream().anyMatch(SegmentReads::areBackupsFull);
  }

  boolean isOutOfMemory() {
    return segments.values().stream().anyMatch(SegmentReads::isOutOfMemory);
  }
}
