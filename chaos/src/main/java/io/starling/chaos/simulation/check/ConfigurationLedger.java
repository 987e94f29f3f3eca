package io.starling.chaos.simulation.check;

import io.starling.gossip.agreement.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Every configuration that was ever decided (I1). */
public final class ConfigurationLedger {
  private final TreeMap<Integer, TreeMap<Long, Configuration>> decided = new TreeMap<>();

  private long decisions;
  private int foundingCopies;

  /** Sets the members that each segment must have had before it acknowledges a write. */
  public void expectCopies(int copies) {
    foundingCopies = copies;
  }

  /** Checks I25 for a write that a client was told has succeeded. */
  public void acknowledged(int segment) {
    TreeMap<Long, Configuration> own = Objects.requireNonNull(decided.get(segment));
    if (own.values().stream().noneMatch(each -> each.members().size() >= foundingCopies)
        && !isSplitOfShrunkenSegment(own.firstEntry().getValue())) {
      throw new InvariantViolatedException(
          Invariant.I25,
          segment,
          "a write is acknowledged before there are " + foundingCopies + " copies");
    }
  }

  /** A split takes the members of its source, which may have lost some since its founding. */
  private boolean isSplitOfShrunkenSegment(Configuration first) {
    return !first.isFounding()
        && decided.headMap(first.segment()).values().stream()
            .flatMap(epochs -> epochs.values().stream())
            .anyMatch(source -> !source.isFounding() && source.members().equals(first.members()));
  }

  /**
   * A node takes this configuration for decided.
   *
   * @return whether nobody did so before
   */
  public boolean decided(Configuration configuration) {
    Configuration known =
        decided
            .computeIfAbsent(configuration.segment(), _ -> new TreeMap<>())
            .putIfAbsent(configuration.epoch(), configuration);
    if (known != null && !known.equals(configuration)) {
      throw new InvariantViolatedException(
          Invariant.I1, configuration.segment(), known + " and " + configuration);
    }
    decisions += known == null ? 1 : 0;
    return known == null;
  }

  /** How often a decision put other members in the place of present ones. */
  public long copiesMoved() {
    return decided.values().stream().mapToLong(ConfigurationLedger::copiesMoved).sum();
  }

  private static long copiesMoved(SortedMap<Long, Configuration> chain) {
    long moved = 0;
    for (Configuration next : chain.values()) {
      Configuration before = chain.get(next.epoch() - 1);
      moved += before != null && !next.members().containsAll(before.members()) ? 1 : 0;
    }
    return moved;
  }

  /** How many configurations were decided. */
  public long decisions() {
    return decisions;
  }

  /** The highest configuration of each segment, in order of segments. */
  public List<Configuration> latest() {
    List<Configuration> latest = new ArrayList<>();
    decided.values().forEach(chain -> latest.add(chain.lastEntry().getValue()));
    return latest;
  }
}
