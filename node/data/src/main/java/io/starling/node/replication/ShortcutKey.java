package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.Shortcut;
import io.starling.node.command.Shortcut.Found;
import io.starling.node.keyspace.Change;
import io.starling.node.replication.protocol.Now;
import io.starling.node.resp.PackedDecoder;
import io.starling.node.routing.RequestRun;
import io.starling.node.transaction.participant.RecentChanges;
import io.starling.storage.entry.CompressedString;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.record.Lookup;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The key that a {@link Shortcut} works on, and the change that it asks for. One for each loop, and
 * reused.
 */
final class ShortcutKey implements Shortcut.OneKey {
  /** Larger values are paced by admission control. */
  private static final int VALUE_BYTES_MAX = PackedDecoder.REQUEST_BYTES_MAX;

  private static final byte[] NO_VALUE = {};

  private final Lookup lookup = new Lookup();
  private final PackedArguments arguments = new PackedArguments();
  private @Nullable SegmentCopy copy;
  private @Nullable PendingWrites uncommitted;
  private @Nullable RecentChanges recentChanges;

  private Now now = new Now(0, 0);
  private boolean read;
  private byte @Nullable [] newBytes;
  private int newOffset;
  private int newLength;
  private long newExpireAtMillis;
  private boolean deletes;

  /**
   * Begins a request; the caller points the lookup at its stored key.
   *
   * @param pending null if all writes are committed
   * @param changes null at a backup
   */
  Lookup begin(
      SegmentCopy own, @Nullable PendingWrites pending, @Nullable RecentChanges changes, Now time) {
    copy = own;
    uncommitted = pending;
    recentChanges = changes;

    now = time;
    read = false;
    newBytes = null;
    return lookup;
  }

  @Override
  public long nowMillis() {
    return now.wallMillis();
  }

  @Override
  public Found header() {
    return look(/* withValue= */ false);
  }

  @Override
  public Found get() {
    boolean mayBeLarge = !Objects.requireNonNull(copy).holdsOnlySmallValues();
    return mayBeLarge && look(/* withValue= */ false) == Found.OTHER
        ? Found.OTHER
        : look(/* withValue= */ true);
  }

  private Found look(boolean withValue) {

    read = true;
    if (uncommitted != null && uncommitted.isUncommitted(lookup.key())) {
      return Found.OTHER;
    }
    if (!Objects.requireNonNull(copy).find(lookup, withValue) || lookup.isTombstone()) {
      return Found.NOTHING;
    }
    long deadline = lookup.expireAtMillis;
    if (!isSmallString() || (deadline != EntryHeader.NEVER && now.wallMillis() >= deadline)) {
      return Found.OTHER;
    }
    return withValue && EntryHeader.isCompressed(lookup.flags) ? expand() : Found.STRING;
  }

  private Found expand() {
    if (CompressedString.length(lookup.value()) > VALUE_BYTES_MAX) {
      return Found.OTHER;
    }
    lookup.setValue(CompressedString.expand(lookup.value()));
    return Found.STRING;
  }

  private boolean isSmallString() {
    return (lookup.flags & ~(EntryHeader.BATCH | EntryHeader.COMPRESSED)) == 0
        && lookup.valueLength <= VALUE_BYTES_MAX;
  }

  /**
   * Whether the stored entry can be replaced with nothing else to do. Reads it, unless that was
   * done.
   */
  boolean isReplaceable() {
    return read
        || !Objects.requireNonNull(copy).find(lookup, /* withValue= */ false)
        || lookup.isTombstone()
        || isSmallString();
  }

  /** The bytes of the stored value, after {@link #isReplaceable}. */
  int replacedBytes() {
    return lookup.present ? lookup.valueLength : 0;
  }

  @Override
  public byte[] value() {
    return lookup.value();
  }

  @Override
  public long expireAtMillis() {
    return lookup.expireAtMillis;
  }

  @Override
  public long quietNanos() {
    return Objects.requireNonNull(recentChanges)
        .quietNanos(List.of(arguments.get(RequestRun.KEY)), now.monotonicNanos());
  }

  @Override
  public void set(byte[] bytes, int offset, int length, long expireAtMillis) {
    newBytes = bytes;
    newOffset = offset;
    newLength = length;
    newExpireAtMillis = expireAtMillis;
    deletes = false;
  }

  @Override
  public void delete() {
    set(NO_VALUE, 0, 0, EntryHeader.NEVER);
    deletes = true;
  }

  Lookup stored() {
    return lookup;
  }

  /** The view that the caller moves to the request. */
  PackedArguments arguments() {
    return arguments;
  }

  boolean isChanged() {
    return newBytes != null;
  }

  /** Bytes of the key and its new value; 0 without a change. */
  int changedBytes() {
    return newBytes == null ? 0 : lookup.keyLength + newLength;
  }

  /** The change, to be queued. */
  Change toChange() {
    return deletes
        ? Change.REMOVAL
        : new Change(
            Objects.requireNonNull(newBytes),
            newOffset,
            newLength,
            newExpireAtMillis,
            /* valueFlags= */ 0);
  }

  /** The change as a write of its own. */
  Write.Put toWrite(Version version, Compression compression) {
    byte[] bytes = Objects.requireNonNull(newBytes);
    byte[] compressed = compression.apply(bytes, newOffset, newLength);
    if (compressed != null) {
      Entry entry = Entry.of(version, newExpireAtMillis, EntryHeader.COMPRESSED, compressed);
      return new Write.Put(version, EncodedEntries.ofOne(lookup, entry.header(), compressed, 0));
    }
    EntryHeader header =
        new EntryHeader(
            version,
            newExpireAtMillis,
            deletes ? EntryHeader.TOMBSTONE : 0,
            newLength,
            Entry.hashValue(bytes, newOffset, newLength));
    return new Write.Put(version, EncodedEntries.ofOne(lookup, header, bytes, newOffset));
  }
}
