package io.starling.node.transaction.evaluation;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.transaction.KeyIndex;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Head;
import io.starling.node.transaction.proto.TransactionProto.KeyName;
import io.starling.node.transaction.proto.TransactionProto.Lock;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.FieldDeadlines;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.keyspace.DatabaseMap;
import java.util.BitSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The heads that a transaction has read from one segment, and those that it still needs. */
final class HeadReads {
  private static final int REQUEST_KEYS_MAX = 2_048;

  private final HeadTable heads = new HeadTable();

  // These hold positions in the table.
  private final BitSet missing = new BitSet();
  private final BitSet wantedWithValue = new BitSet();
  private final BitSet used = new BitSet();

  /** No missing key comes before this position. */
  private int firstMissing;

  private long bytes;
  private long lockedBytes;

  boolean isIncomplete() {
    return !missing.isEmpty();
  }

  int count() {
    return heads.headCount();
  }

  /** Roughly its memory. */
  long bytes() {
    return bytes;
  }

  /** The size of its locks at the primary. */
  long lockedBytes() {
    return lockedBytes;
  }

  /** Returns false, and notes the need, if the head has not been read yet. */
  boolean need(DatabaseKey key, boolean withValue) {
    int position = heads.add(key);
    if (withValue ? heads.hasValue(position) : heads.hasHead(position)) {
      return true;
    }
    firstMissing = missing.isEmpty() ? position : Math.min(firstMissing, position);
    missing.set(position);
    if (withValue) {
      wantedWithValue.set(position);
    }
    return false;
  }

  /** Null if the key is absent, or has not been read yet. */
  @Nullable EntryHeader header(DatabaseKey key) {
    return heads.headerAt(use(key));
  }

  /** A tombstone in those cases. A value that is still missing is guessed as zeros. */
  Entry entry(DatabaseKey key) {
    return heads.entryAt(use(key));
  }

  private int use(DatabaseKey key) {
    int position = heads.add(key);
    used.set(position);
    return position;
  }

  /** Whether an evaluation has looked at the key. */
  boolean wasUsed(DatabaseKey key) {
    int position = heads.find(key);
    return position != KeyIndex.ABSENT && used.get(position);
  }

  /** Asks for the first of the missing keys, and returns their size. */
  long addTo(Lock.Builder lock) {
    long size = 0;
    for (int position = missing.nextSetBit(firstMissing);
        position >= 0
            && size < SegmentReads.REQUEST_BYTES_MAX
            && lock.getKeysCount() < REQUEST_KEYS_MAX;
        position = missing.nextSetBit(position + 1)) {
      KeyName name = Steps.encode(heads.nameAt(position));
      lock.addKeys(
          wantedWithValue.get(position) ? name.toBuilder().setWithValue(true).build() : name);
      size += name.getKey().size() + SegmentReads.ITEM_OVERHEAD_BYTES;
    }
    return size;
  }

  /** Takes the answer for the first missing key. */
  void add(Locked.Lookup lookup) {
    int position = missing.nextSetBit(firstMissing);
    firstMissing = position + 1;
    missing.clear(position);
    if (!heads.hasHead(position)) {
      Key key = heads.nameAt(position).key();
      bytes += key.length() + HeadTable.KEY_OVERHEAD_BYTES;
      lockedBytes += Steps.largeLockBytes(key);
    }
    bytes += lookup.getSerializedSize();
    Head head = lookup.getHead();
    if (!lookup.hasHead()) {
      heads.set(position, HeadTable.REMOVED);
    } else if (head.getOmittedLength() > 0) {
      heads.setWithoutValue(position, headerOf(head));
    } else {
      heads.set(position, new Entry(headerOf(head), head.getValue().toByteArray()));
    }
  }

  private static EntryHeader headerOf(Head head) {
    int length = head.getOmittedLength() + head.getValue().size();
    return new EntryHeader(Version.ZERO, head.getExpireAtMillis(), head.getValueFlags(), length, 0);
  }

  /** The segment has removed the keys whose deadline this time has reached. */
  void expireAt(long millis) {
    for (int position = 0; position < heads.keyCount(); position++) {
      EntryHeader header = heads.headerAt(position);
      if (header != null
          && (!header.isVisibleAt(millis) || hasLostAllFields(position, header, millis))) {
        heads.set(position, HeadTable.REMOVED);
      }
    }
  }

  /** Such a head always comes with its value. A staged hash may still get more fields. */
  private boolean hasLostAllFields(int position, EntryHeader header, long millis) {
    return header.hasExpiringFields()
        && heads.nameAt(position).database() != DatabaseMap.STAGING_DATABASE
        && FieldDeadlines.of(heads.entryAt(position).value()).haveAllPassed(millis);
  }

  /** Needs all keys of another. Those that it had not got come first, so that they are awaited. */
  void needAll(HeadReads earlier) {
    HeadTable known = earlier.heads;
    earlier.missing.stream()
        .forEach(position -> need(known.nameAt(position), earlier.wantedWithValue.get(position)));
    for (int position = 0; position < known.keyCount(); position++) {
      need(known.nameAt(position), known.hasValue(position) && known.headerAt(position) != null);
    }
  }

  /** The keys that an evaluation has asked for. */
  Stream<Key> usedKeys() {
    return used.stream().mapToObj(position -> heads.nameAt(position).key());
  }
}
