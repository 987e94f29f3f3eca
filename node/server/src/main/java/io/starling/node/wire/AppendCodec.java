package io.starling.node.wire;

import static com.google.protobuf.CodedOutputStream.computeBoolSize;
import static com.google.protobuf.CodedOutputStream.computeByteArraySize;
import static com.google.protobuf.CodedOutputStream.computeSInt64Size;
import static com.google.protobuf.CodedOutputStream.computeUInt32Size;
import static com.google.protobuf.CodedOutputStream.computeUInt64Size;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A short cut for the two messages that each write takes, twice: the append of a few small entries,
 * and its acknowledgement. The bytes are those of a {@link ReplicaMessageProto}, but no builders
 * and messages are made on the way, which cost as much as to apply the write.
 *
 * <p>Every field is written, also one that has its default, in the order of the schema. Only that
 * form is read here; any other is left to {@link ReplicaCodec}.
 */
public final class AppendCodec {
  /** Of all keys and values together. */
  private static final int ENTRY_BYTES_MAX = 4 << 10;

  private static final int MESSAGE_BYTES_MAX = ENTRY_BYTES_MAX + 128;

  /** The encoding of each further entry takes no more. */
  private static final int ENTRY_OVERHEAD_BYTES = 24;

  private static final int TYPE_BITS = 3;

  private static final int SEGMENT = ReplicaMessageProto.SEGMENT_FIELD_NUMBER;
  private static final int EPOCH = ReplicaMessageProto.EPOCH_FIELD_NUMBER;
  private static final int APPEND = ReplicaMessageProto.APPEND_FIELD_NUMBER;
  private static final int APPENDED = ReplicaMessageProto.APPENDED_FIELD_NUMBER;
  private static final int VERSION = WriteProto.VERSION_FIELD_NUMBER;
  private static final int ENTRY = WriteProto.ENTRIES_FIELD_NUMBER;
  private static final int VERSION_EPOCH = VersionProto.EPOCH_FIELD_NUMBER;
  private static final int VERSION_SEQUENCE = VersionProto.SEQUENCE_FIELD_NUMBER;
  private static final int KEY = EntryProto.KEY_FIELD_NUMBER;
  private static final int VALUE = EntryProto.VALUE_FIELD_NUMBER;
  private static final int EXPIRY = EntryProto.EXPIRE_AT_MILLIS_FIELD_NUMBER;
  private static final int FLAGS = EntryProto.FLAGS_FIELD_NUMBER;
  private static final int SEQUENCE = AppendedProto.SEQUENCE_FIELD_NUMBER;
  private static final int COUNTS = AppendedProto.COUNTS_FIELD_NUMBER;

  private AppendCodec() {}

  /** The bytes of a message; null if it is not one of the two. */
  public static byte @Nullable [] encode(ReplicaMessage message) {
    try {
      if (message instanceof Appended appended) {
        return encode(appended);
      }
      return message instanceof Append append
              && append.write() instanceof Write.Put(Version version, List<KeyedEntry> entries)
              && append.after() == null
              && areSmall(entries)
          ? encode(append, version, entries)
          : null;
    } catch (IOException impossible) {
      throw new UncheckedIOException("encoded message exceeds its computed size", impossible);
    }
  }

  private static boolean areSmall(List<KeyedEntry> entries) {
    int bytes = -ENTRY_OVERHEAD_BYTES;
    for (int i = 0; i < entries.size() && bytes <= ENTRY_BYTES_MAX; i++) {
      bytes +=
          entries.get(i).key().length()
              + entries.get(i).entry().value().length
              + ENTRY_OVERHEAD_BYTES;
    }
    return bytes <= ENTRY_BYTES_MAX;
  }

  private static int entryBytes(KeyedEntry keyed) {
    EntryHeader header = keyed.entry().header();
    return computeByteArraySize(KEY, keyed.key().bytes())
        + computeByteArraySize(VALUE, keyed.entry().value())
        + computeSInt64Size(EXPIRY, header.expireAtMillis())
        + computeUInt32Size(FLAGS, header.flags());
  }

  private static byte[] encode(Appended appended) throws IOException {
    int bodyBytes =
        computeUInt64Size(SEQUENCE, appended.sequence())
            + computeBoolSize(COUNTS, appended.counts());
    byte[] bytes = new byte[messageBytes(appended, APPENDED, bodyBytes)];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    writeHead(out, appended, APPENDED, bodyBytes);
    out.writeUInt64(SEQUENCE, appended.sequence());
    out.writeBool(COUNTS, appended.counts());
    return bytes;
  }

