package io.starling.chaos.benchmark.targets;

import java.util.List;
import java.util.stream.Stream;

/** A figure that has a target, and the part of {@code starling compare} that measures it. */
public enum SpeedTarget {
  REPLICATED_SET(
      "replication",
      "Three nodes, SET at pipeline 16, ÷ Valkey with two replicas",
      "at least %s",
      0.8),
  FIRST_ROUND("replication", "First round of that run ÷ warm rounds", "at least %s", 0.6),
  IDLE_CPU("replication", "CPU of an idle node after that run", "at most %s %% of a core", 1.5),
  ONE_NODE(
      "one-node", "One node, GET and SET at pipeline 16, ÷ Valkey with AOF", "at least %s", 1.1),
  FAILOVER(
      "failover",
      "Plain clients, no write acknowledged after kill -9, median",
      "at most %s s",
      0.5),
  LARGE_JOIN(
      "moves-of-many", "Speed of a join with 5 million entries ÷ Hazelcast", "at least %s", 1.5),
  LOADED_JOIN(
      "join-under-load",
      "Time of a join with 1 million entries, half load ÷ no load",
      "at most %s, p99 at most " + SpeedTarget.P99_RATIO_MAX + " times before",
      5);

  /** By how much a join may raise the clients' p99. */
  public static final double P99_RATIO_MAX = 2.9;

  /** The value of {@code --entries} that the targets for joins refer to. */
  public static final int ENTRIES = 1_000_000;

  private final String part;
  private final String title;
  private final String rule;
  private final double bound;

  SpeedTarget(String part, String title, String rule, double bound) {
    this.part = part;
    this.title = title;
    this.rule = rule;
    this.bound = bound;
  }

  /** The parts that together measure all targets. */
  public static List<String> parts() {
    return Stream.of(values()).map(SpeedTarget::part).distinct().toList();
  }

  public boolean isMetBy(double figure) {
    return rule.startsWith("at least") ? figure >= bound : figure <= bound;
  }

  String part() {
    return part;
  }

  String title() {
    return title;
  }

  String rule() {
    return rule.formatted(bound);
  }
}
