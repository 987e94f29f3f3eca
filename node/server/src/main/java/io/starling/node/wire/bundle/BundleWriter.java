package io.starling.node.wire.bundle;

import com.google.protobuf.CodedOutputStream;
import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Encodes messages into one reusable array. Not thread-safe. */
public final class BundleWriter {
  /** Of the keys, values and arguments of one message, with their overhead. */
  static final int CONTENT_BYTES_MAX = 12 << 10;

  /** At least the lengths, expiry and flags of an entry. */
  private static final int ITEM_OVERHEAD_BYTES = 24;

  /** At least the type and numbers that begin a record. */
  private static final int HEAD_BYTES_MAX = 64;

  private static final int UTF8_BYTES_PER_CHAR_MAX = 3;

  private final byte[] bytes = new byte[BundleFormat.BYTES_MAX];
  private CodedOutputStream out = CodedOutputStream.newInstance(bytes);

  /** Whether the bundle must be sent before another message is added. */
  public boolean isFull() {
    return length() > bytes.length - CONTENT_BYTES_MAX - HEAD_BYTES_MAX;
  }

  /** The array itself, whose first {@link #length} bytes are the bundle. */
  public byte[] bytes() {
    return bytes;
  }

  public int length() {
    return out.getTotalBytesWritten();
  }

  public void clear() {
    out = CodedOutputStream.newInstance(bytes);
  }

  /** Returns false, and adds nothing, if a bundle cannot carry the message. */
  public boolean add(ReplicaMessage message) {
    try {
      if (message instanceof Appended appended) {
        begin(BundleFormat.APPENDED, appended.segment(), appended.epoch(), appended.sequence());
        out.writeBoolNoTag(appended.counts());
        return true;
      }
      return message instanceof Append append && addAppend(append);
    } catch (IOException full) {
      throw new IllegalStateException("the bundle is full", full);
    }
  }

  /** Returns false, and adds nothing, if a bundle cannot carry the message. */
  public boolean add(ForwardMessage message) {
    try {
      return message instanceof Forward forward
          ? addForward(forward)
          : message instanceof Answer answer && addAnswer(answer);
    } catch (IOException full) {
      throw new IllegalStateException("the bundle is full", full);
    }
  }

  private boolean addAppend(Append append) throws IOException {
    if (!(append.write() instanceof Write.Put(Version version, List<KeyedEntry> entries))
        || append.after() != null
        || version.epoch() != append.epoch()
        || !areSmall(entries)) {
      return false;
    }
    begin(BundleFormat.APPEND, append.segment(), append.epoch(), version.sequence());
    out.writeUInt32NoTag(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      KeyedEntry each = entries.get(i);
      EntryHeader header = each.entry().header();
      out.writeByteArrayNoTag(each.key().bytes());
      out.writeByteArrayNoTag(each.entry().value());
      out.writeSInt64NoTag(header.expireAtMillis());
      out.writeUInt32NoTag(header.flags());
    }
    return true;
  }

  private void begin(byte type, int segment, long epoch, long sequence) throws IOException {
    out.write(type);
    out.writeUInt32NoTag(segment);
    out.writeUInt64NoTag(epoch);
    out.writeFixed64NoTag(sequence);
  }

  private static boolean areSmall(List<KeyedEntry> entries) {
    int size = 0;
    for (int i = 0; i < entries.size() && size <= CONTENT_BYTES_MAX; i++) {
      KeyedEntry each = entries.get(i);
      size += each.key().length() + each.entry().value().length + ITEM_OVERHEAD_BYTES;
    }
    return size <= CONTENT_BYTES_MAX;
  }

  private boolean addForward(Forward forward) throws IOException {
    SegmentRequest request = forward.request();
    if (forward.resumes()
        || !Objects.equals(request.levels(), Levels.DEFAULT)
        || !isSmall(request)) {
      return false;
    }
    beginWithId(BundleFormat.FORWARD, forward.id());
    out.writeUInt32NoTag(request.segment());
    out.writeFixed64NoTag(request.connection());
    ClientContext context = request.context();
    boolean hasContext =
        context.database() != 0 || !context.user().equals(ClientContext.DEFAULT.user());
    out.writeBoolNoTag(hasContext);
    if (hasContext) {
      out.writeUInt32NoTag(context.database());
      out.writeStringNoTag(context.user());
    }
    List<byte[]> arguments = request.arguments();
    out.writeUInt32NoTag(arguments.size());
    for (int i = 0; i < arguments.size(); i++) {
      out.writeByteArrayNoTag(arguments.get(i));
    }
    return true;
  }

  private static boolean isSmall(SegmentRequest request) {
    List<byte[]> arguments = request.arguments();
    long size = (long) UTF8_BYTES_PER_CHAR_MAX * request.context().user().length();
    for (int i = 0; i < arguments.size() && size <= CONTENT_BYTES_MAX; i++) {
      size += arguments.get(i).length + ITEM_OVERHEAD_BYTES;
    }
    return size <= CONTENT_BYTES_MAX;
  }

  private boolean addAnswer(Answer answer) throws IOException {
    Reply reply = answer.reply();
    if (reply instanceof Reply.Bulk(byte[] value) && value.length <= CONTENT_BYTES_MAX) {
      beginWithId(BundleFormat.ANSWER_BULK, answer.id());
      out.writeByteArrayNoTag(value);
    } else if (reply instanceof Reply.Number(long value)) {
      beginWithId(BundleFormat.ANSWER_NUMBER, answer.id());
      out.writeSInt64NoTag(value);
    } else if (reply instanceof Reply.Nil) {
      beginWithId(BundleFormat.ANSWER_NIL, answer.id());
    } else if (Objects.equals(reply, Reply.OK)) {
      beginWithId(BundleFormat.ANSWER_OK, answer.id());
    } else {
      return false;
    }
    return true;
  }

  private void beginWithId(byte type, long id) throws IOException {
    out.write(type);
    out.writeFixed64NoTag(id);
  }
}
