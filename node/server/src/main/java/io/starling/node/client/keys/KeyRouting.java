package io.starling.node.client.keys;

import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Takes commands on keys to the segments that hold them. */
public interface KeyRouting {
  Reply CROSS_SLOT =
      Reply.failure(ErrorCode.CROSSSLOT, "Keys in request don't hash to the same slot");

  /** Why this port takes no undivided request on these keys to their primary; null if it does. */
  @Nullable Reply misrouting(List<byte[]> keys, Access access, Caller caller);

  /**
   * Sends a command that names at least one key.
   *
   * @param command evaluated by {@link BySegment}
   * @param arguments as many as the command accepts
   * @param reply called exactly once, perhaps before this method returns
   */
  void submit(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply);

  /** Whether a command on one key of a segment needs nothing but to be submitted there. */
  boolean takesInRun(int owner, IntSupplier slot, Caller caller);

  /** Whether KEYS, DBSIZE and RANDOMKEY include this segment. */
  boolean covers(int segment);

  /** The segments that one SCAN call includes; {@code first} if its cursor is zero. */
  IntPredicate scannedSegments(Caller caller, boolean first);
}
