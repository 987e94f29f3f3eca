package io.starling.node.client;

import io.netty.buffer.ByteBuf;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.Session;
import io.starling.node.command.Command;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.table.RecentCommand;
import io.starling.node.resp.PackedDecoder;
import io.starling.node.resp.RequestDecoder;
import io.starling.node.routing.RequestRun;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes runs out of the input of a connection (docs/design/request-path.md#runs). A request joins a
 * run only if {@link CommandDispatch} would do nothing but submit it. One instance serves the
 * connections of a loop in turn.
 */
final class RunReader {
  private final PackedDecoder decoder = new PackedDecoder();
  private final RequestRun.Builder builder = new RequestRun.Builder();
  private final PackedArguments arguments = new PackedArguments();
  private final RecentCommand commands =
      new RecentCommand(request -> CommandTable.find(request.get(0)));
  private final IntSupplier nextSlot = this::slotOfNext;
  private final LocalLoop loop;
  private SegmentLayout layout = new SegmentLayout(1);
  private int start;
  private int end;
  private int argumentCount;

  /** Whether the checks have looked at an argument, so that each request must pass them. */
  private boolean checksEach;

  RunReader(LocalLoop loop) {
    this.loop = loop;
  }

  /** Must be called before a buffer that was read here changes. */
  void forgetInput() {
    decoder.forget();
  }

  /**
   * Begins a run with the next request, which stays in the input. If its command forms no runs, the
   * request moves to the connection's decoder instead, so that it is not parsed twice.
   *
   * @return its command; null if it must be taken on its own
   */
  @Nullable Command begin(
      ByteBuf in, RequestDecoder single, CommandDispatch dispatch, Connection connection) {
    builder.clear();
    start = decoder.load(in);
    end = decoder.parse(start, builder.bounds(), builder.nextBounds());
    if (end == PackedDecoder.NONE) {
      return null;
    }
    argumentCount = decoder.argumentCount();
    Command command = commands.find(nextArguments());
    if (command == null || !dispatch.formsRuns(command, argumentCount)) {
      single.adopt(arguments.unpack());
      in.skipBytes(end - start);
      return null;
    }
    checksEach = true;
    layout = connection.session().layout();
    return addFirst(command, dispatch, connection) ? command : null;
  }

  /** A write may be waiting only for reads that this loop has yet to serve. */
  private boolean addFirst(Command command, CommandDispatch dispatch, Connection connection) {
    Session session = connection.session();
    if (add(command, dispatch, connection, session)) {
      return true;
    }
    if (!session.router().isIdle()) {
      loop.takeWaiting();
      return add(command, dispatch, connection, session);
    }
    return false;
  }

  int argumentCount() {
    return argumentCount;
  }

  /** Whether the input has more than the requests so far. */
  boolean moreFollows(ByteBuf in) {
    return in.readableBytes() > end - start;
  }

  /** Adds up to so many further requests to the run that was begun, and consumes all. */
  RequestRun finish(
      ByteBuf in, Command command, int more, CommandDispatch dispatch, Connection connection) {
    Session session = connection.session();
    byte[] window = decoder.window();
    for (int left = more; left > 0; left--) {
      int next = decoder.parse(end, builder.bounds(), builder.nextBounds());
      if (next == PackedDecoder.NONE
          || decoder.argumentCount() != argumentCount
          || !builder.nextHasSameName(window)
          || !add(command, dispatch, connection, session)) {
        break;
      }
      end = next;
    }
    in.skipBytes(end - start);
    return builder.build(
        command,
        new RequestRun.Origin(session.levels(), session.orderOf(command), session.context()),
        window);
  }

  private boolean add(
      Command command, CommandDispatch dispatch, Connection connection, Session session) {
    int segment = builder.nextSegment(decoder.window(), layout);
    if (!dispatch.keys().takesInRun(segment, nextSlot, session)
        || !session.router().admitsAtOnce(command, segment)
        || (checksEach && !passes(command, dispatch, connection))) {
      return false;
    }
    builder.add(segment, argumentCount);
    return true;
  }

  private boolean passes(Command command, CommandDispatch dispatch, Connection connection) {
    boolean passes = dispatch.passes(connection, command, nextArguments());
    checksEach = !passes || arguments.wasRead();
    return passes;
  }

  private PackedArguments nextArguments() {
    return arguments.moveTo(
        decoder.window(), builder.bounds(), builder.nextBounds(), argumentCount);
  }

  private int slotOfNext() {
    return HashSlot.of(nextArguments().get(RequestRun.KEY));
  }
}
