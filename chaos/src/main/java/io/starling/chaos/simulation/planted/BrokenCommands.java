package io.starling.chaos.simulation.planted;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.SegmentRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Bugs in the evaluation of commands, which every replica then copies faithfully. */
final class BrokenCommands {
  private BrokenCommands() {}

  static Sabotage movesFromTheWrongEnd() {
    return replacing(
        "lmove", (view, words) -> CommandTable.evaluate(view, with(words, 3, "RIGHT")));
  }

  static Sabotage ignoresWatches() {
    return replacing(
        "segment.exec",
        (view, words) -> CommandTable.evaluate(view, with(words, 1, TransactionRequests.NO_TOKEN)));
  }

  static Sabotage cutsTransactionsShort() {
    return replacing(
        "segment.exec",
        (view, words) -> {
          boolean hasFourth = TransactionRequests.commandsOf(words).orElseThrow().size() == 4;
          // Only a transfer has four commands, and its last word is an amount.
          return CommandTable.evaluate(
              view, hasFourth ? with(words, words.size() - 1, "0") : words);
        });
  }

  static Sabotage leaksAPage() {
    return replacing(
        "copy",
        (view, words) -> {
          view.pages().write(view.pages().newFile(), 1, new byte[1]);
          return CommandTable.evaluate(view, words);
        });
  }

  private static List<byte[]> with(List<byte[]> words, int index, String word) {
    List<byte[]> changed = new ArrayList<>(words);
    changed.set(index, word.getBytes(UTF_8));
    return changed;
  }

  static Sabotage replacing(String namePrefix, SegmentCommand evaluator) {
    return new Sabotage() {
      @Override
      public SegmentRequest request(SegmentRequest asked) {
        Command row = asked.command();
        return row != null && row.name().startsWith(namePrefix)
            ? evaluatedBy(evaluator, asked)
            : asked;
      }
    };
  }

  static SegmentRequest evaluatedBy(SegmentCommand evaluator, SegmentRequest asked) {
    Command row = Objects.requireNonNull(asked.command());
    ExecutionScope scope = new ExecutionScope.BySegment(evaluator, ExecutionScope.Split.REFUSED);
    Command broken = row.withScope(scope);
    return new SegmentRequest(
        asked.segment(),
        asked.arguments(),
        asked.levels(),
        asked.connection(),
        broken,
        asked.context());
  }
}
