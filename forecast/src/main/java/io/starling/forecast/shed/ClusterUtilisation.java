package io.starling.forecast.shed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The utilisation of every node during one balancing decision, including moves already chosen.
 * Nodes are indexed in name order, which keeps sums deterministic.
 *
 * <p>A node's utilisation is its maximum over the resources and moments of a {@link Goal}.
 */
final class ClusterUtilisation<N extends Comparable<N>> {
  /** Of memory and disk; beyond it a node would evict or fail. */
  private static final double SPACE_MAX = 0.95;

  private final Predicate<Resource> counts;
  private final Dimensions dimensions;
  private final int[] judged;
  private final boolean ahead;
  private final List<NodeView<N>> nodes;
  private final List<N> names;
  private final double[][] loads;
  private final double[][] capacities;
  private final double[] utilisations;
  private final double[] weights;
  private final double[] reserveFree;
  private final double mean;
  private final int self;

  ClusterUtilisation(View<N> view, BalanceOn balanceOn, Goal<N> goal) {
    int moments = 0;
    boolean allHaveDiskIo = true;
    for (NodeView<N> node : view.nodes()) {
      moments = Math.max(moments, node.load().ahead().moments());
      allHaveDiskIo &= node.capacity().diskIo() > 0;
    }
    // A node that reports no disk I/O would look idle and attract the others' writes.
    boolean comparable = allHaveDiskIo;
    this.counts =
        resource -> balanceOn.counts(resource) && (comparable || resource != Resource.DISK_IO);
    this.dimensions = new Dimensions(moments, counts);
    this.judged = dimensions.of(goal);
    this.ahead = goal.moment() > 0;
    List<NodeView<N>> sorted = new ArrayList<>(view.nodes());
    sorted.sort(Comparator.comparing(NodeView::id));
    int size = sorted.size();
    this.nodes = sorted;
    this.names = new ArrayList<>(size);
    this.loads = new double[size][];
    this.capacities = new double[size][];
    this.utilisations = new double[size];
    this.weights = new double[size];
    this.reserveFree = new double[size];
    for (int i = 0; i < size; i++) {
      NodeView<N> node = sorted.get(i);
      names.add(node.id());
      loads[i] = dimensions.amounts(node.load());
      capacities[i] = dimensions.amounts(node.capacity());
      reserveFree[i] = node.reserveFreeBytes();
      utilisations[i] = peak(i, judged);
    }
    this.self = indexOf(view.self());
    if (self < 0) {
      throw new IllegalArgumentException("node " + view.self() + " is missing from its own view");
    }
    weigh(balanceOn, goal.resource());
    // One extreme segment must not make an overload look normal.
    double most = goal.urgency() == Urgency.OVERLOAD ? 1 : Double.POSITIVE_INFINITY;
    this.mean =
        goal.moment() == Goal.ALL_MOMENTS
            ? meanAtTheBusiestMoment()
            : mean(node -> Math.min(most, utilisations[node]));
  }

  /** Whether a resource is part of the utilisation. */
  boolean counts(Resource resource) {
    return counts.test(resource);
  }

  int size() {
    return nodes.size();
  }

  int self() {
    return self;
  }

  NodeView<N> node(int index) {
    return nodes.get(index);
  }

  /** The number of a node, negative if it is not there. */
  int indexOf(N name) {
    return Collections.binarySearch(names, name);
  }

  /** The numbers of nodes, those left out that are not there. */
  int[] indexesOf(List<N> some) {
    int[] indexes = new int[some.size()];
    int count = 0;
    for (N name : some) {
      int index = indexOf(name);
      if (index >= 0) {
        indexes[count++] = index;
      }
    }
    return count == indexes.length ? indexes : Arrays.copyOf(indexes, count);
  }

  double utilisation(int index) {
    return utilisations[index];
  }

  /** Utilisation of this node. */
  double own() {
    return utilisations[self];
  }

  /** Its share of the cluster. */
  double weight(int index) {
    return weights[index];
  }

  double reserveFree(int index) {
    return reserveFree[index];
  }

  /**
   * Utilisation of the nodes that take part in the balance, by capacity, at the moment when that is
   * highest: if load were even at all times, no node would ever be busier.
   */
  double mean() {
    return mean;
  }

  /** A load in the form that {@link #with} and {@link #ownWithout} take. */
  double[] amounts(ResourceVector load) {
    return dimensions.amounts(load);
  }

  /** Utilisation of a node that would bear so many times more. */
  double with(int index, int times, double[] more) {
    return utilisation(index, times, more);
  }

