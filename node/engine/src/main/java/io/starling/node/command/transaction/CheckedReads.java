package io.starling.node.command.transaction;

import static io.starling.node.command.spec.Tip.NO_TIPS;
import static io.starling.node.command.spec.Trait.BOUNDED_BY_SIZE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.CommandGroup;
import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.Row;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.Trait;
import java.util.List;

/**
 * The internal forms of MGET, EXISTS and TOUCH for one segment's share of the keys. Each replies
 * with the command's own reply and the {@linkplain io.starling.node.command.SegmentView#quietNanos
 * quiet time} of the keys. They need feature level 3.
 */
public final class CheckedReads {
  private static final String PREFIX = "segment.";

  private CheckedReads() {}

  /** The rows for those of these commands that read and can be split by segment. */
  public static List<Command> internal(List<Command> forClients) {
    return CommandGroup.INTERNAL.of(
        forClients.stream()
            .filter(row ->
                row.is(CommandFlag.READONLY)
                    && row.scope() instanceof BySegment scope
                    && scope.split() != Split.REFUSED)
            .map(CheckedReads::checked)
            .toArray(Row[]::new));
  }

  private static Row checked(Command read) {
    SegmentCommand plain = ((BySegment) read.scope()).command();
    SegmentCommand evaluator =
        (view, arguments) ->
            new Reply.Array(
                List.of(
                    plain.evaluate(view, arguments),
                    Reply.number(view.quietNanos(arguments.subList(1, arguments.size())))));
    Row row =
        Row.internal(PREFIX + read.name(), read.arity(), read.flags(), read.keys(), evaluator)
            .reply(read.replyExtent(), NO_TIPS);
    Shortcut shortcut = read.shortcut();
    if (shortcut != null) {
      row.shortcut((arguments, key) -> {
        Reply reply = shortcut.run(arguments, key);
        return reply == null
            ? null
            : new Reply.Array(List.of(reply, Reply.number(key.quietNanos())));
      });
    }
    return read.has(BOUNDED_BY_SIZE)
        ? row.traits(BOUNDED_BY_SIZE, Trait.PART_OF_READ)
        : row.traits(Trait.PART_OF_READ);
  }

  public static byte[] nameOf(Command read) {
    return (PREFIX + read.name()).getBytes(US_ASCII);
  }

  /** The command's own reply, from one that is no failure. */
  public static Reply resultOf(Reply checked) {
    return ((Reply.Array) checked).items().getFirst();
  }

  public static long quietNanosOf(Reply checked) {
    return ((Reply.Number) ((Reply.Array) checked).items().getLast()).value();
  }
}
