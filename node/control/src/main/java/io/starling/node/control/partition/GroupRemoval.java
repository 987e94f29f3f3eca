package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** Removes learned groups from the homes that this node leads, one of each home at a time. */
final class GroupRemoval {
  private static final Duration UNUSED = Duration.ofDays(7);
  private static final Duration MEASUREMENT_LIFETIME = Duration.ofMinutes(10);

  /** What a home held besides the keys that a removal could spread. It spares most scans. */
  private record Rest(long bytes, long atMillis) {}

  private final GroupForming.Context context;
  private final Partitioner.Node node;
  private final Map<Integer, Rest> rests = new TreeMap<>();

  GroupRemoval(GroupForming.Context context) {
    this.context = context;
    this.node = context.node();
  }

  /**
   * @param staysOver whether a segment has been over split-size or split-load for a while
   */
  void judge(SegmentLayout layout, List<SplitRule.Measured> own, IntPredicate staysOver) {
    rests
        .values()
        .removeIf(rest -> node.wallMillis() - rest.atMillis() > MEASUREMENT_LIFETIME.toMillis());
    List<KeyGroup> led =
        layout.state().getGroupsList().stream()
            .filter(group -> new LayoutTask.Grouping(layout, group).isAutomatic())
            .filter(group -> own.stream().anyMatch(each -> each.segment() == group.getHome()))
            .toList();
    List<ByteString> unused = context.traffic().unused(prefixesOf(led), UNUSED);
    for (SplitRule.Measured home : own) {
      List<KeyGroup> groups =
          led.stream().filter(group -> group.getHome() == home.segment()).toList();
      Optional<KeyGroup> leaving = groups.stream().filter(KeyGroup::getRemoving).findFirst();
      if (leaving.isPresent()) {
        resume(layout, leaving.get());
      } else if (!groups.isEmpty()) {
        judgeHome(home, prefixesOf(groups), staysOver.test(home.segment()), unused);
      }
    }
  }

  private static List<ByteString> prefixesOf(List<KeyGroup> groups) {
    return groups.stream().map(KeyGroup::getPrefix).toList();
  }

  private void resume(SegmentLayout layout, KeyGroup group) {
    if (group.getSuspended()
        && !new LayoutOrders(layout, node.wallMillis(), "").isPostponed(group.getPrefix())) {
      remove(group.getPrefix(), "It was learned, and its removal was cancelled earlier.");
    }
  }

  /**
   * Load alone removes no queue, which would be far slower apart. Only the first key of a command
   * is sampled, so a group is unused only if all of its home are.
   */
  private void judgeHome(
      SplitRule.Measured home,
      List<ByteString> prefixes,
      boolean staysOver,
      List<ByteString> unused) {
    KeyTraffic traffic = context.traffic();
    Optional<ByteString> tooBusy =
        prefixes.stream()
            .filter(prefix ->
                staysOver
                    && traffic.isSpread(prefix)
                    && context.exceedsLoad(traffic.commandsPerSecond(prefix)))
            .findFirst();
    long restBytes = rests.getOrDefault(home.segment(), new Rest(0, 0)).bytes();
    if (unused.containsAll(prefixes)) {
      remove(prefixes.getFirst(), "It was learned, and has been unused for a week.");
    } else if (tooBusy.isPresent()) {
      remove(tooBusy.get(), "It was learned, exceeds split-load, and no longer has a busy key.");
    } else if (whyTooLarge(home, home.bytes() - restBytes, staysOver).isPresent()
        && !context.attempts().isMeasuring()
        && context.attempts().mayTry(home.segment() + " as a home")) {
      context
          .attempts()
          .measureEach(
              List.of(new SegmentLayout.Range(0, HashSlot.COUNT, home.segment())),
              prefixes,
              sizes -> removeLargest(home, sizes, staysOver));
    }
  }

  private void removeLargest(
      SplitRule.Measured home, Map<ByteString, FoundKeys> sizes, boolean staysOver) {
    long bytes = GroupForming.usualBytes(sizes);
    rests.put(home.segment(), new Rest(home.bytes() - bytes, node.wallMillis()));
    ByteString largest =
        Collections.max(
                sizes.entrySet(), Comparator.comparingLong(each -> each.getValue().getUsualBytes()))
            .getKey();
    whyTooLarge(home, bytes, staysOver).ifPresent(reason -> remove(largest, reason));
  }

  private Optional<String> whyTooLarge(
      SplitRule.Measured home, long groupBytes, boolean staysOver) {
    GroupRoom room = node.groupRoom();
    if (room.isOutgrown(node.membersOf(home.segment()), groupBytes)) {
      return Optional.of("It was learned, and is filling a member of its home.");
    }
    return staysOver && groupBytes > context.settings().bytesMax()
        ? Optional.of("It was learned, and the groups of its home exceed split-size.")
        : Optional.empty();
  }

  private void remove(ByteString prefix, String reason) {
    if (context.attempts().mayTry(prefix)) {
      node.order(reason, orders -> orders.removeGroup(prefix, /* declined= */ false));
    }
  }
}
