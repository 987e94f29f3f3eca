package io.starling.node.command.set;

import io.starling.node.command.EncodingParameter;
import io.starling.node.command.EventClass;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.bulk.MemberTable;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.DictionaryBatch;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Commands that combine whole sets. */
enum SetOperation {
  INTERSECTION("sinterstore"),
  UNION("sunionstore"),
  DIFFERENCE("sdiffstore");

  private static final long MEMBER_UNITS = 4;
  private static final int HASHED_BYTES_PER_UNIT = 128;

  private final String event;

  SetOperation(String event) {
    this.event = event;
  }

  Reply answer(SegmentView view, List<byte[]> arguments) {
    List<Dictionary> sets = readAll(view, arguments.subList(1, arguments.size()));
    ReplyList reply = new ReplyList(view, sets.size() == 1 ? sets.getFirst().size() : 0);
    apply(view, sets, reply::add);
    return reply.size() <= view.services().encoding(EncodingParameter.SET_MAX_INTSET_ENTRIES)
        ? sortedIfIntegers(view, reply)
        : reply.to(Reply.Aggregate.Kind.SET);
  }

  Reply store(SegmentView view, List<byte[]> arguments) {
    List<Dictionary> sets = readAll(view, arguments.subList(2, arguments.size()));
    Dictionary result =
        new Dictionary(PagedValue.replacing(view, Key.of(arguments.get(1)), ValueType.SET));
    DictionaryBatch batch = new DictionaryBatch(result);
    apply(view, sets, member -> batch.put(member, Tree.EMPTY));
    batch.finish();
    result.value().saveOrDelete(EventClass.SET, event);
    return Reply.number(result.size());
  }

  static Reply sintercard(SegmentView view, List<byte[]> arguments) {
    long keyCount =
        Integers.parse(arguments.get(1), 1, Long.MAX_VALUE, "numkeys should be greater than 0");
    if (keyCount > arguments.size() - 2) {
      throw new RefusedException("Number of keys can't be greater than number of args");
    }
    int end = 2 + (int) keyCount;
    long limit = 0;
    for (int i = end; i < arguments.size(); i += 2) {
      if (i + 1 == arguments.size() || !Ascii.spells(arguments.get(i), "limit")) {
        throw RefusedException.syntaxError();
      }
      limit = Integers.parse(arguments.get(i + 1), 0, Long.MAX_VALUE, "LIMIT can't be negative");
    }
    return Reply.number(
        intersect(
            view,
            readAll(view, arguments.subList(2, end)),
            limit == 0 ? Long.MAX_VALUE : limit,
            member -> {}));
  }

  private void apply(SegmentView view, List<Dictionary> sets, Consumer<byte[]> result) {
    switch (this) {
      case INTERSECTION -> intersect(view, sets, Long.MAX_VALUE, result);
      case UNION -> unite(view, sets, result);
      case DIFFERENCE -> subtract(view, sets, result);
    }
  }

  private static List<Dictionary> readAll(SegmentView view, List<byte[]> keys) {
    return keys.stream().map(key -> SetMembers.read(view, key)).toList();
  }

  /**
   * Large sets have the same order, so the lookups go through their pages once. Returns the count.
   */
  private static int intersect(
      SegmentView view, List<Dictionary> sets, long limit, Consumer<byte[]> result) {
    List<Dictionary> others = new ArrayList<>(sets);
    others.sort(Comparator.comparingInt(Dictionary::size));
    Dictionary smallest = others.removeFirst();
    view.expectWork(Math.min(limit, smallest.size()));
    int count = 0;
    for (Cursor item = smallest.at(0); item.isValid() && count < limit; item.next()) {
      byte[] member = smallest.keyAt(item);
      if (others.isEmpty() || others.stream().allMatch(set -> set.contains(member))) {
        result.accept(member);
        count++;
      }
    }
    return count;
  }

  /** The members of the last set need not be remembered. */
  private static void unite(SegmentView view, List<Dictionary> sets, Consumer<byte[]> result) {
    view.expectWork(MEMBER_UNITS * sets.stream().mapToLong(Dictionary::size).sum());
    MemberTable seen = new MemberTable(view);
    for (int i = 0; i < sets.size(); i++) {
      boolean last = i == sets.size() - 1;
      sets.get(i)
          .forEachKey(member -> {
            if ((last ? seen.find(member) : seen.addIfAbsent(member, 0)) == MemberTable.ABSENT) {
              result.accept(member);
            }
          });
    }
  }

  /** Each subtraction walks the smaller side. */
  private static void subtract(SegmentView view, List<Dictionary> sets, Consumer<byte[]> result) {
    view.expectWork(MEMBER_UNITS * sets.getFirst().size());
    MemberTable members = new MemberTable(view);
    sets.getFirst().forEachKey(member -> members.addIfAbsent(member, 0));
    for (Dictionary set : sets.subList(1, sets.size())) {
      if (set.size() < members.size()) {
        set.forEachKey(members::remove);
      } else {
        members.retain(index -> {
          byte[] member = members.member(index);
          view.charge(member.length / HASHED_BYTES_PER_UNIT);
          return !set.contains(member);
        });
      }
    }
    members.forEachIndex(index -> result.accept(members.member(index)));
  }

  /** Redis returns a small set of integers in ascending order, and applications rely on it. */
  private static Reply sortedIfIntegers(SegmentView view, ReplyList members) {
    long[] numbers;
    try {
      numbers =
          members.toList().stream()
              .mapToLong(member -> Integers.parse(((Reply.Bulk) member).bytes()))
              .sorted()
              .toArray();
    } catch (RefusedException notAnInteger) {
      return members.to(Reply.Aggregate.Kind.SET);
    }
    ReplyList sorted = new ReplyList(view);
    for (long number : numbers) {
      sorted.add(Integers.format(number));
    }
    return sorted.to(Reply.Aggregate.Kind.SET);
  }
}
