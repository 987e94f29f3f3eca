package io.starling.node.recovery;

import io.starling.forecast.shed.Rendezvous;
import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is left to do to recover from the loss of some nodes, derived from a survey of all others.
 *
 * <p>The caller surveys, plans and {@linkplain #advance advances} until the plan {@linkplain
 * #isComplete is complete}. Nothing is carried from one round to the next, so an interrupted
 * recovery is simply run again.
 */
public final class RecoveryPlan {
  private static final int NAME_LENGTH_MIN = 8;

  /** Carries orders to surviving nodes. Both are idempotent. */
  public interface Survivors {
    /** Has a node refuse the lost nodes for good. */
    void remove(NodeId survivor, SortedSet<NodeId> lost) throws IOException;

    /** Has a node adopt forced configurations; gossip takes them to the others. */
    void reassign(NodeId survivor, List<Reassignment> orders) throws IOException;
  }

  private final TreeMap<NodeId, Survey> surveys = new TreeMap<>();
  private final TreeMap<Integer, SortedMap<NodeId, Survey.Segment>> views = new TreeMap<>();
  private final TreeMap<Integer, Configuration> latest = new TreeMap<>();
  private final TreeSet<NodeId> members = new TreeSet<>();
  private final TreeSet<NodeId> alive = new TreeSet<>();
  private final TreeSet<NodeId> lostNodes = new TreeSet<>();
  private final int segmentCount;

  private RecoveryPlan(List<Survey> all) {
    this.segmentCount = all.stream().mapToInt(Survey::segmentCount).max().orElseThrow();
    for (Survey survey : all) {
      surveys.put(survey.node(), survey);
      alive.addAll(survey.alive());
      lostNodes.addAll(survey.removed());
      for (Survey.Segment view : survey.segments()) {
        Configuration known = view.configuration();
        views.computeIfAbsent(known.segment(), _ -> new TreeMap<>()).put(survey.node(), view);
        latest.merge(
            known.segment(), known, (one, other) -> one.epoch() > other.epoch() ? one : other);
      }
    }
    latest.values().forEach(known -> members.addAll(known.members()));
  }

  /**
   * Plans the next round.
   *
   * @param surveys of all surviving nodes, at least one
   * @param names of the lost nodes: ids, or at least their first eight digits
   * @throws RecoveryRefusedException if a named node is alive or unknown, if a node is neither
   *     surveyed nor named, or if every segment keeps its majority
   */
  public static RecoveryPlan of(List<Survey> surveys, List<String> names)
      throws RecoveryRefusedException {
    RecoveryPlan plan = new RecoveryPlan(surveys);
    boolean removesMore = false;
    for (String name : names) {
      removesMore |= plan.addLost(plan.resolve(name));
    }
    plan.requireAllAccountedFor();
    if (removesMore && plan.withoutMajority().isEmpty()) {
      throw new RecoveryRefusedException(
          "every segment still has a majority: use `starling forget NODE` to replace a lost node");
    }
    return plan;
  }

  /** Whether an operator means this node by a name. */
  public static boolean isNamed(NodeId node, String name) {
    return name.length() >= NAME_LENGTH_MIN
        && node.toHex().startsWith(name.toLowerCase(Locale.ROOT));
  }

  /** A lost node that holds no segment is not remembered anywhere, so it takes its full id. */
  private NodeId resolve(String name) throws RecoveryRefusedException {
    if (name.matches("\\p{XDigit}{32}")) {
      return NodeId.parse(name);
    }
    List<NodeId> found =
        Stream.of(members, alive, lostNodes)
            .flatMap(Collection::stream)
            .filter(node -> isNamed(node, name))
            .distinct()
            .toList();
    if (found.size() != 1) {
      throw new RecoveryRefusedException(
          found.size()
              + " nodes match \""
              + name
              + "\": give at least eight digits of an id that `starling status` lists as away");
    }
    return found.getFirst();
  }

  private boolean addLost(NodeId node) throws RecoveryRefusedException {
    if (surveys.containsKey(node) || (alive.contains(node) && !lostNodes.contains(node))) {
      throw new RecoveryRefusedException(
          "node "
              + node
              + " is alive: only a node that `starling status` lists as away can be removed");
    }
    return lostNodes.add(node);
  }

  /** An absent node may hold newer data or configurations, and would not refuse the lost nodes. */
  private void requireAllAccountedFor() throws RecoveryRefusedException {
    TreeSet<NodeId> absent = new TreeSet<>(members);
    absent.addAll(alive);
    absent.removeAll(surveys.keySet());
    absent.removeAll(lostNodes);
    if (!absent.isEmpty()) {
      throw new RecoveryRefusedException(
          "nodes "
              + absent
              + " are away but not named: start them, or name them if they are lost too");
    }
  }

  /** The named nodes and all that were removed before. */
  public SortedSet<NodeId> lostNodes() {
    return Collections.unmodifiableSortedSet(lostNodes);
  }

  /** Segments of which only a minority of the members is left. */
  public List<Integer> withMinority() {
    return withoutMajority().stream()
        .filter(known -> !survivors(known).isEmpty())
        .map(Configuration::segment)
        .toList();
  }

  /** Segments of which no member is left. */
  public List<Integer> withoutMembers() {
    return withoutMajority().stream()
        .filter(known -> survivors(known).isEmpty())
        .map(Configuration::segment)
        .toList();
  }

  /** Segments that wait for the operator to accept the loss of all their copies. */
  public List<Integer> lostSegments() {
    return latest.keySet().stream()
        .filter(segment -> viewsOf(segment).values().stream().anyMatch(Survey.Segment::lost))
        .toList();
  }

  /** Segments that are neither served nor known to be lost yet. */
  public List<Integer> pendingSegments() {
    return IntStream.range(0, segmentCount)
        .filter(segment -> !isRecovered(segment))
        .boxed()
        .toList();
  }

  /** Whether nothing is left to do or to wait for. */
  public boolean isComplete() {
    return unfenced().isEmpty() && pendingSegments().isEmpty();
  }

  /**
   * Gives the orders that are due. Nothing is forced until every survivor refuses the lost nodes.
   */
  public void advance(Survivors nodes) throws IOException {
    if (!surveys.values().stream().allMatch(Survey::settled)) {
      return;
    }
    List<NodeId> unfenced = unfenced();
    for (NodeId survivor : unfenced) {
      nodes.remove(survivor, lostNodes());
    }
    if (unfenced.isEmpty()) {
      for (var orders : reassignments().entrySet()) {
        nodes.reassign(orders.getKey(), orders.getValue());
      }
    }
  }

  private List<NodeId> unfenced() {
    return surveys.values().stream()
        .filter(survey -> !survey.removed().containsAll(lostNodes))
        .map(Survey::node)
        .toList();
  }

  /**
   * Each order goes to one node that any other run must ask as well, so two runs never force
   * different configurations: to the new primary if it is a member, otherwise to a fixed arbiter.
   */
  private SortedMap<NodeId, List<Reassignment>> reassignments() {
    NodeId arbiter =
        members.stream().filter(surveys::containsKey).findFirst().orElse(surveys.firstKey());
    TreeMap<NodeId, List<Reassignment>> orders = new TreeMap<>();
    for (Configuration known : withoutMajority()) {
      if (isKnownToAll(known)) {
        NodeId primary = nextPrimary(known);
        orders
            .computeIfAbsent(known.hasMember(primary) ? primary : arbiter, _ -> new ArrayList<>())
            .add(new Reassignment(known.segment(), known.epoch(), primary));
      }
    }
    return orders;
  }

  /** With no member left, prefers a node that still has the copy of a learner or former member. */
  private NodeId nextPrimary(Configuration known) {
    List<NodeId> candidates = survivors(known);
    if (candidates.isEmpty()) {
      SortedMap<NodeId, Survey.Segment> copies = viewsOf(known.segment());
      long most = copies.values().stream().mapToLong(Survey.Segment::keys).max().orElseThrow();
      candidates =
          copies.entrySet().stream()
              .filter(copy -> copy.getValue().keys() == most)
              .map(Map.Entry::getKey)
              .toList();
    }
    return Rendezvous.ranked(known.segment(), candidates, NodeId::low).getFirst();
  }

  private boolean isRecovered(int segment) {
    Configuration known = latest.get(segment);
    return known != null
        && hasMajority(known)
        && isKnownToAll(known)
        && viewsOf(segment).values().stream().anyMatch(view -> view.serving() || view.lost());
  }

  private boolean isKnownToAll(Configuration known) {
    return viewsOf(known.segment()).values().stream()
            .filter(view -> view.configuration().equals(known))
            .count()
        == surveys.size();
  }

  private List<Configuration> withoutMajority() {
    return latest.values().stream().filter(known -> !hasMajority(known)).toList();
  }

  private boolean hasMajority(Configuration known) {
    return survivors(known).size() >= known.majority();
  }

  private List<NodeId> survivors(Configuration known) {
    return Reassignment.survivors(known, lostNodes);
  }

  private SortedMap<NodeId, Survey.Segment> viewsOf(int segment) {
    return views.getOrDefault(segment, Collections.emptySortedMap());
  }
}
