package io.starling.node.command.stream;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.GroupConsumer;
import io.starling.node.command.stream.value.GroupPosition;
import io.starling.node.command.stream.value.IdRange;
import io.starling.node.command.stream.value.PendingEntry;
import io.starling.node.command.stream.value.StreamId;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One XCLAIM or XAUTOCLAIM. Both drop pending entries that the stream no longer has. */
final class Claim {
  private static final long COUNT_DEFAULT = 100;
  private static final long COUNT_MAX = Long.MAX_VALUE / 16;
  private static final long EXAMINED_PER_COUNT = 10;
  private static final long PARSE_UNITS = 3;

  private final long nowMillis;
  private final boolean clockHeld;
  private final byte[] consumerName;
  private final long idleMillisMin;
  private final StreamReplies replies;
  private final ReplyList claimed;
  private final ReplyList dropped;
  private long deliveredAtMillis;
  private long retryCount = -1;
  private boolean force;
  private boolean justId;
  private StreamId lastId = StreamId.MIN;

  /** Looked up, or created, when the first entry is claimed. */
  private @Nullable GroupConsumer consumer;

  private Claim(SegmentView view, List<byte[]> arguments, String command) {
    view.charge(PARSE_UNITS * arguments.size());
    replies = new StreamReplies(view);
    claimed = new ReplyList(view);
    dropped = new ReplyList(view);
    nowMillis = view.nowMillis();
    clockHeld = view.services().isClockHeld();
    deliveredAtMillis = nowMillis;
    consumerName = arguments.get(3);
    idleMillisMin = number(arguments.get(4), "Invalid min-idle-time argument for " + command);
  }

  static Reply xclaim(SegmentView view, List<byte[]> arguments) {
    ConsumerGroup group = StreamLookups.group(view, arguments);
    return new Claim(view, arguments, "XCLAIM")
        .claimListed(group, arguments.subList(5, arguments.size()));
  }

  static Reply xautoclaim(SegmentView view, List<byte[]> arguments) {
    Claim claim = new Claim(view, arguments, "XAUTOCLAIM");
    IdRange range = new IdRange(IdArguments.start(arguments.get(5)), StreamId.MAX);
    long count = COUNT_DEFAULT;
    for (ArgumentReader reader = new ArgumentReader(arguments, 6); reader.hasNext(); ) {
      if (reader.take("count")) {
        count = Integers.parse(reader.next(), 1, COUNT_MAX, "COUNT must be > 0");
      } else if (reader.take("justid")) {
        claim.justId = true;
      } else {
        throw RefusedException.syntaxError();
      }
    }
    return claim.claimRange(StreamLookups.group(view, arguments), range, count);
  }

  private Reply claimListed(ConsumerGroup group, List<byte[]> idsAndOptions) {
    int count = 0;
    while (count < idsAndOptions.size()
        && IdArguments.exactOrNull(idsAndOptions.get(count)) != null) {
      count++;
    }
    readOptions(new ArgumentReader(idsAndOptions, count));
    boolean advances = lastId.isAfter(group.position().lastDelivered());
    if (advances) {
      group.moveTo(new GroupPosition(lastId, group.position().entriesRead()));
    }
    for (byte[] text : idsAndOptions.subList(0, count)) {
      StreamId id = IdArguments.exact(text);
      examine(group, id, group.pending().get(id));
    }
    if (advances || changes() > 0) {
      group.stream().save();
    }
    return claimed.toArray();
  }

  private Reply claimRange(ConsumerGroup group, IdRange range, long count) {
    long examinedMax = count * EXAMINED_PER_COUNT;
    Iterator<PendingEntry> candidates =
        group.pending().scan(null, range, examinedMax + 1).iterator();
    for (long i = 0; i < examinedMax && changes() < count && candidates.hasNext(); i++) {
      PendingEntry entry = candidates.next();
      examine(group, entry.id(), entry);
    }
    if (changes() > 0) {
      group.stream().save();
    }
    StreamId cursor = candidates.hasNext() ? candidates.next().id() : StreamId.MIN;
    return Reply.array(cursor.toReply(), claimed.toArray(), dropped.toArray());
  }

  private void examine(ConsumerGroup group, StreamId id, @Nullable PendingEntry old) {
    if (!group.stream().entries().contains(id)) {
      if (group.pending().remove(id)) {
        dropped.addChecked(replies.id(id));
      }
    } else if (old == null ? force : old.idleMillis(nowMillis) >= idleMillisMin) {
      transfer(group, id, old == null ? 1 : old.deliveries());
    }
  }

  private void transfer(ConsumerGroup group, StreamId id, long deliveriesBefore) {
    if (consumer == null) {
      consumer = group.touchConsumer(consumerName, nowMillis, /* active= */ true);
    }
    long deliveries = retryCount >= 0 ? retryCount : deliveriesBefore + (justId ? 0 : 1);
    group.pending().put(new PendingEntry(id, consumer.number(), deliveredAtMillis, deliveries));
    claimed.addChecked(justId ? replies.id(id) : replies.entry(group.stream().entries().get(id)));
  }

  private int changes() {
    return claimed.size() + dropped.size();
  }

  private void readOptions(ArgumentReader reader) {
    while (reader.hasNext()) {
      if (reader.take("force")) {
        force = true;
      } else if (reader.take("justid")) {
        justId = true;
      } else if (reader.take("idle", 1)) {
        deliveredAtMillis =
            nowMillis - number(reader.next(), "Invalid IDLE option argument for XCLAIM");
      } else if (reader.take("time", 1)) {
        deliveredAtMillis = number(reader.next(), "Invalid TIME option argument for XCLAIM");
      } else if (reader.take("retrycount", 1)) {
        retryCount = number(reader.next(), "Invalid RETRYCOUNT option argument for XCLAIM");
      } else if (reader.take("lastid", 1)) {
        lastId = IdArguments.exact(reader.next());
      } else {
        throw new RefusedException(
            "Unrecognized XCLAIM option " + StreamLookups.quoted(reader.next()));
      }
    }
    if (deliveredAtMillis < 0 || (deliveredAtMillis > nowMillis && !clockHeld)) {
      deliveredAtMillis = nowMillis;
    }
  }

  private static long number(byte[] text, String refusal) {
    return Integers.parse(text, Long.MIN_VALUE, Long.MAX_VALUE, refusal);
  }
}
