package io.starling.node.command.stream;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.stream.value.ConsumerGroup;
import io.starling.node.command.stream.value.StreamId;
import io.starling.node.command.stream.value.StreamValue;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How XDELEX and XACKDEL treat an entry that consumer groups still refer to. */
enum ReferenceRule {
  /** It is deleted, and stays pending. */
  KEEPREF,
  /** It is deleted, and no longer pending. */
  DELREF,
  /** It stays until every group has read and acknowledged it. */
  ACKED;

  private static final int NO_ENTRY = -1;
  private static final int DELETED = 1;
  private static final int KEPT = 2;

  static Reply xdelex(SegmentView view, List<byte[]> arguments) {
    return evaluate(view, arguments, /* acknowledges= */ false);
  }

  static Reply xackdel(SegmentView view, List<byte[]> arguments) {
    return evaluate(view, arguments, /* acknowledges= */ true);
  }

  private static Reply evaluate(SegmentView view, List<byte[]> arguments, boolean acknowledges) {
    List<StreamId> ids = new ArrayList<>();
    view.charge(arguments.size());
    ReferenceRule rule = parse(new ArgumentReader(arguments, acknowledges ? 3 : 2), ids);
    StreamValue stream = StreamValue.openOrEmpty(view, Key.of(arguments.get(1)));
    ConsumerGroup group = acknowledges ? stream.group(arguments.get(2)) : null;
    List<ConsumerGroup> groups = rule == KEEPREF ? List.of() : stream.groups();
    int before = stream.entries().size();
    boolean pendingChanged = false;
    ReplyList results = new ReplyList(view, ids.size());
    for (StreamId id : ids) {
      if (acknowledges && (group == null || !group.pending().remove(id))) {
        results.addChecked(Reply.number(NO_ENTRY));
        continue;
      }
      pendingChanged |= acknowledges;
      if (rule == ACKED && groups.stream().anyMatch(each -> needs(each, id))) {
        results.addChecked(Reply.number(KEPT));
        continue;
      }
      for (ConsumerGroup each : groups) {
        pendingChanged |= each.pending().remove(id);
      }
      results.addChecked(
          Reply.number(acknowledges || stream.entries().contains(id) ? DELETED : NO_ENTRY));
      stream.delete(id);
    }
    if (stream.entries().size() < before) {
      stream.save("xdel");
    } else if (pendingChanged) {
      stream.save();
    }
    return results.toArray();
  }

  private static boolean needs(ConsumerGroup group, StreamId id) {
    return id.isAfter(group.position().lastDelivered()) || group.pending().get(id) != null;
  }

  /** The rule may come before or after the IDs. */
  private static ReferenceRule parse(ArgumentReader words, List<StreamId> ids) {
    ReferenceRule rule = take(words);
    if (!words.take("ids", 1)) {
      throw RefusedException.syntaxError();
    }
    long count =
        Integers.parse(words.next(), 1, words.remaining(), "numids must be the number of IDs");
    while (ids.size() < count) {
      ids.add(IdArguments.exact(words.next()));
    }
    rule = rule == null ? take(words) : rule;
    if (words.hasNext()) {
      throw RefusedException.syntaxError();
    }
    return rule == null ? KEEPREF : rule;
  }

  private static @Nullable ReferenceRule take(ArgumentReader words) {
    for (ReferenceRule rule : values()) {
      if (words.take(rule.name())) {
        return rule;
      }
    }
    return null;
  }
}
