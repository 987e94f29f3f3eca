package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures one candidate of the {@link GroupLearner}, finds it a home, and orders its groups. */
final class GroupForming {
  private static final int SAMPLED_RANGES = 8;

  /** The remaining groups are left to operators. */
  private static final int LEARNED_GROUPS_MAX = LayoutOrders.GROUPS_MAX - 32;

  /** Each group takes a pass over all segments, so more are joined where that adds no data. */
  private static final int SEPARATE_PREFIXES_MAX = 2;

  /**
   * What the common prefix may add: so many bytes, and this share for changes between measurements.
   */
  private static final long STRAY_BYTES = 64 << 10;

  private static final double STRAY_SHARE = 0.1;

  /** The parts of a {@link Partitioner} that the rules for groups use. */
  record Context(
      PartitionSettings settings, Partitioner.Node node, Attempts attempts, KeyTraffic traffic) {
    boolean exceedsLoad(double commandsPerSecond) {
      return commandsPerSecond * node.secondsPerCommand()
          > settings.loadMax() * node.room().loopCores();
    }
  }

  private final Context context;
  private final SegmentLayout layout;
  private final GroupLearner.Candidate candidate;
  private final LayoutOrders orders;

  /** The groups that overlap the candidate's prefixes. */
  private final List<KeyGroup> existing;

  /** The prefixes that no group covers. */
  private final List<ByteString> missing;

  GroupForming(Context context, SegmentLayout layout, GroupLearner.Candidate candidate) {
    this.context = context;
    this.layout = layout;
    this.candidate = candidate;
    this.orders = new LayoutOrders(layout, context.node().wallMillis(), "");
    this.existing = groupsOverlapping(candidate.prefixes());
    this.missing =
        candidate.prefixes().stream()
            .filter(
                prefix ->
                    existing.stream().noneMatch(group -> prefix.startsWith(group.getPrefix())))
            .toList();
  }

  private List<KeyGroup> groupsOverlapping(List<ByteString> prefixes) {
    return layout.state().getGroupsList().stream()
        .filter(
            group ->
                prefixes.stream()
                    .anyMatch(
                        prefix ->
                            prefix.startsWith(group.getPrefix())
                                || group.getPrefix().startsWith(prefix)))
        .toList();
  }

  /** Returns whether it has begun. What operators have grouped is left to them. */
  boolean tryToBegin() {
    boolean wanted =
        !missing.isEmpty()
            && existing.stream().allMatch(group -> group.getLearned() && !group.getRemoving())
            && missing.stream().noneMatch(orders::isPostponed)
            && layout.state().getGroupsCount() + missing.size() <= LEARNED_GROUPS_MAX;
    if (!wanted || !context.attempts().mayTry(missing)) {
      return false;
    }
    if (!missing.stream().allMatch(orders::mayLearn)) {
      reject("an operator has removed such a group");
    } else if (isTooBusy(missing)) {
      reject("its other commands exceed split-load");
    } else {
      measureHotKey();
    }
    return true;
  }

  private boolean isTooBusy(List<ByteString> prefixes) {
    double ownShare =
        (double) Math.max(1, context.node().primaries().size()) / layout.segmentCount();
    return context.exceedsLoad(
        prefixes.stream().mapToDouble(context.traffic()::commandsPerSecond).sum() / ownShare);
  }

  private void measureHotKey() {
    int slot = HashSlot.of(candidate.hotKey().toByteArray());
    context
        .attempts()
        .measure(
            List.of(new SegmentLayout.Range(slot, slot + 1, layout.segmentOfSlot(slot))),
            candidate.hotKey(),
            this::measurePrefixes);
  }

  private void measurePrefixes(FoundKeys hot) {
    List<SegmentLayout.Range> all = layout.ranges();
    List<SegmentLayout.Range> sample =
        IntStream.range(0, all.size())
            .filter(index -> index % Math.ceilDiv(all.size(), SAMPLED_RANGES) == 0)
            .mapToObj(all::get)
            .toList();
    double scale =
        (double) HashSlot.COUNT / sample.stream().mapToInt(SegmentLayout.Range::size).sum();
    Optional<ByteString> common = commonPrefix();
    context
        .attempts()
        .measureEach(
            sample,
            Stream.concat(common.stream(), missing.stream()).toList(),
            sizes -> {
              Optional<FoundKeys> ofCommon = common.map(sizes::remove);
              double bytes = scale * usualBytes(sizes);
              if (Stream.concat(Stream.of(hot), sizes.values().stream())
                  .anyMatch(each -> each.getOversizedBytes() > 0)) {
                reject("a key is too large to move in a short pause");
                return;
              }
              boolean joins =
                  ofCommon
                      .map(found -> scale * (found.getUsualBytes() + found.getOversizedBytes()))
                      .filter(whole -> whole <= (1 + STRAY_SHARE) * bytes + STRAY_BYTES)
                      .isPresent();
              place(joins ? common.stream().toList() : missing, bytes + hot.getUsualBytes());
            });
  }

  static long usualBytes(Map<ByteString, FoundKeys> sizes) {
    return sizes.values().stream().mapToLong(FoundKeys::getUsualBytes).sum();
  }

  /** One that could replace the missing prefixes. */
  private Optional<ByteString> commonPrefix() {
    return Optional.of(KeyStems.commonPrefix(missing))
        .filter(
            common ->
                missing.size() > SEPARATE_PREFIXES_MAX
                    && !common.isEmpty()
                    && groupsOverlapping(List.of(common)).isEmpty()
                    && orders.mayLearn(common)
                    && !isTooBusy(List.of(common)));
  }

  private void place(List<ByteString> prefixes, double bytes) {
    GroupRoom room = context.node().groupRoom();
    List<Integer> homes =
        existing.isEmpty() ? orders.homes() : List.of(existing.getFirst().getHome());
    Optional<Integer> home =
        homes.stream()
            .filter(each -> room.admits(context.node().membersOf(each), bytes))
            .findFirst();
    Optional<ByteString> narrower =
        existing.stream()
            .map(KeyGroup::getPrefix)
            .filter(old -> prefixes.stream().anyMatch(old::startsWith))
            .findFirst();
    if (GroupRoom.GROWTH * bytes > context.settings().bytesMax()) {
      reject("its keys exceed half of split-size");
    } else if (home.isEmpty()) {
      reject("no segment's members have room to spare for its keys");
    } else if (narrower.isPresent()) {
      context
          .node()
          .order(
              "It was learned, and its transactions now need a shorter prefix.",
              latest -> latest.removeGroup(narrower.get(), /* declined= */ false));
    } else {
      context
          .node()
          .order(
              candidate.reason(),
              latest -> latest.addGroups(prefixes, home.get(), /* learned= */ true));
    }
  }

  private void reject(String why) {
    context
        .attempts()
        .reject(missing, -1, "did not group a prefix", candidate.reason() + " But " + why + ".");
  }
}
