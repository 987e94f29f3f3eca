package io.starling.chaos.evaluation.balance;

import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.ResourceVector;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What each node has heard of the others. Everybody says once a second how it is; what reaches
 * another is of an age drawn from {@link StatusAges}, never older than what it has heard already.
 * What a node has set in motion itself counts on top, until the others' own word includes it.
 */
final class StaleGossipModel {
  private static final int REMEMBERED_SECONDS = 128;

  private final StatusAges ages;
  private final RandomGenerator random;
  private final @Nullable Word[][] said;
  private final int[][] heardOfSecond;

  /**
   * What a node says of itself.
   *
   * @param sources that send it copies to make loads even
   */
  private record Word(
      int second,
      ResourceVector load,
      double reserveFree,
      boolean accepts,
      List<Integer> sources,
      int movesOut) {}

  StaleGossipModel(int nodes, StatusAges ages, RandomGenerator random) {
    this.ages = ages;
    this.random = random;
    this.said = new @Nullable Word[nodes][REMEMBERED_SECONDS];
    this.heardOfSecond = new int[nodes][nodes];
  }

  void say(int second, ModelNode node) {
    node.sent.removeIf(trip -> !trip.isMissingIn(second - REMEMBERED_SECONDS));
    said[node.id][second % REMEMBERED_SECONDS] =
        new Word(
            second,
            node.load,
            node.reserveBytes - node.reserveUsed,
            node.accepts,
            node.arriving.stream().map(trip -> trip.source.id).distinct().toList(),
            node.movesOut());
  }

  /** The nodes as one of them sees them. */
  List<NodeView<Integer>> seenBy(ModelNode self, List<ModelNode> nodes, int second) {
    List<NodeView<Integer>> seen = new ArrayList<>(nodes.size());
    for (ModelNode node : nodes) {
      int heard = node == self ? second : heard(self.id, node.id, second);
      Word word = said[node.id][heard % REMEMBERED_SECONDS];
      if (node.present && word != null && word.second() == heard) {
        seen.add(view(self, node, word, second));
      }
    }
    return seen;
  }

  private int heard(int self, int other, int second) {
    int oldest = Math.max(heardOfSecond[self][other], second - REMEMBERED_SECONDS + 1);
    int heard = Math.max(oldest, second - ages.draw(random));
    heardOfSecond[self][other] = heard;
    return heard;
  }

  private NodeView<Integer> view(ModelNode self, ModelNode node, Word word, int second) {
    ResourceVector load = word.load();
    for (Trip trip : self.sent) {
      if (trip.target == node && trip.isMissingIn(word.second())) {
        load = load.plus(trip.load);
      } else if (node == self && trip.isMissingIn(second)) {
        load = load.minus(trip.load);
      }
    }
    int othersSend = (int) word.sources().stream().filter(source -> source != self.id).count();
    return new NodeView<>(
        node.id,
        node.zone,
        node.capacity,
        load,
        word.reserveFree(),
        word.accepts(),
        false,
        othersSend,
        word.movesOut(),
        1,
        node == self ? 0 : node.zone.equals(self.zone) ? 0.2 : 0.8);
  }
}
