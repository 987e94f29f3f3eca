package io.starling.node.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.util.ArrayList;
import java.util.List;

/** Versioned writes as Protobuf. Arrays are wrapped, not copied: nobody writes to them any more. */
public final class WriteCodec {

  private WriteCodec() {}

  static VersionProto toProto(Version version) {
    return VersionProto.newBuilder()
        .setEpoch(version.epoch())
        .setSequence(version.sequence())
        .build();
  }

  static ByteString toProto(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.bytes());
  }

  static Key key(ByteString bytes) {
    if (bytes.size() > Key.STORED_LENGTH_MAX) {
      throw new IllegalArgumentException("key too long: " + bytes.size() + " bytes");
    }
    return Key.of(bytes.toByteArray());
  }

  /** A segment's index: unsigned on the wire, never so large that it were negative here. */
  public static int segment(int index) {
    if (index < 0) {
      throw new IllegalArgumentException("negative segment index: " + index);
    }
    return index;
  }

  static Version fromProto(VersionProto proto) {
    return version(proto.getEpoch(), proto.getSequence());
  }

  /** The version that these fields of a {@link VersionProto} make. */
  public static Version version(long epoch, long sequence) {
    if (epoch < 0 || sequence < 0) {
      throw new IllegalArgumentException("invalid version " + epoch + '.' + sequence);
    }
    return new Version(epoch, sequence);
  }

  /** The message that these fields make. */
  public static AppendDelta delta(int segment, long epoch, long sequence, ByteString delta) {
    Version version = version(epoch, sequence);
    return new AppendDelta(segment, version.epoch(), version.sequence(), delta);
  }

  static WriteProto toProto(Write write) {
    WriteProto.Builder proto = WriteProto.newBuilder().setVersion(toProto(write.version()));
    switch (write) {
      case Write.Put put -> put.entries().forEach(entry -> proto.addEntries(toProto(entry)));
      case Write.Floor floor -> proto.setFloor(true);
      case Write.Purge purge -> proto.setPurgeThrough(toProto(purge.through()));
    }
    return proto.build();
  }

  static Write fromProto(WriteProto proto) {
    Version version = fromProto(proto.getVersion());
    if (proto.getFloor()) {
      return new Write.Floor(version);
    }
    if (proto.hasPurgeThrough()) {
      return new Write.Purge(version, fromProto(proto.getPurgeThrough()));
    }
    List<KeyedEntry> entries = new ArrayList<>(proto.getEntriesCount());
    for (EntryProto entry : proto.getEntriesList()) {
      entries.add(fromProto(version, entry));
    }
    return new Write.Put(version, entries);
  }

  private static EntryProto toProto(KeyedEntry keyed) {
    EntryHeader header = keyed.entry().header();
    return EntryProto.newBuilder()
        .setKey(toProto(keyed.key()))
        .setValue(UnsafeByteOperations.unsafeWrap(keyed.entry().value()))
        .setExpireAtMillis(header.expireAtMillis())
        .setFlags(header.flags())
        .build();
  }

  private static KeyedEntry fromProto(Version version, EntryProto proto) {
    return entry(
        version,
        proto.getKey().toByteArray(),
        proto.getValue().toByteArray(),
        proto.getExpireAtMillis(),
        proto.getFlags());
  }

  /** The entry that these fields of an {@link EntryProto} make. */
  public static KeyedEntry entry(
      Version version, byte[] key, byte[] value, long expireAtMillis, int flags) {
    if (key.length > Key.STORED_LENGTH_MAX || value.length > Entry.VALUE_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "entry too large: key " + key.length + " bytes, value " + value.length + " bytes");
    }
    boolean tombstone = (flags & EntryHeader.TOMBSTONE) != 0;
    if (!EntryHeader.arePlausible(flags, value.length) || (tombstone && value.length > 0)) {
      throw new IllegalArgumentException(
          "invalid entry flags " + flags + " for a value of " + value.length + " bytes");
    }
    Entry entry =
        tombstone
            ? Entry.tombstone(version, flags)
            : Entry.of(version, expireAtMillis, flags, value);
    return new KeyedEntry(Key.of(key), entry);
  }
}
