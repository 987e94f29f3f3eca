package io.starling.node.client.connection;

import io.starling.node.command.Command;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps of dispatch that EXEC takes for each queued command of one connection. */
public interface QueuedDispatch {
  /** Repeats the checks that the command passed when it was queued; null if it still does. */
  @Nullable Reply refusal(Command command, List<byte[]> arguments);

  /** See {@link ConnectionExtension#rewriteQueued}. */
  List<byte[]> rewrite(CommandQueue queue, Command command, List<byte[]> arguments);

  /** Shows the command to MONITOR and the metrics. */
  void started(Command command, List<byte[]> arguments);

  /** Evaluates a connection command. */
  void run(Command command, List<byte[]> arguments, ReplyReceiver reply);

  /**
   * Records the command in the statistics.
   *
   * @param ownNanos see {@link ReplyReceiver#took}
   */
  void completed(
      Command command, List<byte[]> arguments, Reply reply, long arrivedNanos, long ownNanos);
}
