package io.starling.chaos.scenario.survival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.harness.faults.Fault;
import io.starling.chaos.harness.faults.Scenario;
import io.starling.chaos.harness.faults.State;
import io.starling.chaos.scenario.survival.Cell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MatrixTest {
  private static final Scenario IDLE = new Scenario(State.IDLE, Fault.KILL);
  private static final Scenario KILL = new Scenario(State.WRITING, Fault.KILL);
  private static final Scenario STOP = new Scenario(State.WRITING, Fault.STOP);
  private static final List<Scenario> WANTED = List.of(IDLE, KILL, STOP);
  private static final Check LOST = new Check("no acknowledged write is lost", false, "1 of 9");
  private static final Check IDLENESS = new Check("something went wrong", false, "no time");

  @TempDir private Path directory;

  private Path file = Path.of("");
  private Matrix matrix = new Matrix();

  @BeforeEach
  void startEmpty() throws IOException {
    file = directory.resolve("matrix.json");
    matrix = Matrix.read(file);
  }

  @Test
  void goesOnWhereItEnded() throws IOException {
    matrix.put(matrix.cell(KILL).held(400, "abc").held(900, "abd"));
    matrix.fail(List.of(STOP), "it fell over", "abc");
    matrix.write(file);
    Matrix again = Matrix.read(file);
    assertEquals(matrix.cell(KILL), again.cell(KILL));
    assertEquals(matrix.cell(STOP), again.cell(STOP));
    assertEquals(Result.OPEN, again.cell(IDLE).result());
    assertEquals(matrix.text(), again.text());
    assertEquals(3, again.runs());
  }

  /** Whoever reads meanwhile, or is killed, has one or the other and nothing between. */
  @Test
  void leavesTheFormerFileAsItWas() throws IOException {
    matrix.write(file);
    Path former = Files.createLink(directory.resolve("former"), file);
    String text = Files.readString(file);
    matrix.put(matrix.cell(KILL).held(400, "abc"));
    matrix.write(file);
    assertEquals(text, Files.readString(former));
    assertTrue(Files.readString(file).contains("400"));
  }

  @Test
  void loadsTheRecordedResults() throws IOException {
    Matrix recorded = Matrix.read(Path.of("..", "docs", "data", "matrix.json"));
    assertFalse(recorded.cell(KILL).recoveries().isEmpty());
  }

  @Test
  void takesThoseThatWereRunLeastOften() {
    assertEquals(WANTED, matrix.next(WANTED, 8));
    matrix.put(matrix.cell(IDLE).held(400, "abc"));
    assertEquals(List.of(KILL, STOP), matrix.next(WANTED, 2));
    assertEquals(List.of(KILL, STOP, IDLE), matrix.next(WANTED, 8));
  }

  @Test
  void looksForTheOneToBlameByHalves() {
    matrix.fail(WANTED, "a write is lost", "abc");
    assertEquals(List.of(IDLE, KILL), matrix.next(WANTED, 8));
    assertTrue(matrix.enter(List.of(IDLE, KILL), report(2), "abc"));
    assertEquals(List.of(STOP), matrix.next(WANTED, 8));
    assertFalse(matrix.enter(List.of(STOP), report(1, LOST), "abc"));
    assertEquals(Result.FAILED, matrix.cell(STOP).result());
  }

  @Test
  void tellsAgainWhetherTheMachineCanDoIt() {
    matrix.admit(IDLE, Optional.of("no root"), "abc");
    assertEquals(List.of(KILL, STOP), matrix.next(WANTED, 8));
    assertTrue(matrix.text().contains("- `idle/kill`: no root"), matrix.text());
    matrix.admit(IDLE, Optional.empty(), "abc");
    assertEquals(WANTED, matrix.next(WANTED, 8));
  }

  @Test
  void blamesNobodyIfTimeWasOverBeforeTheFirstFault() {
    assertTrue(matrix.enter(WANTED, report(0, IDLENESS), "abc"));
    assertEquals(Result.OPEN, matrix.cell(IDLE).result());
  }

  @Test
  void blamesTheScenarioAfterWhichTheClusterNeverRecovered() {
    assertFalse(
        matrix.enter(WANTED, report(1, new Check(SurvivalReport.RECOVERED, false, "")), "abc"));
    assertEquals(
        List.of(Result.OPEN, Result.FAILED, Result.OPEN),
        WANTED.stream().map(scenario -> matrix.cell(scenario).result()).toList());
  }

  @Test
  void keepsTheRunsBeforeAFaultWithoutEffect() {
    assertFalse(
        matrix.enter(WANTED, report(1, new Check(SurvivalReport.HAD_EFFECT, false, "")), "abc"));
    assertEquals(
        List.of(Result.HELD, Result.FAILED, Result.OPEN),
        WANTED.stream().map(scenario -> matrix.cell(scenario).result()).toList());
  }

  @Test
  void suspectsAllBeforeIfClientsWereToldSomethingWrongAsWell() {
    SurvivalReport wrong =
        SurvivalReportTest.wrong(1, new Check(SurvivalReport.RECOVERED, false, ""));
    assertFalse(matrix.enter(WANTED, wrong, "abc"));
    assertEquals(
        List.of(Result.SUSPECT, Result.SUSPECT, Result.OPEN),
        WANTED.stream().map(scenario -> matrix.cell(scenario).result()).toList());
  }

  @Test
  void keepsWhatWasFoundOutWhereAMachineCanDoMore() {
    matrix.put(matrix.cell(KILL).held(400, "abc"));
    matrix.admit(KILL, Optional.of("no root"), "abd");
    matrix.admit(KILL, Optional.empty(), "abd");
    assertEquals(List.of(400L), matrix.cell(KILL).recoveries());
  }

  @Test
  void doesNotForgetAFailureOfTheSameCommit() {
    matrix.fail(List.of(STOP), "it fell over", "abc");
    matrix.put(matrix.cell(STOP).held(400, "abc"));
    assertTrue(matrix.text().contains("| 0.4; **1 failed** |"), matrix.text());
    assertTrue(matrix.text().contains("- `writing/stop` (abc): it fell over"), matrix.text());
    matrix.put(matrix.cell(STOP).held(600, "abd"));
    assertTrue(matrix.text().contains("| 0.5, 0.6 (2) |"), matrix.text());
    assertFalse(matrix.text().contains("it fell over"), matrix.text());
    assertEquals(1, matrix.failures().size());
  }

  @Test
  void hasADashWhereFaultAndStateCannotMeet() {
    String row =
        matrix
            .text()
            .lines()
            .filter(line -> line.startsWith("| `zone-loss` |"))
            .findFirst()
            .orElseThrow();
    assertTrue(row.endsWith("|  |  |  |  |  | – |  |  |"), row);
  }

  @Test
  void showsMedianLongestAndNumberOfRuns() {
    matrix.put(matrix.cell(KILL).held(400, "a").held(900, "a").held(500, "b"));
    assertTrue(matrix.text().contains("| 0.5, 0.9 (3) |"), matrix.text());
  }

  /**
   * @param ended scenarios
   */
  private static SurvivalReport report(int ended, Check... further) {
    Outage outage = new Outage("", 1, 85, 1, 300, 900, 4_000);
    return SurvivalReportTest.report(Collections.nCopies(ended, outage), List.of(further));
  }
}
