package io.starling.node.routing;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.spec.ReplyExtent;
import io.starling.node.command.spec.Trait;
import io.starling.node.resp.PackedDecoder;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.record.EntryView;
import io.starling.storage.record.Lookup;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive requests of one connection, with one command and one key each, in the bytes in which
 * they arrived (docs/design/request-path.md#runs). A set of its requests is a mask with a bit for
 * each.
 *
 * <p>Thread rule: the requests are immutable. The loop that serves one sets its reply, and then
 * hands its bit to the {@link RunReceiver}.
 */
public final class RequestRun {
  public static final int SIZE_MAX = Long.SIZE;

  /** The index of the key among the arguments. */
  public static final int KEY = 1;

  private final Command command;
  private final boolean mayWrite;
  private final Origin origin;
  private final byte[] bytes;

  /** For each request its segment, then the offset and length of each argument. */
  private final char[] table;

  private final int argumentCount;
  private final int stride;
  private final long[] keyHashes;
  private final @Nullable Reply[] replies;

  /** What the requests share besides their command; see {@link SegmentRequest}. */
  public record Origin(Levels levels, long connection, ClientContext context) {}

  private RequestRun(
      Command command, Origin origin, byte[] bytes, char[] table, int argumentCount) {
    this.command = command;
    this.mayWrite = !command.is(CommandFlag.READONLY);
    this.origin = origin;
    this.bytes = bytes;
    this.table = table;
    this.argumentCount = argumentCount;
    this.stride = strideOf(argumentCount);
    this.keyHashes = new long[table.length / stride];
    this.replies = new Reply[keyHashes.length];
    for (int i = 0, key = 1 + 2 * KEY; i < keyHashes.length; i++, key += stride) {
      keyHashes[i] = EntryView.hashKey(bytes, table[key], table[key + 1]);
    }
  }

  private static int strideOf(int argumentCount) {
    return 1 + 2 * argumentCount;
  }

  /**
   * Packs calls that are already decoded. They must have equally many arguments, and 64 KiB at most
   * in all.
   *
   * @param segments of each call
   */
  public static RequestRun pack(
      Command command, Origin origin, List<List<byte[]>> calls, IntUnaryOperator segments) {
    int argumentCount = calls.getFirst().size();
    char[] table = new char[calls.size() * strideOf(argumentCount)];
    int length = 0;
    for (int i = 0, at = 0; i < calls.size(); i++) {
      table[at++] = (char) segments.applyAsInt(i);
      for (byte[] argument : calls.get(i)) {
        table[at++] = (char) length;
        table[at++] = (char) argument.length;
        length += argument.length;
      }
    }
    Objects.checkIndex(length, Character.MAX_VALUE + 1);
    ByteBuffer bytes = ByteBuffer.allocate(length);
    calls.forEach(call -> call.forEach(bytes::put));
    return new RequestRun(command, origin, bytes.array(), table, argumentCount);
  }

  /**
   * Whether calls of a command with so many arguments may form a run. Their replies are seldom
   * large.
   */
  public static boolean carries(Command command, int argumentCount) {
    Keys keys = command.keys();
    return command.scope() instanceof ExecutionScope.BySegment
        && (command.shortcut() != null
            || (command.id() >= 0 && command.replyExtent() == ReplyExtent.SMALL))
        && keys.first() == KEY
        && keys.lastIndex(argumentCount) < KEY + keys.step()
        && !keys.areMovable()
        && argumentCount <= PackedDecoder.ARGUMENTS_MAX
        && command.accepts(argumentCount)
        && !command.is(CommandFlag.BLOCKING)
        && !command.has(Trait.UNMETERED)
        && !command.has(Trait.PADS_STRING);
  }

  public Command command() {
    return command;
  }

  public Origin origin() {
    return origin;
  }

  /** See {@link SegmentRequest#mayWrite}. */
  public boolean mayWrite() {
    return mayWrite;
  }

  public int size() {
    return replies.length;
  }

  /** The mask of all requests. */
  public long all() {
    return -1L >>> (SIZE_MAX - replies.length);
  }

  public int argumentCount() {
    return argumentCount;
  }

  /** The bytes of all requests, with their framing. */
  public int length() {
    return bytes.length;
  }

  public int segment(int index) {
    return table[index * stride];
  }

  /** The requests whose segments belong to a loop. */
  public long ofLoop(int loop, int loopCount) {
    long mask = 0;
    for (int i = 0; i < replies.length; i++) {
      mask |= table[i * stride] % loopCount == loop ? 1L << i : 0;
    }
    return mask;
  }

  /** Points a lookup at the stored key of a request. */
  public Lookup storedKey(int index, long space, Lookup lookup) {
    int offset = table[index * stride + 1 + 2 * KEY];
    int length = table[index * stride + 2 + 2 * KEY];
    lookup.of(bytes, offset, length, keyHashes[index]);
    return StoredKeys.isOwnHead(space, bytes, offset, length)
        ? lookup
        : lookup.of(StoredKeys.head(space, lookup.key()));
  }

  public PackedArguments arguments(int index) {
    return arguments(index, new PackedArguments());
  }

  /** Moves a view to the arguments of a request. */
  public PackedArguments arguments(int index, PackedArguments view) {
    return view.moveTo(bytes, table, index * stride + 1, argumentCount);
  }

  /** One request on its own. */
  public SegmentRequest request(int index) {
    return new SegmentRequest(
        segment(index),
        arguments(index).unpack(),
        origin.levels,
        origin.connection,
        command,
        origin.context);
  }

  public void setReply(int index, Reply reply) {
    replies[index] = reply;
  }

  public Reply reply(int index) {
    return Objects.requireNonNull(replies[index]);
  }

  /** Those of these answered requests whose reply is an error. */
  public long failed(long requests) {
    long failed = 0;
    for (long left = requests; left != 0; left &= left - 1) {
      if (replies[Long.numberOfTrailingZeros(left)] instanceof Reply.Failure) {
        failed |= Long.lowestOneBit(left);
      }
    }
    return failed;
  }

  /** A view of all replies; only those of answered requests may be read. */
  public List<@Nullable Reply> replies() {
    return Arrays.asList(replies);
  }

  /** Lets go of the replies to some requests, which nobody reads any more. */
  public void releaseReplies(long requests) {
    for (long left = requests; left != 0; left &= left - 1) {
      replies[Long.numberOfTrailingZeros(left)] = null;
    }
  }

  /** Collects requests that lie one after the other in an array of at most 64 KiB. Reusable. */
  public static final class Builder {
    private final char[] table = new char[SIZE_MAX * strideOf(PackedDecoder.ARGUMENTS_MAX)];
    private int end;
    private int size;

    public void clear() {
      end = 0;
      size = 0;
    }

    public int size() {
      return size;
    }

    /**
     * The array into which, from {@link #nextBounds} on, the next request's offsets and lengths go.
     */
    public char[] bounds() {
      return table;
    }

    public int nextBounds() {
      return end + 1;
    }

    /** Whether the next request names its command with the same bytes as the first. */
    public boolean nextHasSameName(byte[] bytes) {
      return Arrays.equals(
          bytes,
          table[1],
          table[1] + table[2],
          bytes,
          table[end + 1],
          table[end + 1] + table[end + 2]);
    }

    /** The owner of the next request's key. */
    public int nextSegment(byte[] bytes, SegmentLayout layout) {
      int offset = table[end + 1 + 2 * KEY];
      return layout.segmentOfKey(bytes, offset, offset + table[end + 2 + 2 * KEY]);
    }

    /** Adds the next request, which has as many arguments as all others. */
    public void add(int segment, int argumentCount) {
      table[end] = (char) segment;
      end += 1 + 2 * argumentCount;
      size++;
    }

    /** Copies the requests, of which there is at least one. */
    public RequestRun build(Command command, Origin origin, byte[] bytes) {
      int stride = end / size;
      int from = table[1];
      char[] own = Arrays.copyOf(table, end);
      for (int row = 0; row < end; row += stride) {
        for (int offset = row + 1; offset < row + stride; offset += 2) {
          own[offset] = (char) (own[offset] - from);
        }
      }
      return new RequestRun(
          command,
          origin,
          Arrays.copyOfRange(bytes, from, table[end - 2] + table[end - 1]),
          own,
          stride / 2);
    }
  }
}
