package io.starling.node.sketch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The most frequent items of a stream of samples, in memory that does not grow, with how frequent
 * they are now and how frequent they usually are.
 *
 * <p>An item has its place in one of many short rows, by its hash. One that is not in its row takes
 * from the least frequent one there, until that is gone and makes room: as Misra and Gries do it
 * ("Finding repeated elements", 1982), in each row by itself. So a frequent item is counted a
 * little too low if its row has many others, and never too high; and of a million rare ones none
 * stays.
 *
 * @param <T> an item
 */
public final class FrequentItems<T> {
  private static final int ROW = 4;
  private static final int ROW_BITS = 6;

  /** Over which it is learned what is usual. */
  private static final double USUAL_SECONDS = 300;

  private final double kept;
  private final List<Place<T>> places = new ArrayList<>();
  private long seconds;

  /** Where an item is counted. */
  private static final class Place<T> {
    private long hash;
    private @Nullable T item;
    private double recent;
    private double usual;
  }

  /** Shown each item that is known. */
  @FunctionalInterface
  public interface Visitor<T> {
    /**
     * @param recent its samples, those of long ago forgotten
     * @param usual how many that has been over the last minutes
     */
    void see(long hash, T item, double recent, double usual);
  }

  /**
   * @param forgotten part of the samples, each second: a tenth leaves those of ten seconds
   */
  public FrequentItems(double forgotten) {
    this.kept = 1 - forgotten;
    for (int i = 0; i < ROW << ROW_BITS; i++) {
      places.add(new Place<>());
    }
  }

  /**
   * Takes a sample.
   *
   * @param hash well mixed: items with the same are taken for one
   */
  public void add(long hash, T item) {
    add(hash, item, 1);
  }

  /** Takes a sample that counts as so many. */
  public void add(long hash, T item, double weight) {
    int first = (int) (hash >>> (Long.SIZE - ROW_BITS)) * ROW;
    Place<T> least = places.get(first);
    for (int i = first; i < first + ROW; i++) {
      Place<T> place = places.get(i);
      if (place.hash == hash && place.recent > 0) {
        place.recent += weight;
        return;
      }
      least = place.recent < least.recent ? place : least;
    }
    if (least.recent >= weight) {
      least.recent -= weight;
    } else {
      least.hash = hash;
      least.item = item;
      least.recent = weight;
      least.usual = 0;
    }
  }

  /** A second is over. */
  public void letSecondPass() {
    seconds++;
    double share = 1 / Math.min((double) seconds, USUAL_SECONDS);
    for (Place<T> place : places) {
      place.usual += (place.recent - place.usual) * share;
      place.recent *= kept;
    }
  }

  /** Shows all that are known, each once. */
  public void forEach(Visitor<T> visitor) {
    for (Place<T> place : places) {
      T item = place.item;
      if (item != null && place.recent > 0) {
        visitor.see(place.hash, item, place.recent, place.usual);
      }
    }
  }
}
