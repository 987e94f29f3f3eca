package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.routing.SegmentRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** What can be wrong with what wall clocks are used for. */
final class BrokenTime {
  /** Words of {@code SET key value}, and of {@code SET key value PX millis}. */
  private static final int WORDS = 3;

  private static final int WORDS_WITH_DEADLINE = 5;

  private BrokenTime() {}

  private static boolean isSet(SegmentRequest asked, int words) {
    return asked.arguments().size() == words && word(asked, 0).equals("SET");
  }

  private static String word(SegmentRequest asked, int index) {
    return new String(asked.arguments().get(index), StandardCharsets.ISO_8859_1);
  }

  private static SegmentRequest with(SegmentRequest asked, int index, String word) {
    List<byte[]> words = new ArrayList<>(asked.arguments());
    words.set(index, word.getBytes(StandardCharsets.ISO_8859_1));
    return new SegmentRequest(asked.segment(), words, asked.levels()).in(asked.context());
  }

  /** A node goes by its own clock, whatever the others' show. */
  static final class KeepsOwnTime implements Sabotage {
    @Override
    public boolean followsMajorityTime() {
      return false;
    }
  }

  /** Every process begins by trusting its clock. */
  static final class ForgetsWrongClock implements Sabotage {
    @Override
    public boolean remembersWrongClock() {
      return false;
    }
  }

  /** What has a deadline stays all the same. */
  static final class IgnoresDeadlines implements Sabotage {
    @Override
    public SegmentRequest request(SegmentRequest asked) {
      return isSet(asked, WORDS_WITH_DEADLINE)
          ? new SegmentRequest(asked.segment(), asked.arguments().subList(0, WORDS), asked.levels())
          : asked;
    }
  }

  /** What has a deadline is gone after half of the time. */
  static final class HalvesDeadlines implements Sabotage {
    @Override
    public SegmentRequest request(SegmentRequest asked) {
      if (!isSet(asked, WORDS_WITH_DEADLINE)) {
        return asked;
      }
      int millis = Integer.parseInt(word(asked, WORDS_WITH_DEADLINE - 1));
      return with(asked, WORDS_WITH_DEADLINE - 1, Integer.toString((millis + 1) / 2));
    }
  }

  /**
   * Writes are numbered by the wall clock of whoever is the primary, and copies keep the highest
   * number: a write with a lower one is acknowledged, and nobody will ever see it.
   */
  static final class OrdersByWallClock implements Sabotage {
    private final TreeMap<String, Long> numbers = new TreeMap<>();

    @Override
    public SegmentRequest evaluated(SegmentRequest asked, long wallMillis) {
      if (!isSet(asked, WORDS)) {
        return asked;
      }
      long highest = numbers.merge(word(asked, 1), wallMillis, Math::max);
      return highest > wallMillis ? with(asked, 1, word(asked, 1) + " outdated") : asked;
    }
  }
}
