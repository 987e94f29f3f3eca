package io.starling.node.actions;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.partition.KeyTraffic;
import io.starling.node.controlloop.LayoutService;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * An operator's orders for groups, splits and merges. Any node takes them, and answers once they
 * are recorded.
 */
public record LayoutActions(LayoutService layouts) {
  private static final long WAIT_SECONDS = 20;

  /** By their path after {@code /api/}. */
  public SortedMap<String, AdminAction> byName() {
    SortedMap<String, AdminAction> actions = new TreeMap<>();
    actions.put(
        "cluster/group-add",
        given -> order(orders -> orders.addGroup(prefix(given), /* learned= */ false)));
    actions.put(
        "cluster/group-remove",
        given -> order(orders -> orders.removeGroup(prefix(given), /* declined= */ true)));
    actions.put("cluster/split", given -> order(orders -> split(orders, given)));
    actions.put(
        "cluster/merge",
        given -> order(orders -> orders.merge(number(given, "segment"), number(given, "into"))));
    actions.put(
        "cluster/layout-cancel", given -> order(orders -> orders.cancel(number(given, "segment"))));
    return actions;
  }

  private LayoutChange split(LayoutOrders orders, Map<String, String> given) {
    SegmentLayout layout = orders.layout();
    int segment = number(given, "segment");
    SegmentLayout.Range slots =
        given.containsKey("at")
            ? new SegmentLayout.Range(number(given, "at"), layout.lastSlot(segment) + 1, segment)
            : KeyTraffic.upperHalf(layout, segment);
    double all = LayoutTask.slotsOf(layout, new SegmentLayout.Range(0, HashSlot.COUNT, segment));
    return orders.split(
        slots, LayoutTask.slotsOf(layout, slots) / all, layouts.membersLike(segment));
  }

  private static ByteString prefix(Map<String, String> given) {
    try {
      return TextFormat.unescapeBytes(given.getOrDefault("prefix", ""));
    } catch (TextFormat.InvalidEscapeSequenceException invalid) {
      throw new RefusedException("the prefix has an invalid escape; write a backslash twice");
    }
  }

  private static int number(Map<String, String> given, String name) {
    String text = given.getOrDefault(name, "");
    if (!text.matches("\\d{1,5}")) {
      throw new RefusedException("\"" + name + "\" must be a number from 0 to 16383");
    }
    return Integer.parseInt(text);
  }

  private Outcome order(Function<LayoutOrders, LayoutChange> change) {
    Reply reply =
        layouts
            .order("An operator has ordered it.", change)
            .completeOnTimeout(
                Reply.failure(ErrorCode.UNKNOWN, "no answer in time"),
                WAIT_SECONDS,
                TimeUnit.SECONDS)
            .join();
    if (reply instanceof Reply.Failure failure) {
      return new Outcome.Refused(
          failure.code() == ErrorCode.UNKNOWN
              ? "the order may or may not be recorded: check with `starling layout`"
              : failure.text());
    }
    return new Outcome.Done(((Reply.Status) reply).text());
  }
}
