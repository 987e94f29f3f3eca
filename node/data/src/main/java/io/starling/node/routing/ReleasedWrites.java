package io.starling.node.routing;

import io.starling.node.command.Command;
import io.starling.node.command.argument.Limits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Held writes that are released together. They travel as a run, and so can take shortcuts. */
final class ReleasedWrites implements RunReceiver {
  /** So that a full run stays within the size of one. */
  private static final int REQUEST_BYTES_MAX = Character.MAX_VALUE / RequestRun.SIZE_MAX;

  private final List<OrderedRequest> entries;
  private final RequestRun run;

  private ReleasedWrites(List<OrderedRequest> entries, Command command) {
    SegmentRequest first = entries.getFirst().request;
    List<List<byte[]>> calls = new ArrayList<>(entries.size());
    entries.forEach(entry -> calls.add(entry.request.arguments()));
    this.entries = entries;
    this.run =
        RequestRun.pack(
            command,
            new RequestRun.Origin(first.levels(), first.connection(), first.context()),
            calls,
            index -> entries.get(index).segment);
  }

  /** Submits requests in their order. */
  static void submit(List<OrderedRequest> released, SegmentRouter router) {
    int end;
    for (int start = 0; start < released.size(); start = end) {
      OrderedRequest first = released.get(start);
      Command command = first.request.command();
      end = start + 1;
      if (command == null || !fits(first)) {
        router.submit(first.request, first);
        continue;
      }
      while (end < Math.min(released.size(), start + RequestRun.SIZE_MAX)
          && fits(released.get(end))
          && areAlike(first.request, released.get(end).request)) {
        end++;
      }
      ReleasedWrites writes =
          new ReleasedWrites(List.copyOf(released.subList(start, end)), command);
      router.submit(writes.run, writes);
    }
  }

  static boolean fits(OrderedRequest entry) {
    SegmentRequest request = entry.request;
    Command command = request.command();
    return command != null
        && entry.isClientWrite
        && command.shortcut() != null
        && !request.context().roams()
        && RequestRun.carries(command, request.arguments().size())
        && Limits.requestBytes(request.arguments()) <= REQUEST_BYTES_MAX;
  }

  private static boolean areAlike(SegmentRequest one, SegmentRequest other) {
    return Arrays.equals(one.arguments().getFirst(), other.arguments().getFirst())
        && one.arguments().size() == other.arguments().size()
        && one.connection() == other.connection()
        && one.levels().equals(other.levels())
        && one.context().equals(other.context());
  }

  @Override
  public void receive(long answered) {
    for (long left = answered; left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      entries.get(index).receive(run.reply(index));
    }
  }

  @Override
  public void took(int index, long nanos) {
    entries.get(index).took(nanos);
  }

  @Override
  public long connection() {
    return entries.getFirst().connection();
  }

  @Override
  public long position(int index) {
    return entries.get(index).position;
  }

  @Override
  public int lossesKnown(int index) {
    return entries.get(index).lossesKnown();
  }

  @Override
  public boolean reserve(int index, long replyBytes) {
    return entries.get(index).reserve(replyBytes);
  }
}
