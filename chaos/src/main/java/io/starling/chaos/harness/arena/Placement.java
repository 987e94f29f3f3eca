package io.starling.chaos.harness.arena;

import io.starling.node.admin.SegmentReport;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the segments are at one moment, and which of them make a hot spot. */
public record Placement(List<SegmentReport> segments) {
  public Placement {
    segments = List.copyOf(segments);
  }

  /** The slots of some segments. */
  public static BitSet slots(List<SegmentReport> chosen) {
    BitSet slots = new BitSet();
    chosen.forEach(segment -> slots.set(segment.firstSlot(), segment.lastSlot() + 1));
    return slots;
  }

  /** Whether each of that many nodes has this part of an even share, of both roles and copies. */
  public boolean isSpreadOver(int nodes, double part) {
    return isSpread(segments.stream().map(SegmentReport::primary).toList(), nodes, part)
        && isSpread(
            segments.stream().flatMap(each -> each.members().stream()).toList(), nodes, part);
  }

  private static boolean isSpread(List<String> holders, int nodes, double part) {
    return holders.stream()
            .distinct()
            .filter(node -> Collections.frequency(holders, node) >= part * holders.size() / nodes)
            .count()
        == nodes;
  }

  /**
   * Segments that a node leads. Those that have not changed since {@code earlier} come first, since
   * a cooldown may hold the others.
   */
  public List<SegmentReport> ledBy(String node, int count, Placement earlier) {
    return segments.stream()
        .filter(segment -> segment.primary().equals(node))
        .sorted(Comparator.comparing(segment -> !earlier.segments.contains(segment)))
        .limit(count)
        .toList();
  }

  /**
   * The most segments that have the same members, such that each member leads equally many. No
   * exchange of roles can then lower the load of the busiest member.
   */
  public List<SegmentReport> sharedEvenly(int perMemberMax) {
    return segments.stream()
        .collect(
            Collectors.groupingBy(
                segment -> segment.members().stream().sorted().toList().toString(),
                TreeMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(group -> equallyLed(group, perMemberMax))
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  /**
   * That many sets like {@link #sharedEvenly}, which have no segment in common. They are equally
   * large, because the rate that nodes can serve depends on the number of segments.
   */
  public List<List<SegmentReport>> sharedEvenly(int sets, int perMemberMax) {
    for (int perMember = perMemberMax; ; perMember--) {
      List<List<SegmentReport>> chosen = new ArrayList<>();
      Placement left = this;
      while (chosen.size() < sets) {
        chosen.add(left.sharedEvenly(perMember));
        left = left.without(chosen.getLast());
      }
      // With none for each member, all sets are empty.
      if (chosen.getLast().size() == chosen.getFirst().size()) {
        return chosen;
      }
    }
  }

  public Placement without(List<SegmentReport> others) {
    return new Placement(segments.stream().filter(each -> !others.contains(each)).toList());
  }

  private static List<SegmentReport> equallyLed(List<SegmentReport> group, int perMemberMax) {
    List<List<SegmentReport>> byPrimary =
        group.getFirst().members().stream()
            .map(member -> group.stream().filter(each -> each.primary().equals(member)).toList())
            .toList();
    int each = byPrimary.stream().mapToInt(List::size).min().orElse(0);
    return byPrimary.stream()
        .flatMap(led -> led.stream().limit(Math.min(each, perMemberMax)))
        .toList();
  }

  /** That many segments, whose roles and copies are spread as evenly as a greedy choice gets. */
  public List<SegmentReport> spreadOverAllNodes(int count) {
    List<SegmentReport> left = new ArrayList<>(segments);
    List<SegmentReport> chosen = new ArrayList<>();
    while (chosen.size() < count && !left.isEmpty()) {
      SegmentReport next =
          Collections.min(left, Comparator.comparingInt(each -> overlap(each, chosen)));
      left.remove(next);
      chosen.add(next);
    }
    return chosen;
  }

  private static int overlap(SegmentReport segment, List<SegmentReport> others) {
    int sum = 0;
    for (SegmentReport other : others) {
      for (String node : segment.members()) {
        sum += weight(segment, node) * weight(other, node);
      }
    }
    return sum;
  }

  /** A write costs its primary about twice as much as a backup. */
  private static int weight(SegmentReport segment, String node) {
    return (segment.members().contains(node) ? 1 : 0) + (segment.primary().equals(node) ? 1 : 0);
  }

  /** The segments that have another primary than before. */
  public int rolesMovedSince(Placement earlier) {
    return (int)
        segments.stream()
            .filter(
                now -> earlier.sameAs(now).anyMatch(old -> !old.primary().equals(now.primary())))
            .count();
  }

  /** The copies that are on a node which had none of that segment. */
  public int copiesMovedSince(Placement earlier) {
    int moved = 0;
    for (SegmentReport now : segments) {
      for (String member : now.members()) {
        moved += earlier.sameAs(now).anyMatch(old -> !old.members().contains(member)) ? 1 : 0;
      }
    }
    return moved;
  }

  /** Empty for a segment that a later split has made. */
  private Stream<SegmentReport> sameAs(SegmentReport later) {
    return segments.stream().filter(segment -> segment.segment() == later.segment());
  }
}
