package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures one candidate of the {@link GroupLearner}, finds it a home, and orders its groups. */
final class GroupForming {
  private static final int SAMPLED_RANGES = 8;
  private static final int MEASURED_HOMES_MAX = 4;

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
            .filter(prefix ->
                existing.stream().noneMatch(group -> prefix.startsWith(group.getPrefix())))
            .toList();
  }

  private List<KeyGroup> groupsOverlapping(List<ByteString> prefixes) {
    return layout.state().getGroupsList().stream()
        .filter(group ->
            prefixes.stream()
                .anyMatch(prefix ->
                    prefix.startsWith(group.getPrefix()) || group.getPrefix().startsWith(prefix)))
        .toList();
  }

  /** Returns whether it has begun. What operators have grouped is left to them. */
  boolean tryToBegin() {
    if (existing.stream().map(KeyGroup::getHome).distinct().count() > 1) {
      return tryToUnite();
    }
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

  /** Removes a group of the smallest home. It is learned again later, and then joins the others. */
  private boolean tryToUnite() {
    List<ByteString> prefixes = existing.stream().map(KeyGroup::getPrefix).toList();
    boolean wanted =
        existing.stream()
                .allMatch(group ->
                    group.getLearned() && !group.getRemoving() && SegmentLayout.isFormed(group))
            && !isTooBusy(prefixes);
    if (!wanted || !context.attempts().mayTry(prefixes)) {
      return false;
    }
    List<SegmentLayout.Range> homes =
        existing.stream().map(KeyGroup::getHome).distinct().map(GroupForming::allOf).toList();
    context.attempts().measureEach(homes, prefixes, this::removeSmallestSide);
    return true;
  }

  private void removeSmallestSide(Map<ByteString, FoundKeys> sizes) {
    Map<Integer, Long> bytesByHome = new TreeMap<>();
    for (KeyGroup group : existing) {
      long bytes =
          sizes.getOrDefault(group.getPrefix(), FoundKeys.getDefaultInstance()).getUsualBytes();
      bytesByHome.merge(group.getHome(), bytes, Long::sum);
    }
    List<KeyGroup> ordered =
        existing.stream()
            .sorted(
                Comparator.comparing(
                        (KeyGroup group) -> bytesByHome.getOrDefault(group.getHome(), 0L))
                    .thenComparingInt(KeyGroup::getHome))
            .toList();
    int home = ordered.getLast().getHome();
    long heldBytes = bytesByHome.getOrDefault(home, 0L);
    if (fits(home, (double) (usualBytes(sizes) - heldBytes), heldBytes)) {
      remove(
          ordered.getFirst().getPrefix(),
          "It was learned, and its transactions also use the groups of another home.");
    } else {
      context
          .attempts()
          .reject(
              existing.stream().map(KeyGroup::getPrefix).toList(),
              -1,
              "did not unite groups",
              candidate.reason() + " But they do not fit one home.");
    }
  }

  private static SegmentLayout.Range allOf(int segment) {
    return new SegmentLayout.Range(0, HashSlot.COUNT, segment);
  }

  private boolean fits(int home, double bytes, long heldBytes) {
    return GroupRoom.GROWTH * bytes + heldBytes <= context.settings().bytesMax()
        && context
            .node()
            .groupRoom()
            .admits(context.node().membersOf(home), bytes, (double) heldBytes);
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
        .filter(common ->
            missing.size() > SEPARATE_PREFIXES_MAX
                && !common.isEmpty()
                && groupsOverlapping(List.of(common)).isEmpty()
                && orders.mayLearn(common)
                && !isTooBusy(List.of(common)));
  }

  private void place(List<ByteString> prefixes, double bytes) {
    List<Integer> homes =
        existing.isEmpty() ? orders.homes() : List.of(existing.getFirst().getHome());
    if (GroupRoom.GROWTH * bytes > context.settings().bytesMax()) {
      reject("its keys exceed half of split-size");
    } else {
      placeInFirstFit(
          prefixes,
          bytes,
          homes.stream().filter(home -> fits(home, bytes, 0)).limit(MEASURED_HOMES_MAX).toList());
    }
  }

  /** A home's other learned groups count, as they do for {@link GroupRemoval}. */
  private void placeInFirstFit(List<ByteString> prefixes, double bytes, List<Integer> homes) {
    if (homes.isEmpty()) {
      reject("no segment has room to spare for its keys");
      return;
    }
    int home = homes.getFirst();
    List<ByteString> held =
        layout.state().getGroupsList().stream()
            .filter(group -> group.getHome() == home && group.getLearned())
            .map(KeyGroup::getPrefix)
            .filter(old -> prefixes.stream().noneMatch(old::startsWith))
            .toList();
    if (held.isEmpty()) {
      order(prefixes, home);
      return;
    }
    context
        .attempts()
        .measureEach(
            List.of(allOf(home)),
            held,
            sizes -> {
              if (fits(home, bytes, usualBytes(sizes))) {
                order(prefixes, home);
              } else {
                placeInFirstFit(prefixes, bytes, homes.subList(1, homes.size()));
              }
            });
  }

  private void order(List<ByteString> prefixes, int home) {
    Optional<ByteString> narrower =
        existing.stream()
            .map(KeyGroup::getPrefix)
            .filter(old -> prefixes.stream().anyMatch(old::startsWith))
            .findFirst();
    if (narrower.isPresent()) {
      remove(narrower.get(), "It was learned, and its transactions now need a shorter prefix.");
    } else {
      context
          .node()
          .order(
              candidate.reason(), latest -> latest.addGroups(prefixes, home, /* learned= */ true));
    }
  }

  private void remove(ByteString prefix, String reason) {
    context.node().order(reason, latest -> latest.removeGroup(prefix, /* declined= */ false));
  }

  private void reject(String why) {
    context
        .attempts()
        .reject(missing, -1, "did not group a prefix", candidate.reason() + " But " + why + ".");
  }
}
