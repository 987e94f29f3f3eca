package io.starling.node.client.sentinel;

import io.starling.forecast.shed.Rendezvous;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Names a node for each service name, by rendezvous hashing over the nodes that lead a segment. A
 * majority takes those roles from a node that is dead, frozen or cut off, and all nodes learn of
 * that, so they converge without a protocol of their own. A name that is {@linkplain NamePins
 * pinned} to one of those nodes stays there.
 */
public final class ServiceDirectory {

  /** Until then, a node that has come back is named only if there is no other. */
  static final Duration SETTLING = Duration.ofSeconds(5);

  /** Of the names that are not configured, the most recently asked ones are announced. */
  static final int ASKED_NAMES_MAX = 1_024;

  /**
   * A node that leads a segment.
   *
   * @param leaving it stops, drains, nears a maintenance window or expects to fail
   */
  public record Candidate(ClusterNode node, boolean leaving) {}

  /** A service has another address. */
  public record Switch(String name, ClusterNode from, ClusterNode to) {

    /** The message of {@code +switch-master}. */
    public String text() {
      return name + " " + address(from) + " " + address(to);
    }
  }

  private final List<String> configured;

  /** The node that each name had last, in the order of use. */
  private final LinkedHashMap<String, ClusterNode> named = new LinkedHashMap<>();

  private final Map<NodeId, Long> stayingSinceNanos = new TreeMap<>();
  private SortedMap<NodeId, ClusterNode> eligible = Collections.emptySortedMap();

  private NamePins pins = NamePins.NONE;

  public ServiceDirectory(List<String> configured) {
    this.configured = List.copyOf(configured);
  }

  List<String> configured() {
    return configured;
  }

  /** The nodes that may be named, in the order of their ids. */
  public synchronized List<ClusterNode> eligible() {
    return List.copyOf(eligible.values());
  }

  /** The configured names that lead to a node. */
  public synchronized List<String> namesOf(NodeId node) {
    return configured.stream()
        .filter(name -> eligible.containsKey(node) && choose(name).id().equals(node))
        .toList();
  }

  /** The node of each name that is announced. */
  synchronized Map<String, ClusterNode> named() {
    return new LinkedHashMap<>(named);
  }

  /** Null if this node knows of none that serves. */
  synchronized @Nullable ClusterNode lookUp(String name) {
    if (eligible.isEmpty()) {
      return null;
    }
    ClusterNode node = choose(name);
    named.putLast(name, node);
    if (named.size() > configured.size() + ASKED_NAMES_MAX) {
      named.keySet().stream()
          .filter(each -> !configured.contains(each))
          .findFirst()
          .ifPresent(named::remove);
    }
    return node;
  }

  /** Takes the present candidates, and returns what is to be announced. */
  public synchronized List<Switch> update(
      List<Candidate> candidates, NamePins latest, long nowNanos) {
    boolean pinsChanged = !latest.equals(pins);
    pins = latest;
    SortedMap<NodeId, ClusterNode> before = eligible;
    eligible = best(candidates, nowNanos);
    if (eligible.isEmpty() || (eligible.equals(before) && !pinsChanged)) {
      return List.of();
    }

    configured.forEach(name -> named.computeIfAbsent(name, this::choose));
    List<Switch> switches = new ArrayList<>();
    for (Map.Entry<String, ClusterNode> each : named.entrySet()) {
      ClusterNode to = choose(each.getKey());
      ClusterNode from = each.setValue(to);
      if (!address(from).equals(address(to))) {
        switches.add(new Switch(each.getKey(), from, to));
      }
    }
    return Collections.unmodifiableList(switches);
  }

  private SortedMap<NodeId, ClusterNode> best(List<Candidate> candidates, long nowNanos) {
    SortedMap<NodeId, ClusterNode> all = new TreeMap<>();
    SortedMap<NodeId, ClusterNode> staying = new TreeMap<>();
    SortedMap<NodeId, ClusterNode> settled = new TreeMap<>();
    for (Candidate each : candidates) {
      NodeId id = each.node().id();
      all.put(id, each.node());
      if (!each.leaving()) {
        staying.put(id, each.node());
        if (nowNanos - stayingSinceNanos.computeIfAbsent(id, _ -> nowNanos) >= SETTLING.toNanos()) {
          settled.put(id, each.node());
        }
      }
    }
    stayingSinceNanos.keySet().retainAll(staying.keySet());
    if (!settled.isEmpty()) {
      // A node that was named before it settled keeps its names, or they would move twice.
      staying.keySet().removeIf(id -> !settled.containsKey(id) && !eligible.containsKey(id));
    }
    return staying.isEmpty() ? all : staying;
  }

  private ClusterNode choose(String name) {
    ClusterNode pinned = pins.of(name).map(pin -> eligible.get(pin.node())).orElse(null);
    return pinned != null
        ? pinned
        : Objects.requireNonNull(
            eligible.get(
                Rendezvous.ranked(name.hashCode(), List.copyOf(eligible.keySet()), NodeId::low)
                    .getFirst()));
  }

  private static String address(ClusterNode node) {
    return node.host() + " " + node.ports().plain();
  }
}
