package io.starling.node.transaction.participant;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.KeyIndex;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.TransactionId;
import io.starling.storage.keyspace.TransactionRecord;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The locks of one transaction in one segment. */
final class Grant {
  enum Kind {
    ORDINARY,
    FENCE,
    LARGE
  }

  private static final int SENT_PAGES_MAX = 65_536;
  private static final int KEY_OVERHEAD_BYTES = 160;

  private final TransactionId id;
  private final long token;
  private final boolean fence;

  private final boolean large;

  private final long ticket;
  private final Set<Key> keys = new LinkedHashSet<>();
  private final @Nullable KeyIndex largeKeys;
  private final GrantExpiry expiry = new GrantExpiry();
  private final Set<Key> sentPages = new LinkedHashSet<>();
  private String watch = "";
  private long heldUntilNanos;
  private @Nullable TransactionRecord intent;
  private @Nullable LayoutLock layout;
  private boolean hasLog;
  private boolean pinned;
  private long bytes;
  private LockHashes restored = LockHashes.NONE;
  private int lastStagedFile = -1;

  Grant(TransactionId id, long token, long ticket, Kind kind) {
    this.ticket = ticket;
    this.fence = kind == Kind.FENCE;
    this.large = kind == Kind.LARGE;
    this.largeKeys = large ? new KeyIndex() : null;
    this.id = id;
    this.token = token;
  }

  TransactionId id() {
    return id;
  }

  /** A fence keeps transactions away from its keys, but neither commands nor other fences. */
  boolean isFence() {
    return fence;
  }

  /** Whether it is that of a large request, which may last long. */
  boolean isLarge() {
    return large;
  }

  /** Whether a snapshot may pass it: no other request is ordered after this one yet. */
  boolean isPassable() {
    return large && !pinned && intent == null;
  }

  void pin() {
    pinned = true;
  }

  /** Whether its intent has a log, so that the copy may hold a part of its changes. */
  boolean hasLog() {
    return hasLog;
  }

  /** Negative if this primary has seen none. */
  int lastStagedFile() {
    return lastStagedFile;
  }

  void staged(int file) {
    lastStagedFile = Math.max(lastStagedFile, file);
  }

  /** Never 0. Later grants of a primary have higher ones. */
  long token() {
    return token;
  }

  /** The place in the queue of the request that opened it. */
  long ticket() {
    return ticket;
  }

  /** Adds a stored key; false if it has it already. */
  boolean add(Key stored) {
    boolean added;
    if (largeKeys == null) {
      added = keys.add(stored);
    } else {
      int next = largeKeys.size();
      added = largeKeys.add(0, stored) == next;
    }
    if (added) {
      bytes += large ? Steps.largeLockBytes(stored) : stored.length() + KEY_OVERHEAD_BYTES;
    }
    return added;
  }

  boolean has(Key stored) {
    return largeKeys == null
        ? keys.contains(stored)
        : largeKeys.find(0, stored) != KeyIndex.ABSENT
            || restored.covers(stored)
            || (layout != null && layout.covers(stored));
  }

  /** Null unless it changes the layout. */
  @Nullable LayoutLock layout() {
    return layout;
  }

  /** Whether it only orders a change of the layout that concerns other segments. */
  boolean isBystander() {
    return layout != null && !layout.changesGeneration() && !hasLog;
  }

  /**
   * Whether this segment has the latest values of the keys that a transfer locks: the source until
   * it is prepared, and the target once it knows of the commit.
   */
  boolean admitsReads() {
    return layout != null
        && (layout.exports() ? intent == null : layout.hasStagedLog() && layout.isInstalled());
  }

  /** A fence lasts only where its keys stay. */
  boolean admitsFences() {
    return isBystander() || (layout != null && layout.isInstalled());
  }

  void changes(LayoutLock lock) {
    layout = lock;
  }

  /** Its locks as {@link LockHashes}; empty for the whole segment. */
  ByteString encodeLocks() {
    return largeKeys == null || has(LockTable.WHOLE)
        ? ByteString.EMPTY
        : LockHashes.encode(largeKeys);
  }

  void restoreLocks(ByteString encoded) {
    restored = new LockHashes(encoded);
  }

  /** Roughly the memory of its locks; 0 if it has none. */
  long bytes() {
    return bytes;
  }

  /** The stored keys that it locks; empty for a large request, whose keys are packed. */
  Set<Key> keys() {
    return keys;
  }

  GrantExpiry expiry() {
    return expiry;
  }

  /** The token of the WATCH registration whose keys it locks; empty if there is none. */
  String watch() {
    return watch;
  }

  void watches(String registration) {
    watch = registration;
  }

  /** Only saves bandwidth: the reply may have been lost, and pages beyond a limit are not noted. */
  boolean wasSent(Key page) {
    return sentPages.contains(page);
  }

  void sent(Key page) {
    if (sentPages.size() < SENT_PAGES_MAX) {
      sentPages.add(page);
    }
  }

  void holdUntil(long nanos) {
    heldUntilNanos = nanos;
  }

  /** Prepared locks never are. */
  boolean isOverdue(long nowNanos) {
    return intent == null && nowNanos - heldUntilNanos > 0;
  }

  /** Null until the transaction is prepared here. */
  @Nullable TransactionRecord intent() {
    return intent;
  }

  void prepared(TransactionRecord stored, Changes changes) {
    hasLog = changes.hasLog();
    intent = stored;
  }
}
