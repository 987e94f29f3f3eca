package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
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
import io.starling.storage.id.proto.LayoutProto.LayoutEvent;
import io.starling.storage.id.proto.LayoutProto.SlotMove;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

/**
 * Turns what the rules find into orders, one at a time. A candidate is first measured where its
 * size matters.
 */
public final class Partitioner {
  private static final int JUDGE_SECONDS = 5;
  private static final Duration AFTER_CANCELLATION = Duration.ofHours(1);

  /** The node. Results come in the partitioner's thread. */
  public interface Node {
    List<SplitRule.Measured> primaries();

    SplitRule.Room room();

    long wallMillis();

    /** What a plain command costs here. */
    double secondsPerCommand();

    GroupRoom groupRoom();

    /** Empty if they are not known. */
    List<NodeId> membersOf(int segment);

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
  private final Attempts attempts;
  private final GroupForming.Context groups;
  private final GroupRemoval removal;

  private volatile List<SplitRule.Verdict> verdicts = List.of();
  private volatile List<Integer> cold = List.of();
  private long seconds;
  private int seenVersion;

  public Partitioner(PartitionSettings settings, Node node) {
    this.settings = settings;
    this.node = node;
    this.rule = new SplitRule(settings, traffic);
    this.attempts = new Attempts(settings, node);
    this.groups = new GroupForming.Context(settings, node, attempts, traffic);
    this.removal = new GroupRemoval(groups);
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
    attempts.tick(nanos);
    respectCancellations(layout);
    boolean judges = ++seconds % JUDGE_SECONDS == 0;
    List<SplitRule.Measured> own = judges ? node.primaries() : List.of();
    if (judges) {
      verdicts = rule.judge(layout, own, node.room(), nanos);
      cold = rule.cold(nanos);
    }
    if (paused || attempts.isMeasuring()) {
      return;
    }
    if (judges) {
      split(layout);
      merge(layout);
    }
    if (settings.learnsGroups() && judges) {
      removal.judge(layout, own, segment -> rule.staysOver(segment, nanos));
    } else if (settings.learnsGroups()) {
      for (GroupLearner.Candidate each : learner.candidates()) {
        if (new GroupForming(groups, layout, each).tryToBegin()) {
          return;
        }
      }
    }
  }

  private void respectCancellations(SegmentLayout layout) {
    for (LayoutEvent event : layout.state().getEventsList()) {
      if (event.getCancelled() && event.getVersion() > seenVersion) {
        long ageMillis =
            Math.clamp(node.wallMillis() - event.getAtMillis(), 0, AFTER_CANCELLATION.toMillis());
        attempts.delay(event.getSegments(0), AFTER_CANCELLATION.minusMillis(ageMillis));
      }
    }
    seenVersion = layout.version();
  }

  private void split(SegmentLayout layout) {
    for (SplitRule.Verdict verdict : verdicts) {
      KeyTraffic.Cut cut = verdict.cut();
      int segment = verdict.segment();
      if (cut != null && attempts.mayTry(segment)) {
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
      attempts.reject(
          segment,
          segment,
          "did not split",
          verdict.reason() + " But most of it is in a few slots or in key groups.");
      return;
    }
    KeyTraffic.Cut cut = cuts.getFirst();
    attempts.measure(
        List.of(cut.slots()),
        ByteString.EMPTY,
        found -> {
          if (verdict.bySize()
              ? found.getUsualBytes() < SplitRule.SHARE_MIN * settings.bytesMax()
              : found.getOversizedBytes() > found.getUsualBytes()) {
            splitAtFirstFit(verdict, cuts.subList(1, cuts.size()));
          } else {
            GroupRoom room = node.groupRoom();
            IntPredicate usable =
                spare ->
                    room.fitsSplit(
                        node.membersOf(segment), node.membersOf(spare), found.getUsualBytes());
            node.order(
                verdict.reason(),
                orders ->
                    orders.split(cut.slots(), cut.share(), node.membersLike(segment), usable));
          }
        });
  }

  private void merge(SegmentLayout layout) {
    List<Integer> own =
        cold.stream().filter(segment -> SplitRule.isMergeable(layout, segment)).toList();
    if (!settings.splits() || own.isEmpty() || !attempts.mayTry(SlotMove.class)) {
      return;
    }
    String reason =
        "Both have stayed below an eighth of split-load and split-size for "
            + Reason.time(settings.mergeAfter())
            + ".";
    node.findCold(all -> {
      for (int segment : own) {
        OptionalInt partner = SplitRule.partnerOf(layout, segment, all);
        if (partner.isPresent() && attempts.mayTry(segment)) {
          mergeIfMovable(segment, partner.getAsInt(), reason);
          return;
        }
      }
    });
  }

  private void mergeIfMovable(int source, int target, String reason) {
    attempts.measure(
        List.of(new SegmentLayout.Range(0, HashSlot.COUNT, source)),
        ByteString.EMPTY,
        found -> {
          if (found.getOversizedBytes() > 0) {
            attempts.reject(
                source, source, "did not merge", reason + " But a slot is too large to move.");
          } else {
            node.order(reason, orders -> orders.merge(source, target));
          }
        });
  }
}
