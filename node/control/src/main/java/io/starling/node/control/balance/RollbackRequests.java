package io.starling.node.control.balance;

import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers the previous placement of segments and asks other primaries to roll moves back.
 *
 * <p>Requests are not acknowledged, so each is repeated every second until the epoch changes, for
 * at most 30 seconds.
 */
final class RollbackRequests {
  private static final Duration ASKED_MAX = Duration.ofSeconds(30);

  private final TreeMap<Integer, Configuration> formers = new TreeMap<>();
  private final TreeMap<Integer, Asked> asked = new TreeMap<>();

  private record Asked(Configuration known, long atNanos) {}

  /** A segment has gone from one configuration to the next. */
  void adopted(Configuration former, Configuration now) {
    formers.put(now.segment(), former);
  }

  /** Where a segment was before this epoch; empty if another one is meant, or it cannot go back. */
  Optional<Placement<NodeId>> find(TakeBack back, Configuration known, BalancerInput around) {
    return Optional.ofNullable(formers.get(back.segment()))
        .filter(former ->
            known.epoch() == back.epoch()
                && former.epoch() + 1 == known.epoch()
                && known.primary().equals(around.self())
                && former.members().stream().allMatch(around::stays))
        .map(former -> new Placement<>(former.primary(), former.members()));
  }

  /** From now on the primary of this configuration is asked to take the segment back. */
  void ask(Configuration known, long nowNanos) {
    asked.put(known.segment(), new Asked(known, nowNanos));
  }

  /** Asks all who are to be asked now; about once a second. */
  void tick(BalancerInput around, long nowNanos, Balancer.Output output) {
    asked.values().removeIf(each -> isOver(each, around, nowNanos));
    for (Asked each : asked.values()) {
      Configuration known = each.known;
      output.send(known.primary(), new TakeBack(known.segment(), known.epoch()));
    }
  }

  private static boolean isOver(Asked each, BalancerInput around, long nowNanos) {
    Configuration latest = around.configurations().get(each.known.segment());
    boolean moved = latest != null && latest.epoch() > each.known.epoch();
    return moved || nowNanos - each.atNanos >= ASKED_MAX.toNanos();
  }
}
