package io.starling.forecast.whatif;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.Decision.Standstill;
import io.starling.forecast.shed.Explanation;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Tries decisions of the {@link io.starling.forecast.shed.ShedRule} before they are carried out.
 * The rule compares two placements; this compares the way from one to the other, over all the time
 * that is foreseen: a copy that arrives after the peak has not helped against it, and one that is
 * on its way for long leaves its source with the load meanwhile.
 *
 * <p>What counts is the <i>excess</i>: what nodes are asked for beyond their threshold, added up
 * over time. A plan for the present must not add to it; one for what is foreseen must take some of
 * it away, or it was not worth a move. Neither may take its target beyond the threshold as it
 * arrives: the target would shed in its turn.
 *
 * <p>Laws: where nothing is foreseen to change, all that the rule has decided passes. So it does of
 * a node that is beyond its threshold now: where others are so too, evening out leaves the sum of
 * the excess as it is, and the least that is foreseen against it would leave the node overloaded.
 *
 * @param <N> the name of a node
 */
public final class WhatIf<N extends Comparable<N>> {
  /** Of what a node can do in all the time that is foreseen: less is what sums are off by. */
  private static final double NOTHING = 1e-5;

  private final Policy policy;
  private final List<Duration> distances;

  /**
   * @param distances of the moments that loads are foreseen for, the nearest first
   */
  public WhatIf(Policy policy, List<Duration> distances) {
    this.policy = policy;
    this.distances = List.copyOf(distances);
  }

  /** What is left of a decision without the moves to targets where they do not help. */
  public Decision<N> tried(View<N> view, Decision<N> decision) {
    if (decision.explanations().isEmpty()
        || (decision.over() && !foreseesAChange(view))
        || distances.isEmpty()) {
      return decision;
    }
    Course<N> course = new Course<>(policy, distances, view);
    if (course.beginsBeyondThreshold()) {
      return decision;
    }
    double nothing = NOTHING * course.capacity();
    List<Explanation<N>> helpful = new ArrayList<>();
    batches(decision)
        .forEach((target, batch) -> {
          List<Move<N>> moves = moves(batch);
          double relief = course.relief(target, moves);
          if (relief > (decision.over() ? -nothing : nothing) && course.bears(target, moves)) {
            course.take(target, moves);
            helpful.addAll(batch);
          }
        });
    return new Decision<>(
        decision.over(),
        decision.early(),
        helpful.isEmpty() ? Standstill.NOTHING_WORTHWHILE : Standstill.NONE,
        helpful.stream().map(Explanation::move).toList(),
        helpful);
  }

  /** If not, the rule knows better: it weighs all resources, the excess only two of them. */
  private boolean foreseesAChange(View<N> view) {
    return view.nodes().stream().anyMatch(node -> changes(node.load()))
        || view.segments().stream().anyMatch(segment -> changes(segment.asPrimary()));
  }

  private static boolean changes(ResourceVector load) {
    return IntStream.rangeClosed(1, load.ahead().moments())
        .anyMatch(
            at -> Resource.RATES.stream().anyMatch(rate -> load.at(rate, at) != load.get(rate)));
  }

  /** The moves to each target, in the order of the decision. */
  private static <N extends Comparable<N>> Map<N, List<Explanation<N>>> batches(
      Decision<N> decision) {
    LinkedHashMap<N, List<Explanation<N>>> batches = new LinkedHashMap<>();
    for (Explanation<N> explanation : decision.explanations()) {
      batches.computeIfAbsent(explanation.move().to(), to -> new ArrayList<>()).add(explanation);
    }
    return batches;
  }

  private static <N extends Comparable<N>> List<Move<N>> moves(List<Explanation<N>> batch) {
    return batch.stream().map(Explanation::move).toList();
  }

  /** When each move of a decision would go, by segment. */
  public SortedMap<Integer, Timing> timings(View<N> view, Decision<N> decision) {
    List<Duration> looked = distances.isEmpty() ? List.of(Duration.ofHours(1)) : distances;
    Course<N> course = new Course<>(policy, looked, view);
    double due = decision.early() ? course.dueSecond() : 0;
    TreeMap<Integer, Timing> timings = new TreeMap<>();
    batches(decision)
        .forEach((target, batch) -> {
          List<Timing> ofBatch = course.timings(target, moves(batch), due);
          for (int i = 0; i < ofBatch.size(); i++) {
            timings.put(batch.get(i).move().segment(), ofBatch.get(i));
          }
        });
    return timings;
  }
}
