package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.control.balance.Reason;
import io.starling.node.sketch.Reservoir;
import io.starling.node.transaction.LayoutChange;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.node.transfer.LayoutAgent;
import io.starling.node.transfer.LayoutOrders;
import io.starling.storage.entry.Key;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Turns what the rules find into orders, one at a time. A candidate is first measured where its
 * size matters.
 */
public final class Partitioner {
  private static final int JUDGE_SECONDS = 5;
  private static final int SAMPLED_RANGES = 8;

  /** The remaining groups are left to operators. */
  private static final int LEARNED_GROUPS_MAX = LayoutOrders.GROUPS_MAX - 32;

  private static final Duration UNUSED_GROUP = Duration.ofDays(7);

  /** Until a candidate whose keys were too large, or could not be parted, is measured again. */
  private static final Duration AFTER_REJECTION = Duration.ofMinutes(10);

  private static final Duration AFTER_ATTEMPT = Duration.ofSeconds(15);
  private static final Duration AFTER_CANCELLATION = Duration.ofHours(1);

  /** The node. Results come in the partitioner's thread. */
  public interface Node {
    List<SplitRule.Measured> primaries();

    SplitRule.Room room();

    long wallMillis();

    /** What a plain command costs here. */
    double secondsPerCommand();

    /** For a segment that is split from this one. */
    List<NodeId> membersLike(int segment);

    /** See {@link LayoutAgent#measure}. */
    void measure(
        SegmentLayout.Range slots, ByteString prefix, Consumer<Optional<FoundKeys>> result);

    /** Asks all nodes for their {@link #cold} segments. */
    void findCold(Consumer<List<Integer>> result);

    void order(String reason, Function<LayoutOrders, LayoutChange> change);

    /** A prefix or segment stays as it is. */
    void rejected(int segment, String what, String reason);
  }

  private final PartitionSettings settings;
  private final Node node;
  private final KeyTraffic traffic = new KeyTraffic();
  private final GroupLearner learner = new GroupLearner();
  private final SplitRule rule;

  /** By prefix or segment number. */
  private final Map<Object, Long> notBeforeNanos = new LinkedHashMap<>();

  private volatile List<SplitRule.Verdict> verdicts = List.of();
  private volatile List<Integer> cold = List.of();
  private long nowNanos;
  private long seconds;
  private boolean waiting;
  private int seenVersion;

  public Partitioner(PartitionSettings settings, Node node) {
    this.settings = settings;
    this.node = node;
    this.rule = new SplitRule(settings, traffic);
  }

  /** Of this node's segments that are over a limit. Any thread. */
  public List<SplitRule.Verdict> verdicts() {
    return verdicts;
  }

  /** This node's segments that could be merged. Any thread. */
  public List<Integer> cold() {
    return cold;
  }

  /** Takes the samples of one second. */
  public void observe(
      SegmentLayout layout,
      List<Reservoir.Sample<byte[]>> commands,
      List<Reservoir.Sample<List<Key>>> crossings) {
    traffic.observe(layout, commands);
    learner.observe(crossings);
  }

  /** To be called once a second. */
  public void decide(SegmentLayout layout, boolean paused, long nanos) {
    nowNanos = nanos;
    notBeforeNanos.values().removeIf(until -> nanos - until >= 0);
    respectCancellations(layout);
    boolean judges = ++seconds % JUDGE_SECONDS == 0;
    List<SplitRule.Measured> own = judges ? node.primaries() : List.of();
    if (judges) {
      verdicts = rule.judge(layout, own, node.room(), nanos);
      cold = rule.cold(nanos);
    }
    if (paused || waiting) {
      return;
    }
    if (judges) {
      split(layout);
      merge(layout);
      dropOutgrown(layout);
      dropUnused(layout, own);
    } else if (settings.learnsGroups() && layout.state().getGroupsCount() < LEARNED_GROUPS_MAX) {
      learner.candidates().stream()
          .filter(each -> layout.groupOf(each.hotKey().bytes()) == null && mayTry(each.prefix()))
          .findFirst()
          .ifPresent(each -> consider(layout, each));
    }
  }

