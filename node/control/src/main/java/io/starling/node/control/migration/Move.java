package io.starling.node.control.migration;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One segment on its way to other members, as its source sees it. */
final class Move {
  private final Configuration from;
  private final MigrationRequest wanted;
  private final long begunAtNanos;
  private final int attempt;
  private final String lastError;

  /** The newcomers, and the number of the offer to each. */
  private final TreeMap<NodeId, Long> offers = new TreeMap<>();

  private final List<NodeId> granted = new ArrayList<>();
  private final Set<NodeId> begun = new TreeSet<>();
  private long offerAtNanos;
  private double reached;
  private long advancedAtNanos;

  Move(Configuration from, MigrationRequest wanted, long firstNumber, Tries before, long nowNanos) {
    this.from = from;
    this.wanted = wanted;
    this.attempt = before.count() + 1;
    this.lastError = before.lastError();
    this.begunAtNanos = nowNanos;
    this.offerAtNanos = nowNanos;
    this.advancedAtNanos = nowNanos;
    long number = firstNumber;
    for (NodeId node : wanted.placement().members()) {
      if (!from.hasMember(node)) {
        offers.put(node, number++);
      }
    }
  }

  Configuration from() {
    return from;
  }

  MigrationRequest wanted() {
    return wanted;
  }

  /** Where the segment goes once all newcomers have room. */
  Placement<NodeId> placement() {
    return wanted.placement();
  }

  /** False if only the primary role moves. */
  boolean copies() {
    return !offers.isEmpty();
  }

  /** The present members and the targets. */
  Stream<NodeId> involved() {
    return Stream.concat(from.members().stream(), offers.keySet().stream());
  }

  long begunAtNanos() {
    return begunAtNanos;
  }

  /** Takes note of how far it is. Answers whether that is further than ever. */
  boolean advances(MoveProgress progress, long nowNanos) {
    progress.newcomers().stream()
        .filter(each -> each.part() > 0)
        .forEach(each -> begun.add(each.node()));
    double now = progress.reached();
    boolean further = now > reached;
    if (further) {
      reached = now;
      advancedAtNanos = nowNanos;
    }
    return further;
  }

  /** Whether anything has arrived at a newcomer; before that it may be busy with other copies. */
  boolean hasBegunAt(NodeId newcomer) {
    return begun.contains(newcomer);
  }

  /** When it last came further; when it was offered, if it never did. */
  long advancedAtNanos() {
    return advancedAtNanos;
  }

  /** What came of the attempts before. */
  record Tries(int count, String lastError) {
    static final Tries NONE = new Tries(0, "");
  }

  /** As others may see it. */
  MoveView view() {
    return new MoveView(
        from, wanted, List.copyOf(offers.keySet()), isGranted(), attempt, lastError);
  }

  int attempt() {
    return attempt;
  }

  /** The newcomers, and the number of the offer to each. */
  SortedMap<NodeId, Long> offers() {
    return offers;
  }

  boolean isOffer(NodeId to, long number) {
    Long known = offers.get(to);
    return known != null && known == number;
  }

  /** A newcomer has room. */
  void granted(NodeId by) {
    if (!granted.contains(by)) {
      granted.add(by);
    }
  }

  /** The newcomers that have not answered. */
  List<NodeId> silent() {
    return offers.keySet().stream().filter(node -> !granted.contains(node)).toList();
  }

  /** Whether every newcomer has room. */
  boolean isGranted() {
    return granted.size() == offers.size();
  }

  /** Whether it is time to say the offers again; asking sets the next time. */
  boolean isOfferDue(long nowNanos, long intervalNanos) {
    boolean due = nowNanos - offerAtNanos >= 0;
    if (due) {
      offerAtNanos = nowNanos + intervalNanos;
    }
    return due;
  }

  /** Whether it is still the way from where the segment is to where it is wanted. */
  boolean leads(Configuration known, MigrationRequest now) {
    return known.equals(from)
        && (copies()
            ? now.placement().members().equals(wanted.placement().members())
            : now.kind() == wanted.kind() && now.placement().equals(wanted.placement()));
  }
}
