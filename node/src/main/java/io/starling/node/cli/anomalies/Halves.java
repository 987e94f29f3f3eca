package io.starling.node.cli.anomalies;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Every other of some files, by name.
 *
 * @param tuning the first, the third and so on: constants were chosen on these
 * @param heldOut the others
 */
public record Halves<T>(List<T> tuning, List<T> heldOut) {
  public static <T> Halves<T> of(List<T> all) {
    return new Halves<>(everyOther(all, 0), everyOther(all, 1));
  }

  private static <T> List<T> everyOther(List<T> all, int first) {
    return IntStream.range(0, all.size()).filter(i -> i % 2 == first).mapToObj(all::get).toList();
  }
}
