package io.starling.node.command.keyspace;

import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import java.util.List;

/** KEYS and RANDOMKEY within a transaction or script, where one segment holds all keys. */
final class SingleSegment {
  private SingleSegment() {}

  static Reply randomKey(SegmentView view, List<byte[]> arguments) {
    return WholeSegment.randomKey(view, view.random().nextLong(SegmentView.CURSOR_LIMIT));
  }

  static Reply keys(SegmentView view, List<byte[]> arguments) {
    ScanOptions options = new ScanOptions(WholeSegment.STEP_KEYS_MAX, arguments.get(1), null);
    ReplyList found = new ReplyList(view);
    long cursor = 0;
    do {
      SegmentView.ScanStep step =
          view.scan(cursor, WholeSegment.STEP_KEYS_MAX, options.filter(view));
      step.keys().forEach(key -> found.add(key.bytes()));
      cursor = step.nextCursor();
    } while (cursor != 0);
    return found.toArray();
  }
}
