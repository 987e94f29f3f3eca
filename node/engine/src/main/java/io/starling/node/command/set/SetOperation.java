package io.starling.node.command.set;

import io.starling.node.command.EncodingParameter;
import io.starling.node.command.EventClass;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.node.command.paged.Tree;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Commands that combine whole sets. */
enum SetOperation {
  INTERSECTION("sinterstore"),
  UNION("sunionstore"),
  DIFFERENCE("sdiffstore");

  private static final int HEAP_SET_UNITS = 2;
  private static final int HASHED_BYTES_PER_UNIT = 128;

  private final String event;

  SetOperation(String event) {
    this.event = event;
  }

  Reply answer(SegmentView view, List<byte[]> arguments) {
    List<byte[]> members = apply(view, arguments.subList(1, arguments.size()));
    if (members.size() <= view.services().encoding(EncodingParameter.SET_MAX_INTSET_ENTRIES)) {
      members = sortedIfIntegers(members);
    }
    ReplyList reply = new ReplyList(view);
    members.forEach(reply::add);
    return reply.to(Reply.Aggregate.Kind.SET);
  }

  Reply store(SegmentView view, List<byte[]> arguments) {
    List<byte[]> members = apply(view, arguments.subList(2, arguments.size()));
    Dictionary result =
        new Dictionary(PagedValue.replacing(view, Key.of(arguments.get(1)), ValueType.SET));
    members.forEach(member -> result.put(member, Tree.EMPTY));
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
        intersection(readAll(view, arguments.subList(2, end)), limit == 0 ? Long.MAX_VALUE : limit)
            .size());
  }

  private List<byte[]> apply(SegmentView view, List<byte[]> keys) {
    List<Dictionary> sets = readAll(view, keys);
    return switch (this) {
      case INTERSECTION -> intersection(sets, Long.MAX_VALUE);
      case UNION -> union(view, sets).stream().map(Key::bytes).toList();
      case DIFFERENCE -> difference(view, sets).stream().map(Key::bytes).toList();
    };
  }

  private static List<Dictionary> readAll(SegmentView view, List<byte[]> keys) {
    return keys.stream().map(key -> SetMembers.read(view, key)).toList();
  }

  private static List<byte[]> intersection(List<Dictionary> sets, long limit) {
    List<Dictionary> others = new ArrayList<>(sets);
    others.sort(Comparator.comparingInt(Dictionary::size));
    Dictionary smallest = others.removeFirst();
    List<byte[]> common = new ArrayList<>();
    for (Cursor item = smallest.at(0); item.isValid() && common.size() < limit; item.next()) {
      byte[] member = smallest.keyAt(item);
      if (others.isEmpty() || others.stream().allMatch(set -> set.contains(member))) {
        common.add(member);
      }
    }
    return common;
  }

  private static Set<Key> union(SegmentView view, List<Dictionary> sets) {
    Set<Key> members = new LinkedHashSet<>();
    for (Dictionary set : sets) {
      view.charge((long) HEAP_SET_UNITS * set.size());
      set.forEachKey(member -> members.add(Key.of(member)));
    }
    return members;
  }

  /** Each subtraction walks the smaller side. */
  private static Set<Key> difference(SegmentView view, List<Dictionary> sets) {
    Set<Key> members = union(view, sets.subList(0, 1));
    for (Dictionary set : sets.subList(1, sets.size())) {
      if (set.size() < members.size()) {
        set.forEachKey(member -> members.remove(Key.of(member)));
      } else {
        members.removeIf(
            member -> {
              view.charge(member.length() / HASHED_BYTES_PER_UNIT);
              return set.contains(member.bytes());
            });
      }
    }
    return members;
  }

  /** Redis returns a small set of integers in ascending order, and applications rely on it. */
  private static List<byte[]> sortedIfIntegers(List<byte[]> members) {
    try {
      return members.stream()
          .mapToLong(Integers::parse)
          .sorted()
          .mapToObj(Integers::format)
          .toList();
    } catch (RefusedException notAnInteger) {
      return members;
    }
  }
}
