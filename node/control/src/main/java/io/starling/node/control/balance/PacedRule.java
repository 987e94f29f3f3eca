package io.starling.node.control.balance;

import io.starling.forecast.shed.Decision;
import io.starling.forecast.shed.OverloadRule;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.View;
import io.starling.forecast.whatif.Timing;
import io.starling.forecast.whatif.WhatIf;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The balancing rules, with the measured speed of recent copies, or that of the policy until there
 * is one.
 */
final class PacedRule {
  /** What is smaller takes its time for other reasons than its size. */
  private static final double TELLING_BYTES = 64 << 20;

  /** Unless the bandwidth limit makes it take this long. */
  private static final double TELLING_SECONDS = 10;

  /** Of what was known before: so the last few moves decide. */
  private static final double REMEMBERED = 0.7;

  private static final Set<MoveKind> BY_ITSELF = EnumSet.of(MoveKind.BALANCE, MoveKind.MANUAL);

  private final Policy policy;
  private final List<Duration> foreseen;
  private Policy paced;
  private WhatIf<NodeId> trial;
  private OverloadRule<NodeId> overload;
  private double bytes;
  private double seconds;

  PacedRule(Policy policy, List<Duration> foreseen) {
    this.policy = policy;
    this.foreseen = foreseen;
    this.paced = policy;
    this.overload = new OverloadRule<>(policy, foreseen);
    this.trial = new WhatIf<>(policy, foreseen);
  }

  /**
   * A copy has arrived, so long after it was offered. One of the many that travel together when a
   * node is filled or emptied says nothing of one by itself.
   */
  void arrived(MigrationRequest copy, Duration took) {
    long copyBytes = copy.bytes();
    if (BY_ITSELF.contains(copy.kind()) && copyBytes >= measurableBytes() && took.isPositive()) {
      bytes = REMEMBERED * bytes + copyBytes;
      seconds = REMEMBERED * seconds + took.toNanos() / 1e9;
      applyRate();
    }
  }

  private double measurableBytes() {
    return Math.min(TELLING_BYTES, TELLING_SECONDS * policy.bandwidthBytesPerSecond());
  }

  private void applyRate() {
    paced = policy.withBandwidth(bytes / seconds);
    overload = new OverloadRule<>(paced, foreseen);
    trial = new WhatIf<>(paced, foreseen);
  }

  /** 0 until a large copy has moved. */
  double measuredBytesPerSecond() {
    return seconds > 0 ? bytes / seconds : 0;
  }

  void register(LearnedValues learned) {
    learned.register(
        "balance.copy-bytes-per-second", 0, 1e12, this::measuredBytesPerSecond, this::restore);
  }

  /** A saved rate counts as one copy. It is capped, since the limit may have been lowered. */
  private void restore(double bytesPerSecond) {
    if (bytesPerSecond >= 1) {
      bytes = measurableBytes();
      seconds = bytes / Math.min(bytesPerSecond, policy.bandwidthBytesPerSecond());
      applyRate();
    }
  }

  /** With the measured speed. */
  Policy policy() {
    return paced;
  }

  OverloadRule<NodeId> overload() {
    return overload;
  }

  SortedMap<Integer, Timing> timings(View<NodeId> view, Decision<NodeId> plan) {
    return trial.timings(view, plan);
  }
}
