package io.starling.node.wire.bundle;

import com.google.protobuf.CodedOutputStream;
import io.starling.node.command.ClientContext;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.EarlyAnswer;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.Levels;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.record.EncodedEntries;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Encodes messages into one reusable array. Not thread-safe. */
public final class BundleWriter {
  /** Of the keys, values and arguments of one message, with their overhead. */
  static final int CONTENT_BYTES_MAX = 12 << 10;

  /** At least the lengths, expiry and flags of an entry. */
  private static final int ITEM_OVERHEAD_BYTES = 24;

  /** At least the type and numbers that begin a record. */
  private static final int HEAD_BYTES_MAX = 64;

  private static final int UTF8_BYTES_PER_CHAR_MAX = 3;

  private final PackedArguments arguments = new PackedArguments();
  private final byte[] bytes = new byte[BundleFormat.BYTES_MAX];
  private CodedOutputStream out = CodedOutputStream.newInstance(bytes);

  private final IntSupplier featureLevel;

  /**
   * @param featureLevel that of the node
   */
  public BundleWriter(IntSupplier featureLevel) {
    this.featureLevel = featureLevel;
  }

  /** Whether the bundle must be sent before another message is added. */
  public boolean isFull() {
    return out.getTotalBytesWritten() > bytes.length - CONTENT_BYTES_MAX - HEAD_BYTES_MAX;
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
      return message instanceof Append append
          ? addAppend(append)
          : message instanceof AppendDelta delta && addDelta(delta);
    } catch (IOException full) {
      throw new IllegalStateException("the bundle is full", full);
    }
  }

  /** Returns false, and adds nothing, if a bundle cannot carry the message. */
  public boolean add(ForwardMessage message) {
    try {
      if (message instanceof EarlyAnswer early) {
        return addEarlyAnswer(early);
      }
      return message instanceof Forward forward
          ? addForward(forward)
          : message instanceof Answer answer && addAnswer(answer);
    } catch (IOException full) {
      throw new IllegalStateException("the bundle is full", full);
    }
  }

  /**
   * Adds forwards for requests of a run until it is full, each with the id {@code firstId + index *
   * idStep}.
   *
   * @return those that it has not added
   */
  public long add(RequestRun run, long requests, long firstId, int idStep) {
    RequestRun.Origin origin = run.origin();
    ClientContext context = origin.context();
    if (!origin.levels().equals(Levels.DEFAULT)) {
      return requests;
    }
    boolean hasContext = !context.equals(ClientContext.DEFAULT);
    long left = requests;
    try {
      for (; left != 0 && !isFull(); left &= left - 1) {
        int index = Long.numberOfTrailingZeros(left);
        beginForward(
            firstId + (long) index * idStep,
            run.segment(index),
            origin.connection(),
            hasContext ? context : null);
        writeArguments(run.arguments(index, arguments));
      }
      return left;
    } catch (IOException full) {
      throw new IllegalStateException("the bundle is full", full);
    }
  }

  private void beginForward(long id, int segment, long connection, @Nullable ClientContext context)
      throws IOException {
    out.write(BundleFormat.FORWARD);
    out.writeFixed64NoTag(id);
    out.writeUInt32NoTag(segment);
    out.writeFixed64NoTag(connection);
    if (context == null) {
      out.writeBoolNoTag(false);
      return;
    }
    boolean named = context.database() != 0 || !context.user().equals(ClientContext.DEFAULT.user());
    out.writeUInt64NoTag(
        ((long) context.layoutVersion() << BundleFormat.VERSION_SHIFT)
            | (context.roams() ? BundleFormat.ROAMS : 0)
            | (context.tracker() != 0 ? BundleFormat.NAMES_TRACKER : 0)
            | (context.touches() ? 0 : BundleFormat.NO_TOUCH)
            | (named ? BundleFormat.NAMES_DATABASE : 0));
    if (context.tracker() != 0) {
      out.writeFixed64NoTag(context.tracker());
    }
    if (named) {
      out.writeUInt32NoTag(context.database());
      out.writeStringNoTag(context.user());
    }
  }

  private void writeArguments(PackedArguments arguments) throws IOException {
    int count = arguments.size();
    byte[] packed = arguments.bytes();
    out.writeUInt32NoTag(count);
    for (int i = 0; i < count; i++) {
      int length = arguments.length(i);
      out.writeUInt32NoTag(length);
      out.writeRawBytes(packed, arguments.offset(i), length);
    }
  }

  private boolean addAppend(Append append) throws IOException {
    if (!(append.write() instanceof Write.Put(Version version, List<KeyedEntry> entries))
        || append.after() != null
        || version.epoch() != append.epoch()
        || !areSmall(entries)) {
      return false;
    }
    if (entries instanceof EncodedEntries encoded
        && featureLevel.getAsInt() >= FeatureLevel.ELASTIC) {
      begin(BundleFormat.APPEND_RECORDS, append.segment(), append.epoch(), version.sequence());
      out.writeUInt32NoTag(entries.size());
      out.writeByteArrayNoTag(encoded.bytes());
      return true;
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

  private boolean addDelta(AppendDelta message) throws IOException {
    if (message.delta().size() > CONTENT_BYTES_MAX) {
      return false;
    }
    begin(BundleFormat.APPEND_DELTA, message.segment(), message.epoch(), message.sequence());
    out.writeBytesNoTag(message.delta());
    return true;
  }

  private void begin(byte type, int segment, long epoch, long sequence) throws IOException {
    out.write(type);
    out.writeUInt32NoTag(segment);
    out.writeUInt64NoTag(epoch);
    out.writeFixed64NoTag(sequence);
  }

  private static boolean areSmall(List<KeyedEntry> entries) {
    if (entries instanceof EncodedEntries encoded) {
      return encoded.bytes().length <= CONTENT_BYTES_MAX;
    }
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
    ClientContext context = request.context();
    beginForward(
        forward.id(),
        request.segment(),
        request.connection(),
        context.equals(ClientContext.DEFAULT) ? null : context);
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
    boolean fits = fits(answer.reply());
    if (fits) {
      writeAnswer(answer.id(), answer.reply());
    }
    return fits;
  }

  private boolean addEarlyAnswer(EarlyAnswer early) throws IOException {
    boolean fits = fits(early.reply());
    if (fits) {
      Version write = early.write();
      begin(BundleFormat.EARLY_ANSWER, early.segment(), write.epoch(), write.sequence());
      writeAnswer(early.id(), early.reply());
    }
    return fits;
  }

  private boolean fits(Reply reply) {
    return BundledReplies.fits(reply, CONTENT_BYTES_MAX, featureLevel.getAsInt());
  }

  private void writeAnswer(long id, Reply reply) throws IOException {
    byte type = BundledReplies.typeOf(reply);
    out.write(type);
    out.writeFixed64NoTag(id);
    BundledReplies.write(type, reply, out);
  }
}
