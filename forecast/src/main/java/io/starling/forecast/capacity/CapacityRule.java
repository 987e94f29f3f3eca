package io.starling.forecast.capacity;

import io.starling.forecast.capacity.CapacityPlan.State;
import io.starling.forecast.capacity.CapacityPlan.Transfer;
import io.starling.forecast.growth.SizeForecast;
import io.starling.forecast.shed.Move.MoveCopy;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Moves copies off a node in time for their transfer to end before it is full.
 *
 * <p>The rule lists the copies that must leave, starting with those that free the most future space
 * per second of transfer. Their duration gives the horizon. They start once the probability that
 * the node's total reaches its limit within that horizon exceeds {@code 1 - confidence}.
 *
 * <p>With a copy, the target must last clearly longer than the source does. Every move thus delays
 * the first refusal among the two, so copies do not circulate in a cluster that fills everywhere.
 *
 * @param <N> the name of a node
 */
public final class CapacityRule<N extends Comparable<N>> {
  /** Transfers may take this many times their estimate, as they slow down for clients. */
  private static final double SAFETY_FACTOR = 2;

  /**
   * A time is clearly longer than another if it is so by this factor and by {@link #GAIN_SECONDS}.
   */
  private static final double GAIN_FACTOR = 1.2;

  private static final double GAIN_SECONDS = 30;

  /** Segments that one plan looks at. Later plans see the others. */
  private static final int CANDIDATES_MAX = 256;

  private final Policy policy;
  private final double reliefSeconds;
  private final double z;

  /**
   * @param relief the least time by which a plan tries to postpone the moment that a node is full
   */
  public CapacityRule(Policy policy, Duration relief) {
    this.policy = policy;
    this.reliefSeconds = (double) relief.toSeconds();
    this.z = Space.quantile(policy.confidence());
  }

  /** Whether a node may fill within its forecast, at the policy's confidence. */
  public boolean mayFill(NodeSpace node) {
    return Double.isFinite(node.secondsUntilFull(z));
  }

  /**
   * Whether a copy that is moved for another reason would make its target fill before the source
   * does now. If that is far ahead, a small difference is accepted, so that load can still be
   * balanced.
   */
  public boolean hastensFilling(NodeSpace source, NodeSpace target, SizeForecast copy) {
    double after = target.with(copy).secondsUntilFull(z);
    return (after < reliefSeconds ? after : GAIN_FACTOR * after) < source.secondsUntilFull(z);
  }

  /** The plan of the view's own node; empty unless it {@link #mayFill}. */
  public Optional<CapacityPlan<N>> decide(View<N> view, CapacityInput<N> input) {
    return mayFill(input.nodes().apply(view.self()))
        ? Optional.of(new Search(view, input).plan())
        : Optional.empty();
  }

  /**
   * The nodes that are expected to be full within a time, and clearly before all of them together.
   */
  public static <K> List<K> fillingFirst(Map<K, NodeSpace> nodes, Duration within) {
    double cluster =
        nodes.values().stream()
            .reduce(NodeSpace::plus)
            .map(all -> all.secondsUntilFull(0))
            .orElse(0.0);
    return nodes.entrySet().stream()
        .filter(node -> {
          double full = node.getValue().secondsUntilFull(0);
          return full < (double) within.toSeconds() && clearlyAfter(full) <= cluster;
        })
        .map(Map.Entry::getKey)
        .toList();
  }

  private static double clearlyAfter(double seconds) {
    return Math.max(GAIN_FACTOR * seconds, seconds + GAIN_SECONDS);
  }

  /** The state of one decision. */
  private final class Search {
    private final View<N> view;
    private final CapacityInput<N> input;
    private final Targets<N> targets;
    private final NodeSpace own;
    private final Resource resource;
    private final Space first;
    private final double clusterSeconds;
    private final TreeMap<Integer, SegmentView<N>> segments = new TreeMap<>();
    private final List<Transfer<N>> needed = new ArrayList<>();
    private NodeSpace remaining;
    private double transferSeconds;

    Search(View<N> view, CapacityInput<N> input) {
      this.view = view;
      this.input = input;
      this.targets = new Targets<>(policy, view, input, z);
      this.own = input.nodes().apply(view.self());
      this.remaining = own;
      boolean memory = own.memory().secondsUntilFull(z) <= own.disk().secondsUntilFull(z);
      this.resource = memory ? Resource.MEMORY : Resource.DISK;
      this.first = memory ? own.memory() : own.disk();
      this.clusterSeconds = targets.clusterFullSeconds();
      view.segments().forEach(segment -> segments.put(segment.segment(), segment));
    }

