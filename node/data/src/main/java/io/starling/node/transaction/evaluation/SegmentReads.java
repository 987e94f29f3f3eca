package io.starling.node.transaction.evaluation;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Head;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.KeyName;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction has read from one segment under its current grant, and what it still needs.
 */
public final class SegmentReads {
  private static final long REQUEST_BYTES_MAX = 4 << 20;
  private static final int ITEM_OVERHEAD_BYTES = 16;

  private static final int REQUEST_KEYS_MAX = 2_048;
  private static final int USED_KEYS_MAX = 1_024;

  /** What a lock takes at the primary besides its key. */
  private static final int LOCK_OVERHEAD_BYTES = 160;

  /**
   * A stored head.
   *
   * @param value null if it is long, and nobody has asked for it
   */
  record Known(EntryHeader header, byte @Nullable [] value) {}

  /** An absent head has the value null. */
  private final Map<DatabaseKey, @Nullable Known> heads = new LinkedHashMap<>();

  private final PageReads pages = new PageReads();
  private final Map<Invocation, Locked.Result> results = new LinkedHashMap<>();

  /** With whether the value is needed. */
  private final LinkedHashMap<DatabaseKey, Boolean> missingHeads = new LinkedHashMap<>();

  private final LinkedHashSet<Invocation> missingResults = new LinkedHashSet<>();
  private final Set<DatabaseKey> used = new LinkedHashSet<>();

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
  private long lockedBytes;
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
        || !missingHeads.isEmpty()
        || pages.isIncomplete()
        || !missingResults.isEmpty();
  }

  /** Roughly its memory. */
  long bytes() {
    return bytes + pages.bytes();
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

  private static boolean hasExpired(@Nullable Known head, long millis) {
    return head != null && !head.header().isVisibleAt(millis);
  }

  /** Rises whenever something that was read becomes void. */
  int expiryCount() {
    return expiryCount;
  }

  /** The size of its locks at the primary. */
  public long lockedBytes() {
    return lockedBytes;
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

  boolean isOutOfMemory() {
    return outOfMemory;
  }

  /**
   * Returns false, and notes the need, if the head has not been read yet. So do the other needs.
   */
  public boolean needHead(DatabaseKey key) {
    boolean known = heads.containsKey(key);
    if (!known) {
      missingHeads.putIfAbsent(key, false);
    }
    return known;
  }

  /** Like {@link #needHead}, for the head with its value. */
  boolean needValue(DatabaseKey key) {
    Known head = heads.get(key);
    boolean known = head == null ? heads.containsKey(key) : head.value() != null;
    if (!known) {
      missingHeads.put(key, true);
    }
    return known;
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

  boolean wasUsed(DatabaseKey key) {
    return used.contains(key);
  }

  @Nullable Known head(DatabaseKey key) {
    if (used.size() < USED_KEYS_MAX) {
      used.add(key);
    }
    return heads.get(key);
  }

  Locked.Result result(Invocation query) {
    return results.getOrDefault(query, Locked.Result.getDefaultInstance());
  }

  /** A request for what is missing, or for the first part of it. */
  public Lock.Builder request() {
    Lock.Builder lock = Lock.newBuilder().setWholeSegment(wantsWhole);
    long size = 0;
    for (Iterator<Map.Entry<DatabaseKey, Boolean>> each = missingHeads.entrySet().iterator();
        each.hasNext() && size < REQUEST_BYTES_MAX && lock.getKeysCount() < REQUEST_KEYS_MAX; ) {
      Map.Entry<DatabaseKey, Boolean> missing = each.next();
      DatabaseKey key = missing.getKey();
      KeyName name = Steps.encode(key);
      lock.addKeys(missing.getValue() ? name.toBuilder().setWithValue(true).build() : name);
      size += key.key().length() + ITEM_OVERHEAD_BYTES;
    }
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
    for (Locked.Lookup lookup : reply.getHeadsList()) {
      DatabaseKey key = Objects.requireNonNull(missingHeads.pollFirstEntry()).getKey();
      if (!heads.containsKey(key)) {
        bytes += key.observedBytes();
        lockedBytes += key.key().length() + LOCK_OVERHEAD_BYTES;
      }
      bytes += lookup.getSerializedSize();
      heads.put(key, lookup.hasHead() ? known(lookup.getHead()) : null);
    }
    pages.add(reply);
    for (Locked.Result result : reply.getResultsList()) {
      results.put(missingResults.removeFirst(), result);
      bytes += result.getSerializedSize();
    }
  }

  private static Known known(Head head) {
    int omitted = head.getOmittedLength();
    return new Known(
        new EntryHeader(
            Version.ZERO,
            head.getExpireAtMillis(),
            head.getValueFlags(),
            omitted + head.getValue().size(),
            0),
        omitted > 0 ? null : head.getValue().toByteArray());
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
      heads.replaceAll((key, head) -> hasExpired(head, nowMillis) ? null : head);
      results.clear();
    }
  }

  /**
   * The state after the grant is given up: nothing is known, and the same keys are needed. Those
   * that it has not got come first, so that it waits for them.
   */
  SegmentReads unlocked() {
    SegmentReads fresh = new SegmentReads();
    fresh.missingHeads.putAll(missingHeads);
    heads.forEach(
        (key, head) -> fresh.missingHeads.putIfAbsent(key, head != null && head.value() != null));
    fresh.wantsWhole = wantsWhole;
    return fresh;
  }
}
