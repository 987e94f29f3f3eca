package io.starling.node.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The query chains and related segments of a node or the cluster, the most frequent first. Rates
 * are one-minute moving averages.
 */
public record ChainsReport(List<CommandChain> commands, List<SegmentChain> segments) {
  public ChainsReport {
    commands = List.copyOf(commands);
    segments = List.copyOf(segments);
  }

  /**
   * Two consecutive commands, each as its name and key pattern.
   *
   * @param share the fraction of the first's occurrences that the second follows
   * @param chance the share that a random order would give
   */
  public record CommandChain(
      String first, String second, double perSecond, double share, double chance) {}

  /** Like {@link CommandChain}, for two segments. A primary is null if it is unknown. */
  public record SegmentChain(
      int first,
      int second,
      double perSecond,
      double share,
      double chance,
      @Nullable String firstPrimary,
      @Nullable String secondPrimary) {}
}
