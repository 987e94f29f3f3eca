package io.starling.node.wire.bundle;

import com.google.protobuf.CodedInputStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.node.command.ClientContext;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.wire.WriteCodec;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.record.EntryRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes what a {@link BundleWriter} wrote. The messages share no memory with the input. Reusable,
 * and not thread-safe.
 */
public final class BundleReader {
  /** Takes the messages of a bundle in order. */
  public interface Receiver {
    void receive(ReplicaMessage message);

    void receive(ForwardMessage message);

    /** Takes consecutive forwards of one connection and command. */
    default void receive(ForwardedRun forwarded) {
      for (int i = 0; i < forwarded.run().size(); i++) {
        receive(forwarded.forward(i));
      }
    }
  }

  private final byte[] bytes = new byte[BundleFormat.BYTES_MAX];
  private final ForwardCollector forwards = new ForwardCollector(bytes);
  private final EntryRecord record = new EntryRecord();
  private CodedInputStream in = CodedInputStream.newInstance(bytes, 0, 0);
  private int length;

  /** The latest context of database 0 and the default user. */
  private ClientContext unnamed = ClientContext.DEFAULT;

  /** Reads the bundle in the first {@code length} bytes, like {@link #read(ByteBuf, Receiver)}. */
  public static void read(byte[] bytes, int length, Receiver receiver) {
    new BundleReader().read(Unpooled.wrappedBuffer(bytes, 0, length), receiver);
  }

  /**
   * @throws IllegalArgumentException at a malformed record; those before it have been delivered
   */
  public void read(ByteBuf bundle, Receiver receiver) {
    length = bundle.readableBytes();
    if (length > bytes.length) {
      throw new IllegalArgumentException("bundle of " + length + " bytes exceeds the limit");
    }
    bundle.readBytes(bytes, 0, length);
    in = CodedInputStream.newInstance(bytes, 0, length);
    try {
      while (!in.isAtEnd()) {
        next(receiver);
      }
    } catch (IOException malformed) {
      throw new IllegalArgumentException("malformed bundle", malformed);
    } finally {
      forwards.deliver(receiver);
    }
  }

  private void next(Receiver receiver) throws IOException {
    byte type = in.readRawByte();
    if (type == BundleFormat.FORWARD) {
      forward(receiver);
      return;
    }
    forwards.deliver(receiver);
    switch (type) {
      case BundleFormat.APPEND, BundleFormat.APPEND_RECORDS, BundleFormat.APPENDED -> {
        int segment = WriteCodec.segment(in.readUInt32());
        long epoch = in.readUInt64();
        long sequence = in.readFixed64();
        receiver.receive(
            type == BundleFormat.APPENDED
                ? new Appended(segment, epoch, sequence, in.readBool())
                : new Append(segment, epoch, put(type, WriteCodec.version(epoch, sequence))));
      }
      case BundleFormat.APPEND_DELTA -> {
        int segment = WriteCodec.segment(in.readUInt32());
        receiver.receive(
            WriteCodec.delta(segment, in.readUInt64(), in.readFixed64(), in.readBytes()));
      }
      case BundleFormat.EARLY_ANSWER -> receiver.receive(earlyAnswer());
      default -> {
        long id = in.readFixed64();
        receiver.receive(new Answer(id, BundledReplies.read(type, in, length)));
      }
    }
  }

  private EarlyAnswer earlyAnswer() throws IOException {
    int segment = WriteCodec.segment(in.readUInt32());
    Version write = WriteCodec.version(in.readUInt64(), in.readFixed64());
    byte type = in.readRawByte();
    long id = in.readFixed64();
    return new EarlyAnswer(id, BundledReplies.read(type, in, length), segment, write);
  }

  private Write.Put put(byte type, Version version) throws IOException {
    int count = count();
    if (type == BundleFormat.APPEND_RECORDS) {
      return new Write.Put(
          version, EncodedEntries.parse(in.readByteArray(), count, version, record));
    }
    List<KeyedEntry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      byte[] key = in.readByteArray();
      byte[] value = in.readByteArray();
      entries.add(WriteCodec.entry(version, key, value, in.readSInt64(), in.readUInt32()));
    }
    return new Write.Put(version, entries);
  }

  private ClientContext context(long number) throws IOException {
    int version = (int) (number >>> BundleFormat.VERSION_SHIFT);
    boolean roams = (number & BundleFormat.ROAMS) != 0;
    boolean touches = (number & BundleFormat.NO_TOUCH) == 0;
    long tracker = (number & BundleFormat.NAMES_TRACKER) != 0 ? in.readFixed64() : 0;
    if ((number & BundleFormat.NAMES_DATABASE) != 0) {
      return new ClientContext(
          in.readUInt32(), in.readStringRequireUtf8(), version, roams, tracker, touches);
    }
    if (unnamed.layoutVersion() != version
        || unnamed.roams() != roams
        || unnamed.tracker() != tracker
        || unnamed.touches() != touches) {
      unnamed = new ClientContext(0, unnamed.user(), version, roams, tracker, touches);
    }
    return unnamed;
  }

  private void forward(Receiver receiver) throws IOException {
    long id = in.readFixed64();
    int segment = WriteCodec.segment(in.readUInt32());
    long connection = in.readFixed64();
    long contextNumber = in.readUInt64();
    ClientContext context = contextNumber == 0 ? ClientContext.DEFAULT : context(contextNumber);
    int count = count();
    char[] bounds = forwards.boundsFor(count);
    for (int i = 0; i < count; i++) {
      int argumentLength = in.readRawVarint32();
      bounds[2 * i] = (char) in.getTotalBytesRead();
      bounds[2 * i + 1] = (char) argumentLength;
      in.skipRawBytes(argumentLength);
    }
    forwards.add(id, segment, connection, context, count, receiver);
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
