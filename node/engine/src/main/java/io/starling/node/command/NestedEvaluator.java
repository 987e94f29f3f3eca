package io.starling.node.command;

import io.starling.node.command.reply.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Evaluates commands inside a transaction, a script or a blocking attempt. */
public interface NestedEvaluator {
  /** The client command or subcommand that the arguments name; null if there is none. */
  @Nullable Command resolve(List<byte[]> arguments);

  /** Whether a segment can evaluate it; otherwise it needs the client's connection. */
  boolean supports(Command command);

  /**
   * Evaluates a command, whose errors become its reply. SELECT changes the view's context. The
   * caller has checked the user's rights, and that the keys are in this segment.
   *
   * @throws LimitExceededException which must end the whole request
   */
  Reply evaluate(SegmentView view, Command command, List<byte[]> arguments);
}
