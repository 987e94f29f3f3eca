package io.starling.node.wire.bundle;

import com.google.protobuf.CodedInputStream;
import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.wire.WriteCodec;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Decodes what a {@link BundleWriter} wrote. The messages share no memory with the input. */
public final class BundleReader {
  /** Takes the messages of a bundle in order. */
  public interface Receiver {
    void receive(ReplicaMessage message);

    void receive(ForwardMessage message);
  }

  private final CodedInputStream in;
  private final int length;

  private BundleReader(byte[] bytes, int length) {
    this.in = CodedInputStream.newInstance(bytes, 0, length);
    this.length = length;
  }

  /**
   * Reads the bundle in the first {@code length} bytes.
   *
   * @throws IllegalArgumentException at a malformed record; those before it have been delivered
   */
  public static void read(byte[] bytes, int length, Receiver receiver) {
    BundleReader reader = new BundleReader(bytes, length);
    try {
      while (!reader.in.isAtEnd()) {
        reader.next(receiver);
      }
    } catch (IOException malformed) {
      throw new IllegalArgumentException("malformed bundle", malformed);
    }
  }

  private void next(Receiver receiver) throws IOException {
    byte type = in.readRawByte();
    if (type == BundleFormat.APPEND || type == BundleFormat.APPENDED) {
      int segment = WriteCodec.segment(in.readUInt32());
      long epoch = in.readUInt64();
      long sequence = in.readFixed64();
      receiver.receive(
          type == BundleFormat.APPEND
              ? new Append(segment, epoch, put(WriteCodec.version(epoch, sequence)))
              : new Appended(segment, epoch, sequence, in.readBool()));
    } else {
      long id = in.readFixed64();
      receiver.receive(
          type == BundleFormat.FORWARD ? new Forward(id, request()) : new Answer(id, reply(type)));
    }
  }

  private Write.Put put(Version version) throws IOException {
    int count = count();
    List<KeyedEntry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      byte[] key = in.readByteArray();
      byte[] value = in.readByteArray();
      entries.add(WriteCodec.entry(version, key, value, in.readSInt64(), in.readUInt32()));
    }
    return new Write.Put(version, entries);
  }

  private SegmentRequest request() throws IOException {
    int segment = WriteCodec.segment(in.readUInt32());
    long connection = in.readFixed64();
    ClientContext context =
        in.readBool()
            ? new ClientContext(in.readUInt32(), in.readStringRequireUtf8())
            : ClientContext.DEFAULT;
    byte[][] words = new byte[count()][];
    for (int i = 0; i < words.length; i++) {
      words[i] = in.readByteArray();
    }
    // The same class of list as a client's request has, so that calls on it stay monomorphic.
    List<byte[]> arguments = Arrays.asList(words);
    return new SegmentRequest(
        segment,
        arguments,
        Levels.DEFAULT,
        connection,
        CommandTable.forSegment(arguments),
        context);
  }

  private Reply reply(byte type) throws IOException {
    return switch (type) {
      case BundleFormat.ANSWER_OK -> Reply.OK;
      case BundleFormat.ANSWER_NIL -> Reply.NIL;
      case BundleFormat.ANSWER_NUMBER -> new Reply.Number(in.readSInt64());
      case BundleFormat.ANSWER_BULK -> new Reply.Bulk(in.readByteArray());
      default -> throw new IllegalArgumentException("unknown record type in a bundle: " + type);
    };
  }

  /** Each item takes at least one byte. */
  private int count() throws IOException {
    int count = in.readUInt32();
    if (count < 1 || count > length - in.getTotalBytesRead()) {
      throw new IllegalArgumentException("invalid item count in a bundle: " + count);
    }
    return count;
  }
}
