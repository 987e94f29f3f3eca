package io.starling.node.recovery;

import java.util.Collection;
import java.util.stream.Collectors;

/** Segment numbers in a message for operators. */
public final class SegmentList {
  private static final int SHOWN_MAX = 16;

  private SegmentList() {}

  /** For example {@code 2 segments (3, 7)}; a long list is cut short. */
  public static String of(Collection<Integer> segments) {
    String shown =
        segments.stream()
            .sorted()
            .limit(SHOWN_MAX)
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    return segments.size()
        + (segments.size() == 1 ? " segment (" : " segments (")
        + shown
        + (segments.size() > SHOWN_MAX ? ", ...)" : ")");
  }

  /** Says that these segments have no copy left, and what to do. */
  public static String lost(Collection<Integer> segments) {
    return of(segments) + " lost all copies: closed until `starling accept-loss --yes --all`";
  }
}
