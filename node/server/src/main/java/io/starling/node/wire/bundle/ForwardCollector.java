package io.starling.node.wire.bundle;

import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.PackedArguments;
import io.starling.node.command.table.CommandTable;
import io.starling.node.command.table.RecentCommand;
import io.starling.node.resp.PackedDecoder;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardedRun;
import io.starling.node.routing.Levels;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.HashSlot;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Joins the consecutive forwards of a bundle into runs, where their commands allow it. */
final class ForwardCollector {
  private final byte[] bytes;
  private final RequestRun.Builder run = new RequestRun.Builder();
  private final PackedArguments arguments = new PackedArguments();
  private final RecentCommand commands = new RecentCommand(CommandTable::forSegment);
  private final long[] ids = new long[RequestRun.SIZE_MAX];
  private char[] bounds = new char[2 * PackedDecoder.ARGUMENTS_MAX];
  private RequestRun.Origin origin =
      new RequestRun.Origin(Levels.DEFAULT, SegmentRequest.UNORDERED, ClientContext.DEFAULT);
  private @Nullable Command command;
  private int argumentCount;

  /**
   * @param bytes in which the bundles lie
   */
  ForwardCollector(byte[] bytes) {
    this.bytes = bytes;
  }

  /** The array for the offset and length of each argument of the next forward. */
  char[] boundsFor(int count) {
    if (bounds.length < 2 * count) {
      bounds = new char[2 * count];
    }
    return bounds;
  }

  void add(
      long id,
      int segment,
      long connection,
      ClientContext context,
      int count,
      BundleReader.Receiver receiver) {
    boolean fits =
        segment < HashSlot.COUNT
            && count <= PackedDecoder.ARGUMENTS_MAX
            && bounds[2 * count - 2] + bounds[2 * count - 1] - bounds[0]
                <= PackedDecoder.REQUEST_BYTES_MAX;
    if (!(fits && continuesRun(connection, context, count))) {
      deliver(receiver);
      Command named = commands.find(arguments.moveTo(bytes, bounds, 0, count));
      if (!fits || named == null || !RequestRun.carries(named, count)) {
        receiver.receive(
            new Forward(
                id,
                new SegmentRequest(
                    segment, arguments.unpack(), Levels.DEFAULT, connection, named, context)));
        return;
      }
      command = named;
      argumentCount = count;
      origin = new RequestRun.Origin(Levels.DEFAULT, connection, context);
      System.arraycopy(bounds, 0, run.bounds(), run.nextBounds(), 2 * count);
    }
    ids[run.size()] = id;
    run.add(segment, count);
  }

  private boolean continuesRun(long connection, ClientContext context, int count) {
    if (command == null
        || run.size() == RequestRun.SIZE_MAX
        || count != argumentCount
        || connection != origin.connection()
        || !context.equals(origin.context())) {
      return false;
    }
    System.arraycopy(bounds, 0, run.bounds(), run.nextBounds(), 2 * count);
    return run.nextHasSameName(bytes);
  }

  /** Ends the run, if there is one. */
  void deliver(BundleReader.Receiver receiver) {
    Command named = command;
    if (named != null) {
      ForwardedRun forwarded =
          new ForwardedRun(run.build(named, origin, bytes), Arrays.copyOf(ids, run.size()));
      command = null;
      run.clear();
      receiver.receive(forwarded);
    }
  }
}
