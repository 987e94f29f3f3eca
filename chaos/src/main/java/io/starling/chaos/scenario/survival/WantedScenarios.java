package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.ClusterOptions;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.faults.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Which scenarios are to be tried. */
final class WantedScenarios {
  private static final int NAMED_MAX = 6;

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "0..*",
      converter = Word.class,
      description = "See `starling chaos --list`.")
  private List<Meant> words = new ArrayList<>();

  /** By one word. */
  record Meant(List<Scenario> scenarios) {
    /** Whether it is said what is to go wrong, and not that everything is. */
    boolean namesFaults() {
      return scenarios.stream().map(Scenario::faults).distinct().count() == 1;
    }
  }

  /** A word of the command line. */
  static final class Word implements ITypeConverter<Meant> {
    @Override
    public Meant convert(String word) {
      try {
        return new Meant(Scenario.ofWord(word));
      } catch (IllegalArgumentException unknown) {
        throw new TypeConversionException(unknown.getMessage());
      }
    }
  }

  /** Those that were named, or all there are. */
  List<Scenario> all() {
    return words.isEmpty()
        ? Scenario.all()
        : words.stream().flatMap(word -> word.scenarios().stream()).toList();
  }

  /** Whether somebody asked for them by name. */
  boolean areNamed() {
    return !words.isEmpty();
  }

  /**
   * Those for a cluster: what takes a large one is part of everything only where there is one.
   *
   * @param cluster gets as many nodes as those take that were named, if nobody has said how many
   */
  List<Scenario> of(ClusterOptions cluster) {
    List<Scenario> named =
        words.stream()
            .filter(Meant::namesFaults)
            .flatMap(word -> word.scenarios().stream())
            .toList();
    cluster.provide(named.stream().mapToInt(Scenario::nodesMin).max().orElse(1));
    return all().stream()
        .filter(scenario ->
            named.contains(scenario)
                || !scenario.needs(Means.ZONES)
                || scenario.nodesMin() <= cluster.nodes())
        .toList();
  }

  /**
   * Those that can be had here, with this server.
   *
   * @param obstacles told why the others cannot
   */
  List<Scenario> possible(ServerOption server, ClusterOptions cluster, List<String> obstacles) {
    List<Scenario> possible = new ArrayList<>();
    TreeMap<String, List<String>> lacking = new TreeMap<>();
    for (Scenario scenario : of(cluster)) {
      server
          .obstacle(scenario)
          .or(scenario::obstacle)
          .or(() -> lonely(scenario, cluster.nodes()))
          .ifPresentOrElse(
              why -> lacking.computeIfAbsent(why, none -> new ArrayList<>()).add(scenario.word()),
              () -> possible.add(scenario));
    }
    lacking.forEach((why, words) -> obstacles.add(some(words) + " cannot run: " + why));
    return possible;
  }

  /** A machine that lacks something may lack it for a hundred of them. */
  private static String some(List<String> words) {
    String first = String.join(", ", words.subList(0, Math.min(NAMED_MAX, words.size())));
    int more = words.size() - NAMED_MAX;
    return more > 0 ? "%s and %d more".formatted(first, more) : first;
  }

  private static Optional<String> lonely(Scenario scenario, int nodes) {
    return nodes < scenario.nodesMin()
        ? Optional.of("needs %d nodes".formatted(scenario.nodesMin()))
        : Optional.empty();
  }
}