    CapacityPlan<N> plan() {
      input.queued().stream()
          .filter(move -> segments.containsKey(move.segment()))
          .forEach(this::account);
      selectCopies();
      // A declined offer or a passed role can hold a segment back for one cooldown.
      double horizon = SAFETY_FACTOR * transferSeconds + (double) policy.freeze().toSeconds();
      double probability = first.probabilityFull(horizon);
      State state = state(probability);
      return new CapacityPlan<>(
          state,
          resource,
          first.secondsUntilFull(0),
          transferSeconds,
          horizon,
          probability,
          needed,
          state == State.DUE ? starting() : List.of());
    }

    private State state(double probability) {
      if (probability <= 1 - policy.confidence()) {
        return State.NOT_DUE;
      }
      if (!needed.isEmpty()
          || input.queued().stream().anyMatch(move -> move.from().equals(view.self()))) {
        return State.DUE;
      }
      return lastsLikeTheCluster() ? State.CLUSTER_FILLS : State.NO_TARGET;
    }

    private boolean lastsLikeTheCluster() {
      return clearlyAfter(remaining.secondsUntilFull(0)) > clusterSeconds;
    }

    private void selectCopies() {
      double full = own.secondsUntilFull(z);
      double goal = Math.min(full + Math.max(full, reliefSeconds), clusterSeconds);
      for (SegmentView<N> segment : candidates(goal)) {
        double lasts = remaining.secondsUntilFull(z);
        if (lasts >= goal || lastsLikeTheCluster()) {
          return;
        }
        targets
            .assign(segment, forecast(segment), clearlyAfter(lasts), goal)
            .ifPresent(target -> {
              MoveCopy<N> move = new MoveCopy<>(segment.segment(), view.self(), target);
              account(move);
              needed.add(new Transfer<>(move, segment.bytes(), transferSeconds));
            });
      }
    }

    /**
     * Segments that free less than a tenth of an even share of the growth are not worth a move. One
     * that has moved before must be clearly better than the others, since its copies already occupy
     * the best targets.
     */
    private List<SegmentView<N>> candidates(double goal) {
      record Ranked(int segment, double bytesPerSecond) {}
      double worthwhile = first.use().growth(goal) / (10.0 * segments.size());
      List<Ranked> ranked = new ArrayList<>();
      for (SegmentView<N> segment : segments.values()) {
        SizeForecast copy = forecast(segment);
        double freed = copy.peak(goal, 0);
        if (freed > worthwhile
            && targets.mayLeave(segment)
            && input.movable().test(segment.segment())) {
          double rate = freed / input.speed().secondsFor(segment.bytes(), copy, 0);
          ranked.add(
              new Ranked(
                  segment.segment(), segment.pastMoves().times() > 0 ? rate / GAIN_FACTOR : rate));
        }
      }
      ranked.sort(Comparator.comparingDouble(Ranked::bytesPerSecond).reversed());
      return ranked.stream().limit(CANDIDATES_MAX).map(each -> segment(each.segment())).toList();
    }

    private void account(MoveCopy<N> move) {
      SegmentView<N> segment = segment(move.segment());
      transferSeconds +=
          input.speed().secondsFor(segment.bytes(), forecast(segment), transferSeconds);
      if (move.from().equals(view.self())) {
        remaining = remaining.without(forecast(segment));
      }
    }

    /** The first needed copies, within the policy's limits on concurrent moves and on churn. */
    private List<Transfer<N>> starting() {
      long slots = policy.movesMax() - input.queued().stream().map(MoveCopy::to).distinct().count();
      double bytes = view.past().windowBytes();
      List<Transfer<N>> starting = new ArrayList<>();
      for (Transfer<N> next : needed) {
        if (view.past().windowSegments() + starting.size() >= policy.churn().segments()
            || bytes >= policy.churn().bytes()) {
          break;
        }
        List<Transfer<N>> batch =
            starting.stream().filter(each -> each.move().to().equals(next.move().to())).toList();
        if (batch.isEmpty()
            ? slots > 0 && !targets.isReceiving(next.move().to())
            : joins(batch, next)) {
          slots -= batch.isEmpty() ? 1 : 0;
          bytes += next.bytes();
          starting.add(next);
        }
      }
      return starting;
    }

    /** Small copies of one primary share the fixed time. Large ones would only delay each other. */
    private boolean joins(List<Transfer<N>> batch, Transfer<N> next) {
      double bytes = next.bytes() + batch.stream().mapToDouble(Transfer::bytes).sum();
      return batch.size() < policy.batchMax()
          && bytes <= input.speed().bytesPerSecond() * input.speed().fixedSeconds()
          && segment(next.move().segment())
              .primary()
              .equals(segment(batch.getFirst().move().segment()).primary());
    }

    private SegmentView<N> segment(int index) {
      return Objects.requireNonNull(segments.get(index));
    }

    private SizeForecast forecast(SegmentView<N> segment) {
      return input.segments().apply(segment.segment());
    }
  }
}
