package io.starling.chaos.evaluation.balance;

import java.util.List;
import java.util.stream.Collectors;

/** A pass criterion of a simulation and the measured value. The names are JSON keys. */
public record Goal(String name, String found, boolean held) {
  /** Formats goals, each on a new line. */
  public static String lines(List<Goal> goals) {
    return goals.stream()
        .map(goal ->
            "%n%s  %s: %s".formatted(goal.held ? "met   " : "MISSED", goal.name, goal.found))
        .collect(Collectors.joining());
  }
}
