package io.starling.chaos.scenario.moves;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.node.admin.SegmentReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;

/** Finds who is to take part in the next move. */
final class Casting {
  private final Operator operator;
  private final SplittableRandom random;
  private final SortedMap<String, ServerProcess> byId;

  Casting(Operator operator, long seed) throws IOException {
    this.operator = operator;
    this.random = new SplittableRandom(seed);
    this.byId = operator.byId();
  }

  /** The segment as the first node that answers has it. */
  Optional<SegmentReport> segment(int number) {
    return operator.segments().stream().filter(segment -> segment.segment() == number).findFirst();
  }

  /**
   * Some segment on its way to some node.
   *
   * @param roleOnly whether the target has a copy already
   * @param wanted the target, if it must be a certain one
   */
  Optional<Parties> draw(boolean roleOnly, Optional<ServerProcess> wanted) {
    List<Parties> possible = new ArrayList<>();
    for (SegmentReport segment : operator.segments()) {
      byId.forEach((id, target) -> {
        boolean fits =
            segment.members().contains(id) == roleOnly
                && !id.equals(segment.primary())
                && wanted.map(target::equals).orElse(true);
        if (fits) {
          third(segment, id).ifPresent(third -> possible.add(parties(segment, id, target, third)));
        }
      });
    }
    return possible.isEmpty()
        ? Optional.empty()
        : Optional.of(possible.get(random.nextInt(possible.size())));
  }

  private Optional<ServerProcess> third(SegmentReport segment, String target) {
    List<ServerProcess> others =
        segment.members().stream()
            .filter(id -> !id.equals(segment.primary()) && !id.equals(target))
            .flatMap(id -> Optional.ofNullable(byId.get(id)).stream())
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(others.get(random.nextInt(others.size())));
  }

  private Parties parties(
      SegmentReport segment, String id, ServerProcess target, ServerProcess third) {
    ServerProcess source = byId.get(segment.primary());
    if (source == null) {
      throw new IllegalStateException("unknown primary: " + segment.primary());
    }
    return new Parties(segment.segment(), segment.epoch(), source, target, id, third);
  }
}
