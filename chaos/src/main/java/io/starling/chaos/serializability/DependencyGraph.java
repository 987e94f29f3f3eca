package io.starling.chaos.serializability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Which transaction must come before which. The first nodes are the transactions. The others are
 * junctions, which order m transactions before n others with m + n edges.
 */
final class DependencyGraph {
  /** Each search for a shorter cycle takes linear time. */
  private static final int SEARCHES_MAX = 16;

  /** An edge that leaves a junction has no reason of its own. */
  record Edge(int from, int to, String reason) {}

  private final int transactions;
  private final List<List<Edge>> outgoing = new ArrayList<>();

  DependencyGraph(int transactions) {
    this.transactions = transactions;
    for (int i = 0; i < transactions; i++) {
      outgoing.add(new ArrayList<>());
    }
  }

  int addJunction() {
    outgoing.add(new ArrayList<>());
    return outgoing.size() - 1;
  }

  /** Ignores an edge from a node to itself. */
  void add(int from, int to, String reason) {
    if (from != to) {
      outgoing.get(from).add(new Edge(from, to, reason));
    }
  }

  /** The edges that leave the transactions of a short cycle, in order; empty if there is none. */
  List<Edge> shortCycle() {
    return anyCycle().stream()
        .filter(node -> node < transactions)
        .limit(SEARCHES_MAX)
        .map(this::shortestCycleThrough)
        .min(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  /** A depth-first search without recursion, because a path can be as long as the history. */
  private List<Integer> anyCycle() {
    int[] edgesTried = new int[outgoing.size()];
    boolean[] onPath = new boolean[outgoing.size()];
    List<Integer> path = new ArrayList<>();
    for (int root = 0; root < transactions; root++) {
      path.add(root);
      while (!path.isEmpty()) {
        int node = path.getLast();
        onPath[node] = edgesTried[node] < outgoing.get(node).size();
        if (!onPath[node]) {
          path.removeLast();
          continue;
        }
        int next = outgoing.get(node).get(edgesTried[node]++).to();
        if (onPath[next]) {
          return path.subList(path.indexOf(next), path.size());
        }
        path.add(next);
      }
    }
    return List.of();
  }

  /** A breadth-first search from a node on a cycle, in which junctions add no distance. */
  private List<Edge> shortestCycleThrough(int start) {
    Edge[] reachedBy = new Edge[outgoing.size()];
    Deque<Integer> frontier = new ArrayDeque<>(List.of(start));
    while (reachedBy[start] == null) {
      for (Edge edge : outgoing.get(frontier.removeFirst())) {
        if (reachedBy[edge.to()] == null) {
          reachedBy[edge.to()] = edge;
          if (edge.to() < transactions) {
            frontier.addLast(edge.to());
          } else {
            frontier.addFirst(edge.to());
          }
        }
      }
    }
    List<Edge> backwards = new ArrayList<>(List.of(reachedBy[start]));
    while (backwards.getLast().from() != start) {
      backwards.add(reachedBy[backwards.getLast().from()]);
    }
    return backwards.reversed().stream().filter(edge -> edge.from() < transactions).toList();
  }
}
