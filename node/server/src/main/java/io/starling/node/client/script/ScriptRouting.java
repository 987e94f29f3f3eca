package io.starling.node.client.script;

import io.netty.util.AttributeKey;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.connection.Interceptor;
import io.starling.node.client.connection.Session;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.ForeignKey;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.node.routing.SegmentRequest;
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

  /**
   * Runs on grouped keys are counted under names of their own: until the group is formed, most
   * leave. They may also need other groups of its home, so each new one starts the count again.
   */
  private static final String IN_GROUP = " in a group";

  private static final String IN_PARTIAL_GROUP = " in a partial group";

  private static final Reply OVERTAKEN =
      Reply.failure(
          ErrorCode.TRYAGAIN,
          "the script used an undeclared key of another segment for the first time, and later"
              + " commands were already running; nothing was changed");

  private final CrossSegment across;
  private final ScriptLocality locality;

  ScriptRouting(CrossSegment across, ScriptLocality locality) {
    this.locality = locality;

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
    SegmentLayout layout = connection.session().layout();
    if (firstKey == null) {
      runKeyless(connection, command, arguments, reply);
    } else if (layout.segmentCount() == 1 || !across.isAvailable(connection)) {
      connection.route(command, arguments, reply);
    } else if (across.isNeeded(connection, command.keys().keysOf(arguments))) {
      across.route(connection, command, arguments, reply);
    } else if (isGrouped(layout, firstKey) && !locality.staysLocal(name, firstKey)) {
      boolean formed = SegmentLayout.isFormed(Objects.requireNonNull(layout.groupOf(firstKey)));
      runInGroup(
          connection,
          command,
          name + (formed ? IN_GROUP + layout.formedGroups() : IN_PARTIAL_GROUP),
          arguments,
          reply);
    } else {
      connection.route(
          command,
          arguments,
          withFallback(connection, name, locality.staysLocal(name, firstKey), arguments, reply));
    }
  }

  private static boolean isGrouped(SegmentLayout layout, byte[] key) {
    return layout.groupOf(key) != null && !ScriptLocality.hasHashTag(key);
  }

  /**
   * The application has promised nothing about its keys, so a pipelined script {@linkplain
   * ClientContext#roams roams}.
   */
  private void runInGroup(
      Connection connection,
      Command command,
      String script,
      List<byte[]> arguments,
      ReplyReceiver reply) {
    if (!locality.hasStayedLocal(script)) {
      connection.route(
          command,
          arguments,
          withFallback(connection, script, /* pipelined= */ false, arguments, reply));
      return;
    }
    Session session = connection.session();
    int home =
        session.layout().segmentOfKey(Objects.requireNonNull(command.keys().firstKey(arguments)));
    session.noteKeyCommand(command, arguments);
    session.accesses(home);
    session
        .router()
        .submit(session.request(home, command, arguments).in(session.context().roaming()), reply);
  }

  private ReplyReceiver withFallback(
      Connection connection,
      String script,
      boolean pipelined,
      List<byte[]> arguments,
      ReplyReceiver reply) {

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
            connection.session().router().noteAwaitedWrite(OVERTAKEN);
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
    SegmentLayout layout = connection.session().layout();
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
                int segment = connection.session().layout().segmentOfSlot(slot.getAsInt());
                connection.attribute(LAST_SEGMENT).set(segment);
                SegmentRequest again = connection.session().request(segment, command, arguments);
                // The slot does not tell where a grouped key is.
                boolean hasGroups = connection.session().layout().state().getGroupsCount() > 0;
                router.submit(hasGroups ? again.in(again.context().roaming()) : again, last);
              }
            }));
  }
}
