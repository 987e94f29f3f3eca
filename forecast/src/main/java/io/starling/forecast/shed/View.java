package io.starling.forecast.shed;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * All that a decision depends on. The order of the lists does not matter.
 *
 * @param self the node that decides
 * @param nowMillis of the clock that {@link SegmentView#pastMoves} and {@link Past#overSinceMillis}
 *     are read from
 * @param nodes that are there, this one among them; a node that is gone is missing
 * @param segments those that this node holds a copy of
 * @param <N> the name of a node
 */
public record View<N extends Comparable<N>>(
    N self, long nowMillis, List<NodeView<N>> nodes, List<SegmentView<N>> segments, Past past) {
  public View {
    nodes = List.copyOf(nodes);
    segments = segments instanceof LazyList ? segments : List.copyOf(segments);
  }

  /** A view for one thread that gets its segments on first use. A node in balance needs none. */
  public static <N extends Comparable<N>> View<N> withLazySegments(
      N self,
      long nowMillis,
      List<NodeView<N>> nodes,
      Supplier<List<SegmentView<N>>> segments,
      Past past) {
    return new View<>(self, nowMillis, nodes, new LazyList<>(segments), past);
  }

  /** The node that decides. */
  public NodeView<N> own() {
    return nodes.stream().filter(node -> node.id().equals(self)).findFirst().orElseThrow();
  }

  /** The same with the mean rates of outlooks, now and at so many horizons. */
  public View<N> with(Outlooks<N> outlooks, int horizons) {
    List<NodeView<N>> estimated = new ArrayList<>(nodes.size());
    for (NodeView<N> node : nodes) {
      estimated.add(node.withLoad(outlooks.ofNode(node.id()).replacing(node.load(), horizons)));
    }
    Supplier<List<SegmentView<N>>> held =
        () -> segments.stream().map(each -> estimate(each, outlooks, horizons)).toList();
    return withLazySegments(self, nowMillis, estimated, held, past);
  }

  private SegmentView<N> estimate(SegmentView<N> segment, Outlooks<N> outlooks, int horizons) {
    Outlook here = outlooks.ofMove(segment.segment(), /* roleOnly= */ false);
    if (!segment.primary().equals(self)) {
      return segment.withDemand(segment.asPrimary(), here.replacing(segment.asBackup(), horizons));
    }
    Outlook asBackup = here.minus(outlooks.ofMove(segment.segment(), /* roleOnly= */ true));
    return segment.withDemand(
        here.replacing(segment.asPrimary(), horizons),
        asBackup.replacing(segment.asBackup(), horizons));
  }

  /** Whether anybody foresees anything. */
  boolean looksAhead() {
    for (NodeView<N> node : nodes) {
      if (node.load().ahead().moments() > 0) {
        return true;
      }
    }
    return false;
  }

  /** The same without what is foreseen. */
  public View<N> ofThePresent() {
    return looksAhead()
        ? new View<>(
            self,
            nowMillis,
            nodes.stream()
                .map(node -> node.withLoad(node.load().withAhead(Prospect.NONE)))
                .toList(),
            segments,
            past)
        : this;
  }

  /** The same for a trouble that is no gust: there is no need to see whether it lasts. */
  View<N> withoutWaiting(Policy policy) {
    Past waited =
        new Past(
            nowMillis - policy.patience().toMillis(),
            past.windowSegments(),
            past.windowBytes(),
            past.latencyRise());
    return new View<>(self, nowMillis, nodes, segments, waited);
  }
}