  private void respectCancellations(SegmentLayout layout) {
    for (LayoutEvent event : layout.state().getEventsList()) {
      if (event.getCancelled() && event.getVersion() > seenVersion) {
        long ageMillis =
            Math.clamp(node.wallMillis() - event.getAtMillis(), 0, AFTER_CANCELLATION.toMillis());
        notBeforeNanos.put(
            event.getSegments(0), nowNanos + AFTER_CANCELLATION.minusMillis(ageMillis).toNanos());
      }
    }
    seenVersion = layout.version();
  }

  private boolean mayTry(Object subject) {
    return notBeforeNanos.putIfAbsent(subject, nowNanos + AFTER_ATTEMPT.toNanos()) == null;
  }

  private void reject(Object subject, int segment, String what, String reason) {
    notBeforeNanos.put(subject, nowNanos + AFTER_REJECTION.toNanos());
    node.rejected(segment, what, reason);
  }

  private void consider(SegmentLayout layout, GroupLearner.Candidate candidate) {
    ByteString prefix = candidate.prefix();
    int hotSlot = HashSlot.of(candidate.hotKey().bytes());
    Consumer<String> reject =
        why ->
            reject(prefix, -1, "did not group a prefix", candidate.reason() + " But " + why + ".");
    double ownShare = (double) Math.max(1, node.primaries().size()) / layout.segmentCount();
    if (exceedsLoad(traffic.commandsPerSecond(prefix) / ownShare)) {
      reject.accept("its other commands exceed split-load");
      return;
    }
    try {
      LayoutChange unused = new LayoutOrders(layout, 0, "").addGroup(prefix, /* learned= */ true);
    } catch (RefusedException refused) {
      reject.accept("it overlaps a group that exists or was removed");
      return;
    }
    List<SegmentLayout.Range> all = layout.ranges();
    List<SegmentLayout.Range> sample =
        IntStream.range(0, all.size())
            .filter(index -> index % Math.ceilDiv(all.size(), SAMPLED_RANGES) == 0)
            .mapToObj(all::get)
            .toList();
    double sampledShare =
        (double) sample.stream().mapToInt(SegmentLayout.Range::size).sum() / HashSlot.COUNT;
    measure(
        List.of(new SegmentLayout.Range(hotSlot, hotSlot + 1, layout.segmentOfSlot(hotSlot))),
        prefix,
        FoundKeys.getDefaultInstance(),
        hot ->
            measure(
                sample,
                prefix,
                hot.toBuilder().clearUsualBytes().build(),
                found -> {
                  if (found.getOversizedBytes() > 0) {
                    reject.accept("a key is too large to move in a short pause");
                  } else if (found.getUsualBytes() / sampledShare > settings.bytesMax()) {
                    reject.accept("its keys exceed split-size");
                  } else {
                    node.order(
                        candidate.reason(), orders -> orders.addGroup(prefix, /* learned= */ true));
                  }
                }));
  }

  /** Adds up the sizes of some ranges. Nothing follows if one is unavailable. */
  private void measure(
      List<SegmentLayout.Range> ranges,
      ByteString prefix,
      FoundKeys sum,
      Consumer<FoundKeys> then) {
    if (ranges.isEmpty()) {
      then.accept(sum);
      return;
    }
    waiting = true;
    node.measure(
        ranges.getFirst(),
        prefix,
        result -> {
          waiting = false;
          result.ifPresent(
              found ->
                  measure(
                      ranges.subList(1, ranges.size()),
                      prefix,
                      FoundKeys.newBuilder()
                          .setUsualBytes(sum.getUsualBytes() + found.getUsualBytes())
                          .setOversizedBytes(sum.getOversizedBytes() + oversizedBytes(found))
                          .build(),
                      then));
        });
  }

  /** The search stops at an immovable slot, so its size is unknown. */
  private long oversizedBytes(FoundKeys found) {
    return found.getImmovable() ? settings.bytesMax() : found.getOversizedBytes();
  }

  private boolean exceedsLoad(double commandsPerSecond) {
    return commandsPerSecond * node.secondsPerCommand()
        > settings.loadMax() * node.room().loopCores();
  }

  private void split(SegmentLayout layout) {
    for (SplitRule.Verdict verdict : verdicts) {
      KeyTraffic.Cut cut = verdict.cut();
      int segment = verdict.segment();
      if (cut != null && mayTry(segment)) {
        SegmentLayout.Range below =
            new SegmentLayout.Range(layout.firstSlot(segment), cut.slots().first(), segment);
        splitAtFirstFit(
            verdict,
            verdict.bySize() && below.size() > 0
                ? List.of(cut, new KeyTraffic.Cut(below, 1 - cut.share()))
                : List.of(cut));
        return;
      }
    }
  }

