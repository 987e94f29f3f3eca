package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.Means;
import io.starling.chaos.harness.faults.PlannedFault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.harness.process.AtExit;
import io.starling.chaos.harness.process.SourceCommit;
import io.starling.chaos.report.Readme;
import io.starling.node.cli.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Goes on with the matrix for a while. Many scenarios share a cluster, for to start one and to
 * judge what it did takes longer than a fault; if something does not hold that cannot be laid at
 * the door of one of them, they are run again by halves.
 */
final class MatrixRun {
  /** Where the source is: matrix and table are part of it. */
  private static final Path PAGE = Path.of("docs", "develop", "fault-matrix.md");

  private static final Path FILE = Path.of("docs", "data", "matrix.json");
  private static final String TABLE = "chaos-matrix";
  private static final int SCENARIOS_PER_CLUSTER = 24;

  private static final int NODES = 3;

  /**
   * With another one dead already, a majority of these still survives most faults; and of fewer a
   * ring is none, for each has all others for neighbours.
   */
  private static final int NODES_OF_MORE = 5;

  private final Acceptance acceptance;
  private final String commit;
  private final Optional<Path> directory;
  private final Set<Scenario> shown = new LinkedHashSet<>();

  /**
   * @param program whose nodes are run
   * @throws CommandFailedException if there is no source here
   */
  MatrixRun(Acceptance acceptance, Path program) throws IOException, CommandFailedException {
    if (!Files.isRegularFile(PAGE)) {
      throw new CommandFailedException(
          "Cannot find " + PAGE + ": run --matrix from the repository root.");
    }
    this.acceptance = acceptance;
    this.commit = SourceCommit.of(program);
    this.directory = acceptance.cluster().directory();
  }

  /**
   * @param named whether somebody asked for just these
   */
  MatrixReport run(List<Scenario> wanted, boolean named, long seed, Duration timeMax)
      throws IOException, InterruptedException {
    Matrix matrix = Matrix.read(FILE);
    int failuresBefore = matrix.failures().size();
    for (Scenario scenario : wanted) {
      Optional<String> obstacle = scenario.obstacle();
      matrix.admit(scenario, obstacle, commit);
      obstacle.ifPresent(why -> shown.add(scenario));
    }
    boolean held = shown.isEmpty() || !named;
    keep(matrix);
    List<Scenario> possible = wanted.stream().filter(each -> !shown.contains(each)).toList();
    long deadline = System.nanoTime() + timeMax.toNanos();
    while (!AtExit.hasBegun() && System.nanoTime() - deadline < 0) {
      List<Scenario> next = ofOneSize(matrix.next(possible, SCENARIOS_PER_CLUSTER));
      if (next.isEmpty()) {
        break;
      }
      if (directory.isPresent()) {
        acceptance.cluster().useDirectory(newDirectoryIn(directory.get()));
      }
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      held &= enter(matrix, next, seed + matrix.runs(), left);
      // What failed because this program was told to end is no failure.
      if (!AtExit.hasBegun()) {
        keep(matrix);
      }
    }
    List<Failure> failures = matrix.failures();
    return new MatrixReport(
        held && !AtExit.hasBegun(),
        shown.stream().map(matrix::cell).toList(),
        failures.subList(failuresBefore, failures.size()));
  }

  /**
   * The cluster of a scenario.
   *
   * @param nodes that it begins with
   * @param copies of each segment
   */
  record Size(int nodes, int copies) {
    static Size of(Scenario scenario) {
      if (scenario.needs(Means.ZONES)) {
        return new Size(scenario.nodesMin(), NODES);
      }
      boolean takesMore =
          scenario.state() == State.FAILING_OVER || scenario.faults().contains(Fault.RING);
      int nodes = takesMore ? NODES_OF_MORE : NODES;
      return new Size(nodes, nodes);
    }
  }

  /** Of these, those that can share a cluster with the first. */
  private static List<Scenario> ofOneSize(List<Scenario> next) {
    return next.stream().filter(each -> Size.of(each).equals(Size.of(next.getFirst()))).toList();
  }

  /** Clusters differ in size, so none may start on the data of an earlier one. */
  static Path newDirectoryIn(Path parent) throws IOException {
    return Files.createTempDirectory(Files.createDirectories(parent), "cluster-");
  }

  private static void keep(Matrix matrix) throws IOException {
    matrix.write(FILE);
    Readme.replace(PAGE, TABLE, matrix.text());
  }

  private boolean enter(Matrix matrix, List<Scenario> next, long seed, Duration left)
      throws InterruptedException {
    Size size = Size.of(next.getFirst());
    acceptance.cluster().resize(size.nodes(), size.copies());
    List<PlannedFault> plan = PlannedFault.plan(next, next.size(), size.nodes(), seed);
    try {
      SurvivalReport report = acceptance.run(plan, seed, left);
      int begun =
          report.outages().size() + (report.recovered() && !report.lacksOnlyAnEffect() ? 0 : 1);
      shown.addAll(next.subList(0, Math.min(next.size(), begun)));
      acceptance
          .progress()
          .println(report.held() ? "%d passed".formatted(report.faults()) : report.text());
      return matrix.enter(next, report, commit);
    } catch (IOException broken) {
      // No cluster came up, or it could not even be asked whether all is well.
      shown.addAll(next);
      acceptance.progress().println(String.valueOf(broken.getMessage()));
      matrix.fail(next, String.valueOf(broken.getMessage()), commit);
      return false;
    }
  }
}
