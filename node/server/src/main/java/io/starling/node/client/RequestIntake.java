package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.RequestSizes;
import io.starling.node.client.connection.Session;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.client.limits.MemoryBudget;
import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.reply.PendingReply;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.resp.PackedDecoder;
import io.starling.node.resp.ProtocolException;
import io.starling.node.resp.RequestDecoder;
import io.starling.node.resp.RequestLimits;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.RequestRun;
import java.util.List;

/**
 * Counts and dispatches the requests of one connection, as runs or one by one, within the budget of
 * the turn.
 */
final class RequestIntake {
  /** The next request must be taken on its own. */
  static final int NO_RUN = -1;

  private final ClientConnection connection;
  private final MemoryBudget memory;
  private final CommandDispatch dispatch;
  private final TurnBudget turns;
  private final RunReader runs;
  private final ReplyStream replies;
  private final LoopMetrics metrics;

  RequestIntake(
      ClientConnection connection, ClientPort port, ClientLoop loop, ReplyStream replies) {
    this.connection = connection;
    this.memory = port.memory();
    this.dispatch = port.dispatch();
    this.turns = loop.turns;
    this.runs = loop.runs;
    this.replies = replies;
    this.metrics = loop.metrics;
  }

  TurnBudget turns() {
    return turns;
  }

  void forgetInput() {
    runs.forgetInput();
  }

  /**
   * Takes a run from the input, if one begins there. Otherwise the decoder may get the request.
   *
   * @param before requests that the connection has taken just now
   * @return its size, 0 if the connection has to await its turn, or {@link #NO_RUN}
   */
  int takeRun(ByteBuf in, RequestDecoder decoder, RequestLimits limits, int before) {
    Session session = connection.session();
    boolean possible =
        session.isPlain()
            && !connection.activity().isMonitored()
            && !replies.isMuted()
            && PackedDecoder.fits(limits);
    Command command = possible ? runs.begin(in, decoder, dispatch, connection.handle()) : null;
    if (command == null) {
      return NO_RUN;
    }
    boolean moreFollows = runs.moreFollows(in);
    if (!turns.spend(before, moreFollows)) {
      return 0;
    }
    if (dispatch.mode() == PortMode.CLUSTER && (moreFollows || !replies.isIdle())) {
      session.notePipelining();
    }
    int more =
        moreFollows && session.ordering() == Ordering.DEFAULT
            ? Math.min(
                replies.roomForRun(runs.argumentCount()) - 1, TurnBudget.followersMax(before))
            : 0;
    RequestRun run = runs.finish(in, command, more, dispatch, connection.handle());
    submit(run, session);
    return run.size();
  }

  private void submit(RequestRun run, Session session) {
    Command command = run.command();
    turns.spendFollowers(run.size() - 1, run.length(), command.shortcut() != null);
    metrics.commands().add(run.size());
    connection.clock().requestCompleted();
    connection.barrier().beforeDispatch();
    connection.activity().evaluates(command, run.size());
    session.remember(command);
    if (command.is(CommandFlag.WRITE)) {
      session.noteWrite();
    }
    session.noteRun(run);
    session
        .router()
        .submitAdmitted(
            run, replies.append(run, session.version(), connection.clock().heardNanos()));
  }

  /**
   * Takes the request that a decoder has just completed, or puts it back if the connection has to
   * await its turn.
   */
  boolean take(List<byte[]> request, RequestDecoder decoder, InputMemory input, int before) {
    if (!turns.spend(before, connection.moreFollows())) {
      decoder.putBack(request);
      return false;
    }
    metrics.commands().increment();
    connection.clock().requestCompleted();
    PendingReply reply =
        new PendingReply(
            replies,
            connection.clock().heardNanos(),
            decoder.completedBytes(),
            Math.max(1, request.size() / 2));
    reply.hold(input.takePermit());
    turns.spendBytes(decoder.completedBytes());
    connection.barrier().beforeDispatch();
    int tooLong = decoder.takeTooLong();
    if (decoder.takeRefused() || tooLong > 0) {
      connection.session().failTransaction();
      reply.receive(refusal(tooLong));
    } else {
      dispatch.dispatch(request, connection, reply);
    }
    input.dispatched(reply);
    connection.barrier().afterDispatch(reply);
    reply.writeAs(connection.session().version());
    replies.append(reply);
    return true;
  }

  /**
   * @param tooLong the length of an argument above the limit; 0 if the request as a whole is
   */
  private Reply refusal(int tooLong) {
    ConnectionSettings settings = connection.handle().settings();
    if (tooLong == 0) {
      return RequestSizes.beyondHeap(memory.arguments().requestBytesMax());
    }
    return settings.takesLargeRequests()
        ? Arguments.error(
            "an argument is %d bytes; the limit is %d (proto-max-bulk-len)"
                .formatted(tooLong, settings.requests().argumentLengthMax()))
        : Limits.argumentTooLong(tooLong);
  }

  void answerBroken(ProtocolException broken) {
    PendingReply reply = new PendingReply(replies, connection.clock().heardNanos(), 0, 1);
    reply.receive(Arguments.error(String.valueOf(broken.getMessage())));
    replies.append(reply);
  }

  /**
   * Whether a transaction goes on although its client does not read. Its commands take less memory
   * in the queue than as input that is read ahead, and their replies are short.
   */
  boolean queuesUnread() {
    return connection.session().transaction() != null
        && replies.hasRoomForUnread()
        && memory.hasRoomToReadAhead();
  }
}
