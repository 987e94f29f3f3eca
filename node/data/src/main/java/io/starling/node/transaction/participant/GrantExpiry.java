package io.starling.node.transaction.participant;

import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The time at which a grant's keys are judged. It rises to the primary's clock when keys are added,
 * and to the driver's time if that is plausible. Keys whose deadline it reaches are removed before
 * the reply, so nobody finds them again. Otherwise a locked key does not expire.
 *
 * <p>A step is sent again if its reply is lost, so replies describe the grant and not the step.
 *
 * <p>A driver of release 2a0d317b has no time, and would not learn of later removals. For it, each
 * key is judged once, when it is locked.
 */
final class GrantExpiry {
  /** Entries of a whole segment that are visited to remove expired keys before a count. */
  private static final int SEARCH_ENTRIES_MAX = 2_048;

  /** For a large request, which repeats the step while a deadline is due. */
  private static final int REMOVALS_MAX = 2_048;

  /** Of the keys that were alive when they were last judged. */
  private final DeadlineQueue deadlines = new DeadlineQueue();

  private final Map<Key, Long> lockedAtMillis = new LinkedHashMap<>();

  /** 0 if the driver has no time. */
  private long nowMillis;

  private long nextDeadlineMillis = Long.MAX_VALUE;
  private long searchedAtMillis;
  private boolean holdsWhole;
  private int expiryCount;
  private @Nullable Key lastRemoved;

  /**
   * Takes part in a lock step.
   *
   * @param added the keys that the step has locked
   */
  void advance(CommandView view, Lock lock, List<Key> added, ExpiryMark mark) {
    if (!lock.hasNowMillis()) {
      for (Key stored : added) {
        lockedAtMillis.put(stored, view.nowMillis());
        view.maintenance().expire(stored);
      }
      return;
    }
    chooseTime(view, lock, !added.isEmpty(), mark);
    holdsWhole |= lock.getWholeSegment();
    if (lastRemoved != null) {
      // Reading it makes the reply to a repeated step wait until the removals are committed.
      judge(view, lastRemoved);
    }

    boolean deadlinePassed = nextDeadlineMillis <= nowMillis;
    if (deadlinePassed) {
      int left = lock.getLarge() ? REMOVALS_MAX : Integer.MAX_VALUE;
      while (left-- > 0 && deadlines.firstMillis() <= nowMillis) {
        judge(view, deadlines.removeFirst());
      }
      nextDeadlineMillis = deadlines.firstMillis();
    }
    added.forEach(stored -> judge(view, stored));
    if (holdsWhole && lock.getQueriesCount() > 0 && searchedAtMillis < nowMillis) {
      searchedAtMillis = nowMillis;
      view.maintenance().expireFound(nowMillis, SEARCH_ENTRIES_MAX);
    }
    if (deadlinePassed || view.expiredKeys() > 0) {
      expiryCount++;
    }
  }

  private void chooseTime(CommandView view, Lock lock, boolean addsKeys, ExpiryMark mark) {
    if (view.services().isClockHeld()) {
      nowMillis = view.nowMillis();
      return;
    }
    // Nothing has expired since the whole segment was locked, so its time can stay.
    if (nowMillis == 0 || (addsKeys && !holdsWhole)) {
      nowMillis = Math.max(nowMillis, mark.earliestTime(view));
    }
    if (ExpiryMark.isPlausible(lock.getNowMillis(), view)) {
      nowMillis = Math.max(nowMillis, lock.getNowMillis());
    }
  }

  private void judge(CommandView view, Key stored) {
    int removed = view.expiredKeys();
    EntryHeader alive = view.maintenance().expireAt(stored, nowMillis);
    long endMillis = alive == null ? Long.MAX_VALUE : view.maintenance().endMillis(stored, alive);
    if (endMillis < Long.MAX_VALUE) {
      nextDeadlineMillis = Math.min(nextDeadlineMillis, endMillis);
      deadlines.add(endMillis, stored);
    }
    if (view.expiredKeys() > removed) {
      lastRemoved = stored;
    }
  }

  private void noteDeadline(@Nullable EntryHeader alive) {
    if (alive != null && alive.expires()) {
      nextDeadlineMillis = Math.min(nextDeadlineMillis, alive.expireAtMillis());
    }
  }

  /** Whether a key that a scan has found exists for the transaction. If not, it is removed. */
  boolean judgeScanned(CommandView view, Key stored) {
    if (nowMillis == 0) {
      return true;
    }
    EntryHeader alive = view.maintenance().expireScanned(stored, nowMillis);
    noteDeadline(alive);
    return alive != null;
  }

  /**
   * Notes a count of keys with unknown deadlines. It costs at most one more round: a count holds
   * all segments, so no time rises after it.
   */
  void counted() {
    nextDeadlineMillis = Math.min(nextDeadlineMillis, nowMillis + 1);
  }

  boolean hasExpiredKeys() {
    return expiryCount > 0;
  }

  /** To be called after the step's reads. */
  void describe(Locked.Builder reply) {
    if (nowMillis != 0) {
      reply
          .setNowMillis(nowMillis)
          .setNextDeadlineMillis(nextDeadlineMillis)
          .setExpiryCount(expiryCount);
    }
  }

  /** The time for trials and queries. */
  long nowMillis(CommandView view) {
    return nowMillis == 0 ? view.nowMillis() : nowMillis;
  }

  /** Whether a locked key exists for the transaction. On a full disk, expired keys stay stored. */
  boolean exists(CommandView view, Key stored, @Nullable EntryHeader header) {
    long atMillis = lockedAtMillis.getOrDefault(stored, nowMillis);
    return header != null
        && header.isVisibleAt(atMillis)
        && view.maintenance().endMillis(stored, header) > atMillis;
  }
}
