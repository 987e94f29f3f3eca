package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;

/** ZUNION, ZINTER and ZDIFF, their STORE forms, and ZINTERCARD. */
enum SortedSetOperation {
  UNION("zunion"),
  INTERSECTION("zinter"),
  DIFFERENCE("zdiff");

  private static final int SORT_UNITS = 5;

  /** Adding 0 makes the two zeros equal. */
  private static final Comparator<Map.Entry<Key, Double>> ORDER =
      Comparator.<Map.Entry<Key, Double>>comparingDouble(entry -> entry.getValue() + 0.0)
          .thenComparing(entry -> entry.getKey().bytes(), Arrays::compareUnsigned);

  private final String command;

  SortedSetOperation(String command) {
    this.command = command;
  }

  Reply read(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 1);
    Operands operands = new Operands(view, reader, command);
    boolean withScores = false;
    while (reader.hasNext()) {
      if (reader.take("withscores")) {
        withScores = true;
      } else {
        readOption(reader, operands);
      }
    }
    ScoredReply reply = new ScoredReply(view, withScores, 0);
    forEachResult(view, operands, reply::add);
    return reply.toReply();
  }

  Reply store(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 2);
    String name = command + "store";
    Operands operands = new Operands(view, reader, name);
    while (reader.hasNext()) {
      readOption(reader, operands);
    }
    SortedSetValue target = SortedSetValue.replacing(view, Key.of(arguments.get(1)));
    forEachResult(view, operands, target::add);
    target.save(view, name);
    return Reply.number(target.size());
  }

  static Reply zintercard(SegmentView view, List<byte[]> arguments) {
    ArgumentReader reader = new ArgumentReader(arguments, 1);
    Operands operands = new Operands(view, reader, "zintercard");
    long limit = 0;
    while (reader.take("limit")) {
      limit = Integers.parse(reader.next(), 0, Long.MAX_VALUE, "LIMIT can't be negative");
    }
    if (reader.hasNext()) {
      throw RefusedException.syntaxError();
    }
    return Reply.number(operands.intersection(limit == 0 ? Long.MAX_VALUE : limit).size());
  }

  private void readOption(ArgumentReader reader, Operands operands) {
    if (this == DIFFERENCE) {
      throw RefusedException.syntaxError();
    }
    operands.readOption(reader);
  }

  private void forEachResult(
      SegmentView view, Operands operands, ObjDoubleConsumer<byte[]> visitor) {
    Map<Key, Double> result =
        switch (this) {
          case UNION -> operands.union();
          case INTERSECTION -> operands.intersection(Long.MAX_VALUE);
          case DIFFERENCE -> operands.difference();
        };
    view.charge((long) SORT_UNITS * result.size());
    result.entrySet().stream()
        .sorted(ORDER)
        .forEachOrdered(entry -> visitor.accept(entry.getKey().bytes(), entry.getValue()));
  }
}