  private void splitAtFirstFit(SplitRule.Verdict verdict, List<KeyTraffic.Cut> cuts) {
    int segment = verdict.segment();
    if (cuts.isEmpty()) {
      reject(
          segment,
          segment,
          "did not split",
          verdict.reason() + " But most of it is in a few slots or in key groups.");
      return;
    }
    KeyTraffic.Cut cut = cuts.getFirst();
    measure(
        List.of(cut.slots()),
        ByteString.EMPTY,
        FoundKeys.getDefaultInstance(),
        found -> {
          if (verdict.bySize()
              ? found.getUsualBytes() < SplitRule.SHARE_MIN * settings.bytesMax()
              : found.getOversizedBytes() > found.getUsualBytes()) {
            splitAtFirstFit(verdict, cuts.subList(1, cuts.size()));
          } else {
            List<NodeId> members = node.membersLike(segment);
            node.order(verdict.reason(), orders -> orders.split(cut.slots(), cut.share(), members));
          }
        });
  }

  private void merge(SegmentLayout layout) {
    List<Integer> own =
        cold.stream().filter(segment -> SplitRule.isMergeable(layout, segment)).toList();
    if (!settings.splits() || own.isEmpty() || !mayTry(SlotMove.class)) {
      return;
    }
    String reason =
        "Both have stayed below an eighth of split-load and split-size for "
            + Reason.time(settings.mergeAfter())
            + ".";
    node.findCold(
        all -> {
          for (int segment : own) {
            OptionalInt partner = SplitRule.partnerOf(layout, segment, all);
            if (partner.isPresent() && mayTry(segment)) {
              mergeIfMovable(segment, partner.getAsInt(), reason);
              return;
            }
          }
        });
  }

  private void mergeIfMovable(int source, int target, String reason) {
    measure(
        List.of(new SegmentLayout.Range(0, HashSlot.COUNT, source)),
        ByteString.EMPTY,
        FoundKeys.getDefaultInstance(),
        found -> {
          if (found.getOversizedBytes() > 0) {
            reject(source, source, "did not merge", reason + " But a slot is too large to move.");
          } else {
            node.order(reason, orders -> orders.merge(source, target));
          }
        });
  }

  /** A queue stays grouped whatever its load or backlog, since it would be far slower apart. */
  private void dropOutgrown(SegmentLayout layout) {
    for (KeyGroup group : layout.state().getGroupsList()) {
      ByteString prefix = group.getPrefix();
      if (settings.learnsGroups()
          && !waiting
          && group.getLearned()
          && SegmentLayout.isFormed(group)
          && rule.staysOver(group.getHome(), nowNanos)
          && mayTry(prefix)
          && traffic.isSpread(prefix)) {
        notBeforeNanos.put(prefix, nowNanos + AFTER_REJECTION.toNanos());
        measure(
            List.of(new SegmentLayout.Range(0, HashSlot.COUNT, group.getHome())),
            prefix,
            FoundKeys.getDefaultInstance(),
            found -> {
              if (found.getUsualBytes() > settings.bytesMax()
                  || exceedsLoad(traffic.commandsPerSecond(prefix))) {
                node.order(
                    "It was learned, exceeds split-load or split-size, and no longer has a busy key.",
                    orders -> orders.removeGroup(prefix, /* declined= */ true));
              }
            });
        return;
      }
    }
  }

  private void dropUnused(SegmentLayout layout, List<SplitRule.Measured> own) {
    List<ByteString> learned =
        layout.state().getGroupsList().stream()
            .filter(
                group ->
                    group.getLearned()
                        && !group.getRemoving()
                        && own.stream().anyMatch(each -> each.segment() == group.getHome()))
            .map(KeyGroup::getPrefix)
            .toList();
    traffic.unused(learned, UNUSED_GROUP).stream()
        .filter(prefix -> settings.learnsGroups() && mayTry(prefix))
        .findFirst()
        .ifPresent(
            prefix ->
                node.order(
                    "It was learned, and has been unused for a week.",
                    orders -> orders.removeGroup(prefix, /* declined= */ false)));
  }
}
