package io.starling.node.transaction.evaluation;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.storage.entry.EntryHeader;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;

/**
 * What a transaction has read from one segment under its current grant, and what it still needs.
 */
public final class SegmentReads {
  static final long REQUEST_BYTES_MAX = 4 << 20;
  static final int ITEM_OVERHEAD_BYTES = 16;

  private final HeadReads heads = new HeadReads();

  private final PageReads pages = new PageReads();
  private final Map<Invocation, Locked.Result> results = new LinkedHashMap<>();

  private final LinkedHashSet<Invocation> missingResults = new LinkedHashSet<>();

  /**
   * 0 without locks, and for a segment of release 2a0d317b, which neither tells nor takes a time.
   */
  private long nowMillis;

  private long firstMillis;
  private long expiredAtMillis;
  private long requestedMillis;
  private long nextDeadlineMillis = Long.MAX_VALUE;
  private int expiryCount;
  private boolean outdated;
  private long grant;
  private long bytes;

  private boolean wantsWhole;
  private boolean holdsWhole;
  private boolean outOfMemory;
  private boolean backupsFull;

  /** 0 without locks. */
  public long grant() {
    return grant;
  }

  public boolean isIncomplete() {
    return grant == 0
        || outdated
        || wantsWhole != holdsWhole
        || heads.isIncomplete()
        || pages.isIncomplete()
        || !missingResults.isEmpty();
  }

  /** Roughly its memory. */
  long bytes() {
    return bytes + heads.bytes() + pages.bytes();
  }

  HeadReads heads() {
    return heads;
  }

  PageReads pages() {
    return pages;
  }

  /** No key of the segment that was found absent had a later deadline than this. */
  long nowMillis() {
    return nowMillis;
  }

  /** What was read is valid before this time. */
  long nextDeadlineMillis() {
    return nextDeadlineMillis;
  }

  boolean keepsTime() {
    return nowMillis != 0;
  }

  /** The segment's time when keys of the grant last expired; 0 if none has. */
  long expiredAtMillis() {
    return expiredAtMillis;
  }

  /** A time by the segment's own clock that stays the same while none of the keys expires. */
  long stableMillis() {
    return Math.max(firstMillis, expiredAtMillis);
  }

  /** Whether the segment found the time of {@link #expireAt} implausible. */
  boolean refusedTime() {
    return nowMillis < requestedMillis;
  }

  /** Has the segment remove the keys whose deadline this time has reached. */
  void expireAt(long millis) {
    if (nextDeadlineMillis <= millis) {
      requestedMillis = millis;
      outdated = true;
      missingResults.addAll(results.keySet());
      results.clear();
    }
  }

  /** Rises whenever something that was read becomes void. */
  int expiryCount() {
    return expiryCount;
  }

  /** The size of its locks at the primary. */
  public long lockedBytes() {
    return heads.lockedBytes();
  }

  private void noteDeadline(long millis) {
    if (millis != EntryHeader.NEVER) {
      nextDeadlineMillis = Math.min(nextDeadlineMillis, millis);
    }
  }

  public boolean wantsWhole() {
    return wantsWhole;
  }

  boolean areBackupsFull() {
    return backupsFull;
  }

  public boolean isOutOfMemory() {
    return outOfMemory;
  }

  /**
   * Returns false, and notes the need, if the head has not been read yet. So do the other needs.
   */
  public boolean needHead(DatabaseKey key) {
    return heads.need(key, /* withValue= */ false);
  }

  boolean needResult(Invocation query) {
    boolean known = needWhole() && results.containsKey(query);
    if (!known) {
      missingResults.add(query);
    }
    return known;
  }

  public boolean needWhole() {
    wantsWhole = true;
    return holdsWhole;
  }

  Locked.Result result(Invocation query) {
    return results.getOrDefault(query, Locked.Result.getDefaultInstance());
  }

  /** A request for what is missing, or for the first part of it. */
  public Lock.Builder request() {
    Lock.Builder lock = Lock.newBuilder().setWholeSegment(wantsWhole);
    long size = heads.addTo(lock);
    for (Iterator<Invocation> each = missingResults.iterator();
        each.hasNext() && size < REQUEST_BYTES_MAX; ) {
      Invocation query = each.next();
      lock.addQueries(query);
      size += query.getSerializedSize() + ITEM_OVERHEAD_BYTES;
    }
    pages.addTo(lock);
    return lock;
  }

  /** Takes the reply to the latest {@link #request}. */
  public void add(Locked reply) {
    addTime(reply);
    grant = reply.getGrant();
    holdsWhole = wantsWhole;
    outOfMemory = reply.getOutOfMemory();
    backupsFull = reply.getBackupsFull();
    reply.getHeadsList().forEach(heads::add);
    pages.add(reply);
    for (Locked.Result result : reply.getResultsList()) {
      results.put(missingResults.removeFirst(), result);
      bytes += result.getSerializedSize();
    }
  }

  private void addTime(Locked reply) {
    outdated = false;
    nowMillis = reply.getNowMillis();
    if (grant == 0) {
      firstMillis = nowMillis;
    }
    if (keepsTime()) {
      nextDeadlineMillis = reply.getNextDeadlineMillis();
      outdated = nextDeadlineMillis <= nowMillis;
    } else {
      reply.getHeadsList().forEach(lookup -> noteDeadline(lookup.getHead().getExpireAtMillis()));
    }
    if (reply.getExpiryCount() != expiryCount) {
      expiryCount = reply.getExpiryCount();
      expiredAtMillis = nowMillis;
      heads.expireAt(nowMillis);
      results.clear();
    }
  }

  /** The state after the grant is given up: nothing is known, and the same keys are needed. */
  SegmentReads unlocked() {
    SegmentReads fresh = new SegmentReads();
    fresh.heads.needAll(heads);
    fresh.wantsWhole = wantsWhole;
    return fresh;
  }
}
