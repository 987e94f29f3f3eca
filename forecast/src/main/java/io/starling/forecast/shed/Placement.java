package io.starling.forecast.shed;

import java.util.List;
import java.util.TreeSet;

/**
 * Where the copies of one segment are or should be.
 *
 * @param primary the member that orders the writes
 * @param members all that hold a copy
 * @param <N> the name of a node
 */
public record Placement<N extends Comparable<N>>(N primary, List<N> members) {
  public Placement {
    members = List.copyOf(isAscending(members) ? members : new TreeSet<>(members));
    if (!members.contains(primary)) {
      throw new IllegalArgumentException(
          "primary " + primary + " is not among the members " + members);
    }
  }

  /** As a rule they are: a node makes thousands of placements a second from those it has. */
  private static <N extends Comparable<N>> boolean isAscending(List<N> nodes) {
    for (int i = 1; i < nodes.size(); i++) {
      if (nodes.get(i - 1).compareTo(nodes.get(i)) >= 0) {
        return false;
      }
    }
    return true;
  }
}
