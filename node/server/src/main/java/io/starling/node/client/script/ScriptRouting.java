package io.starling.node.client.script;

import io.netty.util.AttributeKey;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.Interceptor;
import io.starling.node.command.Command;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;

/**
 * Runs a script in one segment if it can. One that reaches beyond it is discarded and run again as
 * a transaction, so later commands must wait for it, unless it is known to stay there.
 */
final class ScriptRouting {
  private static final AttributeKey<Integer> LAST_SEGMENT =
      AttributeKey.valueOf(ScriptRouting.class, "segment");
  private static final Reply OVERTAKEN =
      Reply.failure(
          ErrorCode.TRYAGAIN,
          "the script used an undeclared key of another segment for the first time, and later"
              + " commands were already running; nothing was changed");

  private final SegmentLayout layout;
  private final CrossSegment across;
  private final ScriptLocality locality;

  ScriptRouting(SegmentLayout layout, CrossSegment across, ScriptLocality locality) {
    this.locality = locality;
    this.layout = layout;
    this.across = across;
  }

  /**
   * @param name the digest of a script, or another name that identifies a function
   */
  void run(Connection connection, String name, List<byte[]> arguments, ReplyReceiver reply) {
    Command command = Objects.requireNonNull(CommandTable.find(arguments.getFirst()));
    if (command.isWritingScript()) {
      connection.session().noteWrite();
    }
    if (across.isLarge(connection, arguments, reply)) {
      across.runLarge(connection, command, arguments, reply);
      return;
    }
    byte[] firstKey = command.keys().firstKey(arguments);
    if (firstKey == null) {
      runKeyless(connection, command, arguments, reply);
    } else if (layout.segmentCount() == 1 || !across.isAvailable(connection)) {
      connection.route(command, arguments, reply);
    } else if (across.isNeeded(connection, command.keys().keysOf(arguments))) {
      across.route(connection, command, arguments, reply);
    } else {
      connection.route(
          command, arguments, withFallback(connection, name, firstKey, arguments, reply));
    }
  }

  private ReplyReceiver withFallback(
      Connection connection,
      String script,
      byte[] firstKey,
      List<byte[]> arguments,
      ReplyReceiver reply) {
    boolean pipelined = locality.staysLocal(script, firstKey);
    BooleanSupplier lateHold = connection.lateHold();
    if (!pipelined) {
      connection.holdUntilAnswered();
    }
    return new Interceptor(
        reply,
        answer -> {
          if (!ForeignKey.is(answer)) {
            if (!pipelined && !(answer instanceof Reply.Failure)) {
              locality.ranLocally(script);
            }
            reply.receive(answer);
            return;
          }
          locality.leftSegment(script);
          if (lateHold.getAsBoolean()) {
            across.run(connection, arguments, reply);
          } else {
            reply.receive(OVERTAKEN);
          }
        });
  }

  /**
   * Tries the segment of the connection's last such script, and then that of the key it touched.
   */
  private void runKeyless(
      Connection connection, Command command, List<byte[]> arguments, ReplyReceiver reply) {
    Reply tooLarge = Limits.refusal(arguments);
    if (tooLarge != null) {
      reply.receive(tooLarge);
      return;
    }
    if (layout.segmentCount() > 1) {
      connection.holdUntilAnswered();
    }
    ReplyReceiver last =
        new Interceptor(
            reply,
            answer -> {
              if (ForeignKey.is(answer) && across.isAvailable(connection)) {
                across.run(connection, arguments, reply);
              } else {
                reply.receive(answer);
              }
            });
    SegmentRouter router = connection.session().router();
    int guess =
        Objects.requireNonNullElse(
            connection.attribute(LAST_SEGMENT).get(),
            (int) (connection.id() % layout.segmentCount()));
    router.submit(
        connection.session().request(guess, command, arguments),
        new Interceptor(
            reply,
            answer -> {
              OptionalInt slot = ForeignKey.slotOf(answer);
              if (slot.isEmpty()) {
                last.receive(answer);
              } else {
                int segment = layout.segmentOfSlot(slot.getAsInt());
                connection.attribute(LAST_SEGMENT).set(segment);
                router.submit(connection.session().request(segment, command, arguments), last);
              }
            }));
  }
}
