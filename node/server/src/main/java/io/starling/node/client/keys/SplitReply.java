package io.starling.node.client.keys;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.Outgrown;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.table.CommandTable;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One command cut into a part for each segment, and one reply made of the replies to the parts. The
 * number of parts is bounded by that of the segments, and of the keys.
 */
final class SplitReply {
  private static final long MERGED_BYTES_MAX = 64L << 20;
  private static final Reply TOO_LARGE =
      Reply.failure(
          ErrorCode.ERR, "the values exceed " + MERGED_BYTES_MAX + " bytes; ask for fewer keys");

  /** So that a run of such keys stays small. */
  private static final int SHORT_KEY_BYTES_MAX = 512;

  private final Command command;
  private final Split split;
  private final ReplyReceiver whole;
  private final long bytesMax;
  private final Reply tooLarge;
  private final PartFailures failures = new PartFailures();
  private Reply[] inOrder = {};
  private long sum;
  private long bytes;
  private int outstanding;
  private int partCount;

  SplitReply(Command command, Split split, ReplyReceiver whole) {
    this(command, split, whole, MERGED_BYTES_MAX, TOO_LARGE);
  }

  private SplitReply(
      Command command, Split split, ReplyReceiver whole, long bytesMax, Reply tooLarge) {
    this.command = command;
    this.split = split;
    this.whole = whole;
    this.bytesMax = bytesMax;
    this.tooLarge = tooLarge;
  }

  /** One that answers {@link Outgrown#REPLY} beyond the size of a segment's reply. */
  static SplitReply outgrowing(Command command, Split split, ReplyReceiver whole) {
    return new SplitReply(command, split, whole, Limits.REPLY_BYTES_MAX, Outgrown.REPLY);
  }

  /** The parts, in the order of their segments; each must be sent once. */
  Collection<Part> plan(List<byte[]> arguments, SegmentLayout layout, IntConsumer accessed) {
    Keys keys = command.keys();
    TreeMap<Integer, Part> parts = new TreeMap<>();
    int keyCount = 0;
    for (int i = keys.first(); i <= keys.lastIndex(arguments.size()); i += keys.step()) {
      int segment = layout.segmentOfKey(arguments.get(i));
      // In key order: the order of the parts would make neighbouring segments look related.
      accessed.accept(segment);
      Part part = parts.computeIfAbsent(segment, at -> new Part(at, arguments.get(0)));
      for (int next = i; next < i + keys.step(); next++) {
        part.arguments.add(arguments.get(next));
      }
      part.positions.add(keyCount++);
    }
    inOrder = new Reply[split == Split.IN_ORDER ? keyCount : 0];
    outstanding = parts.size();
    partCount = parts.size();
    return parts.values();
  }

  /** Whether the parts may be sent. If one would be refused, the whole is answered with that. */
  boolean accepts(Collection<Part> parts) {
    for (Part part : parts) {
      Reply refusal = part.refusal();
      if (refusal != null) {
        whole.receive(refusal);
        return false;
      }
    }
    return true;
  }

  private void receive(Part part, Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      failures.add(failure);
    } else {
      failures.addSuccess();
      accept(part, reply);
    }
    if (--outstanding == 0) {
      whole.receive(merged());
    }
  }

  private void accept(Part part, Reply reply) {
    switch (split) {
      case SUM -> sum += ((Reply.Number) reply).value();
      case IN_ORDER -> {
        bytes += ReplyWriter.sizeOf(reply);
        if (bytes > bytesMax) {
          inOrder = new Reply[0];
          return;
        }
        List<Reply> items = ((Reply.Array) reply).items();
        for (int i = 0; i < items.size(); i++) {
          inOrder[part.positions.get(i)] = items.get(i);
        }
      }
      case ALL_OK, REFUSED -> {}
    }
  }

  private Reply merged() {
    if (failures.any()) {
      return failures.merged(command.is(CommandFlag.WRITE));
    }
    return switch (split) {
      case SUM -> Reply.number(sum);
      case IN_ORDER -> bytes > bytesMax ? tooLarge : new Reply.Array(Arrays.asList(inOrder));
      case ALL_OK, REFUSED -> Reply.OK;
    };
  }

  /** What one segment is asked. */
  final class Part implements ReplyReceiver {
    private final int segment;
    private final List<byte[]> arguments = new ArrayList<>(3);
    private final List<Integer> positions = new ArrayList<>(1);

    private Part(int segment, byte[] name) {
      this.segment = segment;
      arguments.add(name);
    }

    int segment() {
      return segment;
    }

    boolean isOneShortKey() {
      return arguments.size() == 2 && arguments.get(1).length <= SHORT_KEY_BYTES_MAX;
    }

    /** Its arguments, under the command's name or that of an internal form of it. */
    List<byte[]> arguments(byte[] name) {
      arguments.set(0, name);
      return arguments;
    }

    /**
     * Why nothing may be sent of the whole: one segment would refuse its part, when others may have
     * done theirs. Null if there is no reason.
     */
    @Nullable Reply refusal() {
      try {
        for (int i = 1; split == Split.ALL_OK && i < arguments.size(); i += 2) {
          Limits.check(Key.of(arguments.get(i)), arguments.get(i + 1).length);
        }
        return Limits.refusal(arguments);
      } catch (RefusedException refused) {
        return Reply.failure(ErrorCode.ERR, String.valueOf(refused.getMessage()));
      }
    }

    SegmentRequest request(byte[] name, Levels levels, long connection, ClientContext context) {
      return new SegmentRequest(
          segment,
          arguments(name),
          levels,
          connection,
          CommandTable.forSegment(arguments),
          context);
    }

    @Override
    public void took(long nanos) {
      whole.took(nanos);
    }

    @Override
    public long connection() {
      return whole.connection();
    }

    /** The first large part reserves for all, as if they were alike. */
    @Override
    public boolean reserve(long replyBytes) {
      return whole.reserve(Math.min(replyBytes * partCount, bytesMax));
    }

    @Override
    public void receive(Reply reply) {
      SplitReply.this.receive(this, reply);
    }
  }
}
