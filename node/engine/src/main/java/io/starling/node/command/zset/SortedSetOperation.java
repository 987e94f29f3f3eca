package io.starling.node.command.zset;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.bulk.ItemBuffer;
import io.starling.node.command.bulk.MemberTable;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import java.util.List;

/** ZUNION, ZINTER and ZDIFF, their STORE forms, and ZINTERCARD. */
enum SortedSetOperation {
  UNION("zunion"),
  INTERSECTION("zinter"),
  DIFFERENCE("zdiff");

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
    ItemBuffer result = resultOf(operands);
    ScoredReply reply = new ScoredReply(view, withScores, result.size());
    result
        .byScore(/* descending= */ false)
        .forEach(index -> reply.add(result.bytes(index), result.score(index)));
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
    SortedSetWriter.fill(target, resultOf(operands));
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
    return Reply.number(operands.countCommon(limit == 0 ? Long.MAX_VALUE : limit));
  }

  private void readOption(ArgumentReader reader, Operands operands) {
    if (this == DIFFERENCE) {
      throw RefusedException.syntaxError();
    }
    operands.readOption(reader);
  }

  private ItemBuffer resultOf(Operands operands) {
    MemberTable result =
        switch (this) {
          case UNION -> operands.union();
          case INTERSECTION -> operands.intersection();
          case DIFFERENCE -> operands.difference();
        };
    return result.toBuffer();
  }
}
