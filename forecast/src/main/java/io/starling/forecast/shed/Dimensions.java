package io.starling.forecast.shed;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * All that a node can be busy with, numbered: every resource now, then the rates at each moment
 * ahead. A load is one amount for each number.
 */
final class Dimensions {
  private static final List<Resource> RESOURCES = List.of(Resource.values());
  private static final int RATES = Resource.RATES.size();
  static final int MEMORY = now(Resource.MEMORY);
  static final int DISK = now(Resource.DISK);
  static final int DISK_IO = now(Resource.DISK_IO);

  private final int moments;
  private final int[][] countedAt;
  private final int[] counted;
  private final Resource[] resourceOf;
  private final int[] momentOf;

  /**
   * @param moments ahead, beside the present
   */
  Dimensions(int moments, Predicate<Resource> counts) {
    this.moments = moments;
    this.countedAt = new int[moments + 1][];
    this.resourceOf = new Resource[RESOURCES.size() + RATES * moments];
    this.momentOf = new int[resourceOf.length];
    for (int moment = 0; moment <= moments; moment++) {
      int[] numbers = new int[RESOURCES.size()];
      int count = 0;
      for (Resource resource : RESOURCES) {
        int number = number(resource, moment);
        resourceOf[number] = resource;
        momentOf[number] = resource.rateIndex() < 0 ? 0 : moment;
        if (counts.test(resource)) {
          numbers[count++] = number;
        }
      }
      countedAt[moment] = Arrays.copyOf(numbers, count);
    }
    int[] numbers = new int[resourceOf.length];
    int count = 0;
    for (int number = 0; number < numbers.length; number++) {
      if (counts.test(resourceOf[number])) {
        numbers[count++] = number;
      }
    }
    this.counted = Arrays.copyOf(numbers, count);
  }

  /** The number of a resource at the present. */
  static int now(Resource resource) {
    return RESOURCES.indexOf(resource);
  }

  private static int number(Resource resource, int moment) {
    int rate = resource.rateIndex();
    return moment == 0 || rate < 0 ? now(resource) : RESOURCES.size() + RATES * (moment - 1) + rate;
  }

  int moments() {
    return moments;
  }

  /** What counts, at any moment. */
  int[] counted() {
    return counted;
  }

  /** What counts at a moment ahead, from 1; 0 is now. */
  int[] countedAt(int moment) {
    return countedAt[moment];
  }

  /** What counts for a goal. */
  int[] of(Goal<?> goal) {
    int[] among =
        goal.moment() == Goal.ALL_MOMENTS ? counted : countedAt(Math.min(goal.moment(), moments));
    return goal.resource() == null
        ? among
        : Arrays.stream(among).filter(number -> resourceOf[number] == goal.resource()).toArray();
  }

  boolean isPresent(int number) {
    return momentOf[number] == 0;
  }

  boolean isRate(int number) {
    return resourceOf[number].rateIndex() >= 0;
  }

  double amount(ResourceVector vector, int number) {
    return vector.at(resourceOf[number], momentOf[number]);
  }

  double[] amounts(ResourceVector vector) {
    double[] amounts = new double[resourceOf.length];
    for (int number = 0; number < amounts.length; number++) {
      amounts[number] = amount(vector, number);
    }
    return amounts;
  }
}
