package io.starling.node.command.keyspace;

import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.reply.Reply;
import java.util.List;

/**
 * Commands on the whole keyspace within a transaction or script, where one segment holds all keys.
 */
public final class SingleSegment {
  private SingleSegment() {}

  /** Evaluates a row whose scope is {@link ExecutionScope.ByEverySegment}. */
  public static Reply evaluate(Command command, SegmentView view, List<byte[]> arguments) {
    SegmentCommand evaluator =
        switch (command.name()) {
          case "scan" -> WholeSegment::scan;
          case "keys" -> SingleSegment::keys;
          case "randomkey" -> SingleSegment::randomKey;
          case "dbsize" -> WholeSegment::count;
          case "flushdb" -> Databases::flushDatabase;
          case "flushall" -> Databases::flushAll;
          case "swapdb" -> Databases::swap;
          default ->
              throw new IllegalArgumentException("not a whole-keyspace command: " + command.name());
        };
    return command.evaluate(
        new ExecutionScope.BySegment(evaluator, ExecutionScope.Split.REFUSED), view, arguments);
  }

  private static Reply randomKey(SegmentView view, List<byte[]> arguments) {
    return WholeSegment.randomKey(view, view.random().nextLong(SegmentView.CURSOR_LIMIT));
  }

  private static Reply keys(SegmentView view, List<byte[]> arguments) {
    ScanOptions options = new ScanOptions(WholeSegment.STEP_KEYS_MAX, arguments.get(1), null);
    ReplyList found = new ReplyList();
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
