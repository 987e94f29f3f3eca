package io.starling.node.ping;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;

/** The last few measurements of something. */
public final class RecentValues {
  private final int capacity;
  private final ArrayDeque<Integer> values = new ArrayDeque<>();

  public RecentValues(int capacity) {
    this.capacity = capacity;
  }

  public void add(long value) {
    if (values.size() == capacity) {
      values.removeFirst();
    }
    values.addLast(Math.clamp(value, 0, Integer.MAX_VALUE));
  }

  /** The lower median; {@link PingMessage#UNKNOWN} until there are enough. */
  public int median() {
    return values.size() < capacity ? PingMessage.UNKNOWN : medianOf(values);
  }

  /** The lower median; {@link PingMessage#UNKNOWN} of none. */
  public static int medianOf(Collection<Integer> values) {
    List<Integer> sorted = values.stream().sorted().toList();
    return sorted.isEmpty() ? PingMessage.UNKNOWN : sorted.get((sorted.size() - 1) / 2);
  }
}