  private static byte[] encode(Append append, Version version, List<KeyedEntry> entries)
      throws IOException {
    int versionBytes =
        computeUInt64Size(VERSION_EPOCH, version.epoch())
            + computeUInt64Size(VERSION_SEQUENCE, version.sequence());
    int bodyBytes = nestedBytes(VERSION, versionBytes);
    for (KeyedEntry each : entries) {
      bodyBytes += nestedBytes(ENTRY, entryBytes(each));
    }
    byte[] bytes = new byte[messageBytes(append, APPEND, bodyBytes)];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    writeHead(out, append, APPEND, bodyBytes);
    beginNested(out, VERSION, versionBytes);
    out.writeUInt64(VERSION_EPOCH, version.epoch());
    out.writeUInt64(VERSION_SEQUENCE, version.sequence());
    for (KeyedEntry each : entries) {
      beginNested(out, ENTRY, entryBytes(each));
      out.writeByteArray(KEY, each.key().bytes());
      out.writeByteArray(VALUE, each.entry().value());
      out.writeSInt64(EXPIRY, each.entry().header().expireAtMillis());
      out.writeUInt32(FLAGS, each.entry().header().flags());
    }
    return bytes;
  }

  private static int messageBytes(ReplicaMessage message, int body, int bodyBytes) {
    return computeUInt32Size(SEGMENT, message.segment())
        + computeUInt64Size(EPOCH, message.epoch())
        + nestedBytes(body, bodyBytes);
  }

  private static int nestedBytes(int field, int length) {
    return computeUInt32Size(field, length) + length;
  }

  private static void writeHead(
      CodedOutputStream out, ReplicaMessage message, int body, int bodyBytes) throws IOException {
    out.writeUInt32(SEGMENT, message.segment());
    out.writeUInt64(EPOCH, message.epoch());
    beginNested(out, body, bodyBytes);
  }

  private static void beginNested(CodedOutputStream out, int field, int length) throws IOException {
    out.writeTag(field, WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(length);
  }

  /**
   * The message in bytes as {@link #encode} makes them; null if they are any others.
   *
   * @throws IllegalArgumentException if they have that form, and a field is out of its range
   */
  static @Nullable ReplicaMessage decode(ByteBuffer buffer) {
    if (buffer.remaining() > MESSAGE_BYTES_MAX) {
      return null;
    }
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(buffer.position(), bytes);
    try {
      return new Reader(CodedInputStream.newInstance(bytes), bytes.length).message();
    } catch (IOException otherForm) {
      return null;
    }
  }

  /** Reads on as if all were as expected, and says in the end whether it was. */
  private static final class Reader {
    private final CodedInputStream in;
    private final int end;
    private boolean expected = true;

    Reader(CodedInputStream in, int end) {
      this.in = in;
      this.end = end;
    }

    @Nullable ReplicaMessage message() throws IOException {
      int segment = (int) number(SEGMENT);
      long epoch = number(EPOCH);
      int body = expected ? in.readTag() : 0;
      if (body == tag(APPEND, WIRETYPE_LENGTH_DELIMITED) && nestedEnd() == end) {
        return append(segment, epoch);
      }
      if (body == tag(APPENDED, WIRETYPE_LENGTH_DELIMITED) && nestedEnd() == end) {
        long sequence = number(SEQUENCE);
        boolean counts = number(COUNTS) != 0;
        return isAt(end)
            ? new Appended(WriteCodec.segment(segment), epoch, sequence, counts)
            : null;
      }
      return null;
    }

    private @Nullable Append append(int segment, long epoch) throws IOException {
      long versionEnd = takes(VERSION, WIRETYPE_LENGTH_DELIMITED) ? nestedEnd() : 0;
      long versionEpoch = number(VERSION_EPOCH);
      long sequence = number(VERSION_SEQUENCE);
      if (!isAt(versionEnd) || versionEpoch < 0 || sequence < 0) {
        return null;
      }
      Version version = new Version(versionEpoch, sequence);
      List<KeyedEntry> entries = new ArrayList<>(2);
      do {
        long entryEnd = takes(ENTRY, WIRETYPE_LENGTH_DELIMITED) ? nestedEnd() : 0;
        byte[] key = bytes(KEY);
        byte[] value = bytes(VALUE);
        long expireAtMillis = CodedInputStream.decodeZigZag64(number(EXPIRY));
        int flags = (int) number(FLAGS);
        if (!isAt(entryEnd)) {
          return null;
        }
        try {
          entries.add(WriteCodec.entry(version, key, value, expireAtMillis, flags));
        } catch (IllegalArgumentException leftToTheFullParser) {
          return null;
        }
      } while (!isAt(end));
      return new Append(WriteCodec.segment(segment), epoch, new Write.Put(version, entries));
    }

    private long number(int field) throws IOException {
      return takes(field, WIRETYPE_VARINT) ? in.readUInt64() : 0;
    }

    private byte[] bytes(int field) throws IOException {
      return takes(field, WIRETYPE_LENGTH_DELIMITED) ? in.readByteArray() : new byte[0];
    }

    private boolean takes(int field, int type) throws IOException {
      expected = expected && in.readTag() == tag(field, type);
      return expected;
    }

    private long nestedEnd() throws IOException {
      long length = in.readRawVarint32();
      return in.getTotalBytesRead() + length;
    }

    private boolean isAt(long position) {
      return expected && in.getTotalBytesRead() == position;
    }

    private static int tag(int field, int type) {
      return field << TYPE_BITS | type;
    }
  }
}
