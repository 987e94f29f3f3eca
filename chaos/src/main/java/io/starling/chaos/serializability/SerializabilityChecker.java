package io.starling.chaos.serializability;

import io.starling.chaos.serializability.Anomaly.Kind;
import io.starling.chaos.serializability.ListTransaction.Status;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides whether a list-append history is strictly serializable, in time linear in its size apart
 * from sorting.
 *
 * <p>Elements are unique and lists only grow, so a read names all earlier writers in their order,
 * and no search is needed: a serial order exists exactly if the dependencies have no cycle. The
 * idea is that of Jepsen's Elle. A transaction with an unknown outcome counts as applied if any of
 * its elements was read.
 */
public final class SerializabilityChecker {
  private static final int SHOWN_MAX = 12;

  private SerializabilityChecker() {}

  /**
   * Returns the first anomaly found. All lists start empty.
   *
   * @throws IllegalArgumentException if two appends to a list have the same element
   */
  public static Optional<Anomaly> check(List<ListTransaction> history) {
    Map<String, ListVersions> lists = new LinkedHashMap<>();
    BitSet applied = new BitSet();
    for (int i = 0; i < history.size(); i++) {
      applied.set(i, history.get(i).status() == Status.COMMITTED);
      for (ListOperation operation : history.get(i).operations()) {
        lists
            .computeIfAbsent(operation.key(), key -> new ListVersions(key, history))
            .add(i, operation);
      }
    }
    for (ListVersions list : lists.values()) {
      Optional<Anomaly> anomaly = list.check();
      if (anomaly.isPresent()) {
        return anomaly;
      }
      list.observedWriters().forEach(applied::set);
    }
    DependencyGraph graph = new DependencyGraph(history.size());
    lists.values().forEach(list -> list.addEdges(graph, applied));
    addRealTime(graph, history);
    List<DependencyGraph.Edge> cycle = graph.shortCycle();
    return cycle.isEmpty() ? Optional.empty() : Optional.of(describe(cycle, history));
  }

  /** A chain of junctions stands for the times at which commits were acknowledged. */
  private static void addRealTime(DependencyGraph graph, List<ListTransaction> history) {
    TreeMap<Long, Integer> instants = new TreeMap<>();
    for (int i = 0; i < history.size(); i++) {
      if (history.get(i).status() == Status.COMMITTED) {
        int instant =
            instants.computeIfAbsent(history.get(i).endedNanos(), _ -> graph.addJunction());
        graph.add(i, instant, "rt: ended before the start of");
      }
    }
    List<Integer> chain = List.copyOf(instants.values());
    for (int i = 1; i < chain.size(); i++) {
      graph.add(chain.get(i - 1), chain.get(i), "");
    }
    for (int i = 0; i < history.size(); i++) {
      Map.Entry<Long, Integer> before = instants.lowerEntry(history.get(i).sentNanos());
      if (before != null) {
        graph.add(before.getValue(), i, "");
      }
    }
  }

  private static Anomaly describe(List<DependencyGraph.Edge> cycle, List<ListTransaction> history) {
    StringBuilder text = new StringBuilder(cycle.size() + " transactions");
    for (int i = 0; i < Math.min(cycle.size(), SHOWN_MAX); i++) {
      DependencyGraph.Edge edge = cycle.get(i);
      text.append("\n  T" + edge.from() + " " + history.get(edge.from()));
      text.append("\n    " + edge.reason() + " T" + cycle.get((i + 1) % cycle.size()).from());
    }
    return new Anomaly(Kind.CYCLE, text.toString());
  }
}
