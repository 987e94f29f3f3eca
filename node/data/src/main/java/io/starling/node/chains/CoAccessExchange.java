package io.starling.node.chains;

import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reports the segment pairs that this node's clients use to the members of those segments, and adds
 * up the reports that it receives.
 *
 * <p>Reports are soft state: each replaces its sender's previous one and expires unless repeated,
 * so loss, reordering and restarts heal without acknowledgements. Backups get them too, so that a
 * new primary usually has them already.
 */
public final class CoAccessExchange {
  /** Only this many of a node's most frequent pairs are reported. */
  public static final int PAIRS_MAX = 512;

  /** Reports of further nodes are dropped until one expires. */
  static final int SENDERS_MAX = 256;

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration LIFETIME = Duration.ofSeconds(30);

  private final NodeId self;
  private final IntFunction<List<NodeId>> membersOf;
  private final BiConsumer<NodeId, List<SegmentPair>> send;
  private final SortedMap<NodeId, Report> reports = new TreeMap<>();
  private @Nullable Long sentAtNanos;

  private record Report(List<SegmentPair> pairs, long receivedAtNanos) {}

  /**
   * @param membersOf the members of a segment; empty if they are unknown
   * @param send sends a report, which may be lost
   */
  public CoAccessExchange(
      NodeId self,
      IntFunction<List<NodeId>> membersOf,
      BiConsumer<NodeId, List<SegmentPair>> send) {
    this.self = self;
    this.membersOf = membersOf;
    this.send = send;
  }

  /** Expires old reports and sends this node's if they are due. Call it about once a second. */
  public void tick(List<ChainSummary> loops, long nowNanos) {
    reports.values().removeIf(report -> nowNanos - report.receivedAtNanos() >= LIFETIME.toNanos());
    if (sentAtNanos != null && nowNanos - sentAtNanos < INTERVAL.toNanos()) {
      return;
    }
    byRecipient(loops)
        .forEach((node, pairs) -> {
          sentAtNanos = nowNanos;
          if (node.equals(self)) {
            receive(self, pairs, nowNanos);
          } else {
            send.accept(node, pairs);
          }
        });
  }

  private SortedMap<NodeId, List<SegmentPair>> byRecipient(List<ChainSummary> loops) {
    SortedMap<NodeId, List<SegmentPair>> outgoing = new TreeMap<>();
    for (Transition<Integer> seen :
        Transition.merge(loops.stream().flatMap(loop -> loop.segments().stream()), PAIRS_MAX)) {
      SegmentPair pair = new SegmentPair(seen.first(), seen.second(), (float) seen.perSecond());
      SortedSet<NodeId> members = new TreeSet<>(membersOf.apply(pair.first()));
      members.addAll(membersOf.apply(pair.second()));
      members.forEach(node -> outgoing.computeIfAbsent(node, _ -> new ArrayList<>()).add(pair));
    }
    return outgoing;
  }

  /** Stores a node's report. */
  public void receive(NodeId from, List<SegmentPair> pairs, long nowNanos) {
    if (reports.size() < SENDERS_MAX || reports.containsKey(from)) {
      reports.put(from, new Report(List.copyOf(pairs), nowNanos));
    }
  }

  /** The sum of the current reports. */
  public RelatedSegments related() {
    return new RelatedSegments(
        reports.values().stream().flatMap(report -> report.pairs().stream()).toList());
  }
}
