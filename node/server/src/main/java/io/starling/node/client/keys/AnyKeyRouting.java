package io.starling.node.client.keys;

import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope.BySegment;
import io.starling.node.command.ExecutionScope.Split;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The plain port: any node answers for any key. */
public final class AnyKeyRouting implements KeyRouting {
  private final SpanningCommands spanning;

  public AnyKeyRouting(SpanningCommands spanning) {
    this.spanning = spanning;
  }

  @Override
  public void submit(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    int segment = KeySlots.common(command.keys(), arguments, caller.layout());
    if (segment != KeySlots.APART) {
      Reply refusal = Limits.refusal(arguments);
      if (refusal != null) {
        reply.receive(refusal);
        return;
      }
      caller.accesses(segment);
      caller.router().submit(caller.request(segment, command, arguments), reply);
    } else {
      split(command, arguments, caller, reply);
    }
  }

  @Override
  public boolean takesInRun(int owner, IntSupplier slot, Caller caller) {
    return true;
  }

  @Override
  public @Nullable Reply misrouting(List<byte[]> keys, Access access, Caller caller) {
    return KeySlots.common(keys, caller.layout()) == KeySlots.APART ? CROSS_SLOT : null;
  }

  private void split(Command command, List<byte[]> arguments, Caller caller, ReplyReceiver reply) {
    if (!(command.scope() instanceof BySegment(var evaluator, Split split))
        || split == Split.REFUSED) {
      reply.receive(CROSS_SLOT);
      return;
    }
    int step = command.keys().step();
    if ((arguments.size() - command.keys().first()) % step != 0) {
      // A key without its value: whichever segment evaluates it says so.
      int segment = caller.layout().segmentOfKey(arguments.get(command.keys().first()));
      caller.router().submit(caller.request(segment, command, arguments), reply);
      return;
    }
    spanning.submit(command, split, arguments, caller, reply);
  }

  @Override
  public boolean covers(int segment) {
    return true;
  }

  @Override
  public IntPredicate scannedSegments(Caller caller, boolean first) {
    return this::covers;
  }
}
