package io.starling.chaos.simulation.plans;

import io.starling.forecast.shed.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A part of a cluster that is small enough to be simulated: some segments that a plan moves, all
 * nodes that these are on or come to, and as many others as it takes to make a cluster of them.
 *
 * @param nodes by id; their order is that of the simulated machines
 * @param segments as many as a power of two; their order is that of the simulated segments
 */
record Excerpt(int replicas, List<String> nodes, List<Part> segments) {
  private static final int NODES_MAX = 12;
  private static final int SEGMENTS_MAX = 8;

  /** So many if the cluster has them: what is lost finds another place. */
  private static final int NODES_MIN = 5;

  /**
   * One segment.
   *
   * @param before where it is before the plan
   * @param steps its moves, in order; empty for one that stays
   */
  record Part(int segment, Placement<String> before, List<Step> steps) {
    Part {
      steps = List.copyOf(steps);
    }

    private SortedSet<String> nodes() {
      TreeSet<String> nodes = new TreeSet<>(before.members());
      steps.forEach(step -> nodes.addAll(step.after().members()));
      return nodes;
    }

    private Part withoutMoves() {
      return new Part(segment, before, List.of());
    }
  }

  Excerpt {
    nodes = List.copyOf(nodes);
    segments = List.copyOf(segments);
  }

  /** The same with a plan that moves nothing. */
  Excerpt withoutMoves() {
    return new Excerpt(replicas, nodes, segments.stream().map(Part::withoutMoves).toList());
  }

  /** As few of them as hold all steps. The moves of a segment are together in one. */
  static List<Excerpt> of(List<Step> steps, KnownCluster cluster) {
    TreeMap<Integer, List<Step>> bySegment = new TreeMap<>();
    steps.forEach(
        step -> bySegment.computeIfAbsent(step.segment(), first -> new ArrayList<>()).add(step));
    List<Draft> drafts = new ArrayList<>();
    bySegment.forEach((segment, own) -> {
      Placement<String> before = Objects.requireNonNull(cluster.placements().get(segment));
      Part part = new Part(segment, before, own);
      draftFor(part, drafts).add(part);
    });
    return drafts.stream().map(draft -> draft.filledUp(cluster)).toList();
  }

  private static Draft draftFor(Part part, List<Draft> drafts) {
    for (Draft draft : drafts) {
      if (draft.hasRoomFor(part)) {
        return draft;
      }
    }
    drafts.add(new Draft());
    return drafts.getLast();
  }

  /** One that is put together. */
  private static final class Draft {
    private final TreeSet<String> nodes = new TreeSet<>();
    private final List<Part> parts = new ArrayList<>();

    boolean hasRoomFor(Part part) {
      TreeSet<String> all = new TreeSet<>(nodes);
      all.addAll(part.nodes());
      return all.size() <= NODES_MAX && parts.size() < SEGMENTS_MAX;
    }

    void add(Part part) {
      nodes.addAll(part.nodes());
      parts.add(part);
    }

    Excerpt filledUp(KnownCluster cluster) {
      for (String other : cluster.nodes().keySet()) {
        if (nodes.size() < NODES_MIN) {
          nodes.add(other);
        }
      }
      List<Part> moving = List.copyOf(parts);
      int wanted = Integer.highestOneBit(2 * moving.size() - 1);
      cluster
          .placements()
          .forEach((segment, before) -> {
            boolean moves = moving.stream().anyMatch(part -> part.segment() == segment);
            boolean isHere = cluster.isWhole(before) && nodes.containsAll(before.members());
            if (parts.size() < wanted && !moves && isHere) {
              parts.add(new Part(segment, before, List.of()));
            }
          });
      // Of a large cluster there may be no other segment on just these nodes.
      for (int i = 0; parts.size() < wanted; i++) {
        parts.add(moving.get(i).withoutMoves());
      }
      return new Excerpt(cluster.replicas(), List.copyOf(nodes), parts);
    }
  }
}
