package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.paged.Cursor;
import io.starling.node.command.paged.Dictionary;
import io.starling.node.command.paged.PagedValue;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;

/** An input of a set operation: a sorted set, or a plain set whose scores are all 1. */
interface ScoredMembers {
  int size();

  /** NaN if it is not a member. */
  double score(byte[] member);

  /** Visits members until the visitor answers false. */
  void visit(MemberVisitor visitor);

  /** A missing key is an empty input. Refuses other types with WRONGTYPE. */
  static ScoredMembers read(SegmentView view, Key key) {
    EntryHeader header = view.header(key);
    return header != null && header.type() == ValueType.SET
        ? new PlainSet(new Dictionary(PagedValue.read(view, key, ValueType.SET)))
        : SortedSetValue.read(view, key);
  }

  record PlainSet(Dictionary members) implements ScoredMembers {
    @Override
    public int size() {
      return members.size();
    }

    @Override
    public double score(byte[] member) {
      return members.contains(member) ? 1 : Double.NaN;
    }

    @Override
    public void visit(MemberVisitor visitor) {
      Cursor item = members.at(0);
      while (item.isValid() && visitor.visit(members.keyAt(item), 1)) {
        item.next();
      }
    }
  }
}
