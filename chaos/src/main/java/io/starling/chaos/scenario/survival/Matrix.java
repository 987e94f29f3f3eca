package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.report.Table;
import io.starling.chaos.scenario.survival.Cell.Result;
import io.starling.node.json.Json;
import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Every fault in every state, and what came of it: kept in a file, so that it can be gone on with.
 */
final class Matrix {

  private final TreeMap<String, Cell> cells = new TreeMap<>();
  private final List<Failure> failures = new ArrayList<>();

  /** What is in the file. */
  record Kept(List<Cell> cells, List<Failure> failures) {}

  Matrix() {
    Scenario.all().forEach(scenario -> put(Cell.open(scenario)));
  }

  /** A file that is not there is an empty matrix. */
  static Matrix read(Path file) throws IOException {
    Matrix matrix = new Matrix();
    if (Files.exists(file)) {
      Kept kept = Json.read(Kept.class, Files.readString(file));
      kept.cells()
          .forEach(cell -> matrix.cells.computeIfPresent(cell.scenario(), (name, open) -> cell));
      matrix.failures.addAll(kept.failures());
    }
    return matrix;
  }

  void write(Path file) throws IOException {
    List<Cell> known =
        cells.values().stream().filter(cell -> cell.result() != Result.OPEN).toList();
    DurableFiles.write(file, Json.pretty(new Kept(known, failures)) + "\n");
  }

  Cell cell(Scenario scenario) {
    Cell cell = cells.get(scenario.word());
    if (cell == null) {
      throw new IllegalArgumentException("no such scenario: " + scenario);
    }
    return cell;
  }

  void put(Cell cell) {
    cells.put(cell.scenario(), cell);
  }

  /**
   * Notes whether this machine can do a scenario: the last one may have lacked something. What was
   * once found out stays, whatever this one lacks.
   *
   * @param obstacle why it cannot
   */
  void admit(Scenario scenario, Optional<String> obstacle, String commit) {
    Cell cell = cell(scenario);
    if (obstacle.isPresent() && (cell.result() == Result.OPEN || isImpossible(cell))) {
      put(cell.with(Result.IMPOSSIBLE, commit, obstacle.get()));
    } else if (obstacle.isEmpty() && isImpossible(cell)) {
      put(Cell.open(scenario));
    }
  }

  private static boolean isImpossible(Cell cell) {
    return cell.result() == Result.IMPOSSIBLE;
  }

  /**
   * What is to be run next on one cluster: half of the suspects, until one is left, else those that
   * were run least often.
   *
   * @param wanted of which to choose
   * @param countMax at most so many
   */
  List<Scenario> next(List<Scenario> wanted, int countMax) {
    List<Scenario> suspects =
        wanted.stream().filter(scenario -> cell(scenario).result() == Result.SUSPECT).toList();
    if (!suspects.isEmpty()) {
      return suspects.subList(0, Math.min(countMax, (suspects.size() + 1) / 2));
    }
    return wanted.stream()
        .filter(scenario -> cell(scenario).result() != Result.IMPOSSIBLE)
        .sorted(Comparator.comparingLong(this::runs))
        .limit(countMax)
        .toList();
  }

  private long runs(Scenario scenario) {
    Cell cell = cell(scenario);
    return cell.recoveries().size()
        + failures.stream().filter(failure -> failure.isOf(cell.scenario())).count();
  }

  /** All that did not hold, in order. */
  List<Failure> failures() {
    return List.copyOf(failures);
  }

  /** How many runs are on record: a seed that no earlier one had. */
  long runs() {
    return cells.values().stream().mapToLong(cell -> cell.recoveries().size()).sum()
        + failures.size();
  }

  /**
   * Enters what came of scenarios that shared a cluster. What was not reached stays as it was, and
   * so does what came before one after which the cluster never recovered, unless clients were told
   * something wrong: any of them may be to blame for that.
   *
   * @return whether nothing failed
   */
  boolean enter(List<Scenario> run, SurvivalReport report, String commit) {
    int ended = report.outages().size();
    if (report.held() || report.lacksOnlyAnEffect()) {
      for (int i = 0; i < ended; i++) {
        put(cell(run.get(i)).held(report.outages().get(i).laneMillis(), commit));
      }
      if (!report.held()) {
        fail(List.of(run.get(ended)), report.broken(), commit);
        return false;
      }
    } else if (!report.recovered()) {
      fail(run.subList(report.isRight() ? ended : 0, ended + 1), report.broken(), commit);
    } else if (ended > 0) {
      fail(run.subList(0, ended), report.broken(), commit);
    }
    return report.held() || (report.recovered() && ended == 0);
  }

  /** One of these is to blame: the only one, or it is to be found. */
  void fail(List<Scenario> run, String what, String commit) {
    Result result = run.size() == 1 ? Result.FAILED : Result.SUSPECT;
    run.forEach(scenario -> put(cell(scenario).with(result, commit, "")));
    failures.add(new Failure(commit, run.stream().map(Scenario::word).toList(), what));
  }

  /**
   * For the results page: a row for each fault, a column for each state, a dash where they cannot
   * meet, and what did not hold.
   */
  String text() {
    List<State> states = List.of(State.values());
    List<String> headings = new ArrayList<>(List.of("<fault", "<description"));
    states.forEach(state -> headings.add(">" + state.word()));
    headings.add(">all states");
    Table table = new Table(headings.toArray(String[]::new));
    for (Fault fault : Fault.values()) {
      List<String> row = new ArrayList<>(List.of("`" + fault.word() + "`", fault.description()));
      List<Long> recoveries = new ArrayList<>();
      for (State state : states) {
        Cell cell = cells.get(new Scenario(state, fault).word());
        row.add(cell == null ? "–" : text(cell));
        recoveries.addAll(cell == null ? List.of() : cell.recoveries());
      }
      row.add(recoveries.isEmpty() ? "" : Cell.distribution(recoveries));
      table.row(row.toArray());
    }
    return table.markdown() + "\n" + totals() + notes();
  }

  private String text(Cell cell) {
    return cell.text(
        failures.stream()
            .filter(each -> each.isOf(cell.scenario()) && each.commit().equals(cell.commit()))
            .count());
  }

  private String totals() {
    String counts =
        Arrays.stream(Result.values())
            .map(result -> count(result) + " " + result.label())
            .collect(Collectors.joining(", "));
    long runs = cells.values().stream().mapToLong(cell -> cell.recoveries().size()).sum();
    String commits =
        cells.values().stream()
            .map(Cell::commit)
            .filter(commit -> !commit.isEmpty())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return "%d runs passed, %d failed. Scenarios: %s. Commits: %s.%n"
        .formatted(runs, failures.size(), counts, commits);
  }

  private long count(Result result) {
    return cells.values().stream().filter(cell -> cell.result() == result).count();
  }

  private String notes() {
    String obstacles =
        cells.values().stream()
            .filter(cell -> !cell.note().isEmpty())
            .map(cell -> "- `%s`: %s%n".formatted(cell.scenario(), cell.note()))
            .collect(Collectors.joining("", "\n", ""));
    return obstacles
        + failures.stream()
            .filter(this::isCurrent)
            .map(Failure::text)
            .collect(Collectors.joining());
  }

  /** Whether one of the failure's scenarios has yet to pass on another commit. */
  private boolean isCurrent(Failure failure) {
    return cells.values().stream()
        .filter(cell -> failure.scenarios().contains(cell.scenario()))
        .anyMatch(cell -> cell.result() != Result.HELD || cell.commit().equals(failure.commit()));
  }
}