  /**
   * Whether a load would take a rate of a target over a limit, in a resource or at a moment that
   * the goal leaves out. The target may become as busy as this node, but not now for a forecast's
   * sake.
   */
  boolean overloadsOtherwise(int target, double[] more, double limit) {
    for (int dimension : dimensions.counted()) {
      double after = share(target, dimension, more[dimension]);
      if (after > limit
          && more[dimension] > 0
          && dimensions.isRate(dimension)
          && (after > share(self, dimension, 0) || (ahead && dimensions.isPresent(dimension)))
          && Arrays.stream(judged).noneMatch(each -> each == dimension)) {
        return true;
      }
    }
    return false;
  }

  /** Utilisation of this node if it were rid of something. */
  double ownWithout(double[] less) {
    return utilisation(self, -1, less);
  }

  /** By how much the potential falls when so much goes from this node to another. */
  double drop(int target, double[] shift) {
    double away = Potential.of(own()) - Potential.of(ownWithout(shift));
    double there = Potential.of(with(target, 1, shift)) - Potential.of(utilisations[target]);
    return weights[self] * away - weights[target] * there;
  }

  /** Whether memory, disk and reserve of a node have room for so much more. */
  boolean hasSpace(int index, ResourceVector shift, double bytes) {
    return bytes <= reserveFree[index]
        && share(index, Dimensions.MEMORY, shift.memory()) <= SPACE_MAX
        && share(index, Dimensions.DISK, shift.disk()) <= SPACE_MAX;
  }

  /** Whether this node is at such a limit with what queues are for. */
  boolean isSaturated(double limit) {
    for (Resource rate : Resource.RATES) {
      // Only moving a copy relieves disk I/O, and sending one writes nothing.
      if (rate != Resource.DISK_IO && share(self, Dimensions.now(rate), 0) >= limit) {
        return true;
      }
    }
    return false;
  }

  /** A move was taken, and its target gets so many times its load. */
  void shift(int target, int times, Shift<N> shift) {
    double[] amounts = shift.amounts();
    for (int i = 0; i < amounts.length; i++) {
      loads[self][i] -= amounts[i];
      loads[target][i] += times * amounts[i];
    }
    reserveFree[target] -= shift.bytes();
    update(target);
  }

  /** What to go back to if moves to a node are not taken after all. */
  Mark mark(int target) {
    return new Mark(target, loads[self].clone(), loads[target].clone(), reserveFree[target]);
  }

  void restore(Mark mark) {
    loads[self] = mark.source();
    loads[mark.target()] = mark.load();
    reserveFree[mark.target()] = mark.reserveFree();
    update(mark.target());
  }

  /** The loads of this node and of a target, at one moment. */
  record Mark(int target, double[] source, double[] load, double reserveFree) {}

  private void update(int target) {
    utilisations[self] = peak(self, judged);
    utilisations[target] = peak(target, judged);
  }

  private double utilisation(int index, int sign, double[] change) {
    double busiest = 0;
    for (int dimension : judged) {
      double more = sign * change[dimension];
      busiest = Math.max(busiest, share(index, dimension, more));
    }
    return busiest;
  }

  private double peak(int index, int[] among) {
    double busiest = 0;
    for (int dimension : among) {
      busiest = Math.max(busiest, share(index, dimension, 0));
    }
    return busiest;
  }

  private double share(int index, int dimension, double more) {
    double capacity = capacities[index][dimension];
    return capacity > 0 ? Math.max(0, loads[index][dimension] + more) / capacity : 0;
  }

  /**
   * The sum of a node's shares in all that counts. That it does not depend on the load keeps the
   * potential convex. Disk I/O capacity is often a default that says nothing about a node's size,
   * so it counts only when it is the chosen resource.
   */
  private void weigh(BalanceOn balanceOn, @Nullable Resource only) {
    for (int resource : dimensions.countedAt(0)) {
      if (only != null
          ? resource != Dimensions.now(only)
          : resource == Dimensions.DISK_IO && balanceOn != BalanceOn.DISK_IO) {
        continue;
      }
      double total = 0;
      for (double[] capacity : capacities) {
        total += capacity[resource];
      }
      for (int i = 0; i < weights.length && total > 0; i++) {
        weights[i] += capacities[i][resource] / total;
      }
    }
  }

  private double meanAtTheBusiestMoment() {
    double highest = 0;
    for (int moment = 0; moment <= dimensions.moments(); moment++) {
      int[] then = dimensions.countedAt(moment);
      highest = Math.max(highest, mean(node -> peak(node, then)));
    }
    return highest;
  }

  private double mean(IntToDoubleFunction utilisation) {
    double sum = 0;
    double weight = 0;
    for (int i = 0; i < utilisations.length; i++) {
      if (i == self || nodes.get(i).accepts()) {
        sum += weights[i] * utilisation.applyAsDouble(i);
        weight += weights[i];
      }
    }
    return weight > 0 ? sum / weight : 0;
  }
}
