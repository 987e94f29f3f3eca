package io.starling.node.command.set;

import io.starling.node.command.EventClass;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.element.ElementScan;
import io.starling.node.command.element.RandomRanks;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.paged.TreeBatch;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.Arrays;
import java.util.List;

/** Commands on single members of a set, which is a {@link Dictionary} with empty values. */
final class SetMembers {
  private SetMembers() {}

  static Reply sadd(SegmentView view, List<byte[]> arguments) {
    return Reply.number(add(open(view, arguments.get(1)), arguments.subList(2, arguments.size())));
  }

  static Reply srem(SegmentView view, List<byte[]> arguments) {
    return Reply.number(
        remove(open(view, arguments.get(1)), arguments.subList(2, arguments.size())));
  }

  static Reply smove(SegmentView view, List<byte[]> arguments) {
    Dictionary source = open(view, arguments.get(1));
    if (source.size() == 0) {
      return Reply.flag(false);
    }
    if (Arrays.equals(arguments.get(1), arguments.get(2))) {
      return Reply.flag(source.contains(arguments.get(3)));
    }
    Dictionary destination = open(view, arguments.get(2));
    List<byte[]> member = List.of(arguments.get(3));
    boolean moved = remove(source, member) > 0;
    if (moved) {
      add(destination, member);
    }
    return Reply.flag(moved);
  }

  private static int add(Dictionary set, List<byte[]> members) {
    int before = set.size();
    if (members.size() < TreeBatch.WORTHWHILE) {
      for (byte[] member : members) {
        set.put(member, Tree.EMPTY);
      }
    } else {
      set.value().view().expectWork(TreeBatch.CHANGE_UNITS * members.size());
      DictionaryBatch batch = new DictionaryBatch(set);
      members.forEach(member -> batch.put(member, Tree.EMPTY));
      batch.finish();
    }
    int added = set.size() - before;
    if (added > 0) {
      set.value().saveOrDelete(EventClass.SET, "sadd");
    }
    return added;
  }

  private static int remove(Dictionary set, List<byte[]> members) {
    int removed = set.removeAll(members);
    if (removed > 0) {
      set.value().saveOrDelete(EventClass.SET, "srem");
    }
    return removed;
  }

  static Reply spop(SegmentView view, List<byte[]> arguments) {
    boolean counted = hasCount(arguments);
    long count = counted ? Integers.parseCount(arguments.get(2)) : 1;
    Dictionary set = open(view, arguments.get(1));
    if (Math.min(count, set.size()) > RandomRanks.FEW) {
      return popMany(view, set, (int) Math.min(count, set.size()));
    }
    ReplyList popped = new ReplyList(view);
    byte[] last = null;
    while (popped.size() < count && set.size() > 0) {
      Cursor member = set.at(view.random().nextInt(set.size()));
      last = set.keyAt(member);
      popped.add(last);
      set.remove(member);
    }
    if (last != null) {
      set.value().saveOrDelete(EventClass.SET, "spop");
    }
    return counted ? popped.to(Reply.Aggregate.Kind.SET) : Reply.bulkOrNil(last);
  }

  private static Reply popMany(SegmentView view, Dictionary set, int count) {
    ReplyList popped = new ReplyList(view, count);
    if (count == set.size()) {
      set.forEachKey(popped::add);
      set.value().delete(EventClass.SET, "spop");
      return popped.to(Reply.Aggregate.Kind.SET);
    }
    int[] ranks = RandomRanks.ascending(view, set.size(), count);
    DictionaryBatch batch = new DictionaryBatch(set);
    // From the top, so that a removal moves none of the remaining ranks.
    for (int i = count - 1; i >= 0; i--) {
      byte[] member = set.keyAt(set.at(ranks[i]));
      popped.add(member);
      batch.remove(member);
    }
    batch.finish();
    set.value().saveOrDelete(EventClass.SET, "spop");
    return popped.to(Reply.Aggregate.Kind.SET);
  }

  static Reply scard(SegmentView view, List<byte[]> arguments) {
    return Reply.number(read(view, arguments.get(1)).size());
  }

  static Reply sismember(SegmentView view, List<byte[]> arguments) {
    return Reply.flag(read(view, arguments.get(1)).contains(arguments.get(2)));
  }

  static Reply smismember(SegmentView view, List<byte[]> arguments) {
    Dictionary set = read(view, arguments.get(1));
    ReplyList flags = new ReplyList(view);
    for (byte[] member : arguments.subList(2, arguments.size())) {
      flags.addChecked(Reply.flag(set.contains(member)));
    }
    return flags.toArray();
  }

  static Reply srandmember(SegmentView view, List<byte[]> arguments) {
    if (!hasCount(arguments)) {
      return Reply.bulkOrNil(read(view, arguments.get(1)).randomKey(view.random()));
    }
    RandomRanks ranks = new RandomRanks(Integers.parseNegatable(arguments.get(2)), false);
    Dictionary set = read(view, arguments.get(1));
    ReplyList members = new ReplyList(view);
    ranks.forEach(
        view, set.size(), /* mayAscend= */ true, rank -> members.add(set.keyAt(set.at(rank))));
    return members.toArray();
  }

  static Reply sscan(SegmentView view, List<byte[]> arguments) {
    return ElementScan.sscan(view, arguments);
  }

  private static boolean hasCount(List<byte[]> arguments) {
    if (arguments.size() > 3) {
      throw RefusedException.syntaxError();
    }
    return arguments.size() == 3;
  }

  static Dictionary read(SegmentView view, byte[] key) {
    return new Dictionary(PagedValue.read(view, Key.of(key), ValueType.SET));
  }

  private static Dictionary open(SegmentView view, byte[] key) {
    return new Dictionary(PagedValue.openOrEmpty(view, Key.of(key), ValueType.SET));
  }
}
