package io.starling.chaos.scenario.moves;

import io.starling.chaos.harness.arena.Setting;
import io.starling.chaos.harness.arena.Verdict;
import io.starling.chaos.harness.entries.Registers;
import io.starling.chaos.harness.process.HostCommand.Ended;
import io.starling.chaos.harness.workload.WorkloadReport;
import io.starling.chaos.scenario.moves.TrialRecord.End;
import java.util.ArrayList;
import java.util.List;

/**
 * What a run has shown. The names are those of the JSON.
 *
 * @param held whether all was as it must be
 * @param failings what was not, for people
 * @param setting who called, and how often
 * @param trials that were planned; what missed its phase was tried again
 * @param records of all moves, in their order
 * @param operations of the clients that ended
 * @param acknowledgedWrites among them
 * @param lostWrites acknowledged, and gone at the end
 * @param wrongReads groups of keys whose answers no order explains
 * @param undecided groups of keys that took the checker too long
 * @param unreadKeys that could not be read at the end, of the clients and of what the segments were
 *     filled with
 * @param wrongEntries of what the segments were filled with
 * @param verified what {@code starling verify} said
 */
record MovesReport(
    boolean held,
    List<String> failings,
    Setting setting,
    int trials,
    List<TrialRecord> records,
    long operations,
    long acknowledgedWrites,
    long lostWrites,
    int wrongReads,
    int undecided,
    long unreadKeys,
    long wrongEntries,
    String verified)
    implements Verdict {

  @Override
  public String text() {
    return MovesText.of(this);
  }

  /** All that a report is made of. */
  record Findings(
      Setting setting,
      List<Trial> plan,
      List<TrialRecord> records,
      WorkloadReport workload,
      Registers registers,
      long unreadEntries,
      Ended verification,
      List<String> reserves) {

    MovesReport report() {
      List<String> failings = failings();
      return new MovesReport(
          failings.isEmpty(),
          failings,
          setting,
          plan.size(),
          records,
          workload.operations(),
          workload.answered().writes(),
          workload.findings().lostWrites(),
          workload.findings().contradictions(),
          workload.findings().undecided(),
          workload.unreadKeys() + unreadEntries,
          registers.wrongAnswers(),
          verification.lastLine());
    }

    private List<String> failings() {
      List<String> failings = new ArrayList<>(registers.examples());
      List<String> missed = Trial.missed(plan, records).stream().map(Trial::word).toList();
      if (!missed.isEmpty()) {
        failings.add("phase/fault combinations not covered: " + String.join(", ", missed));
      }
      failings.addAll(workload.failures());
      if (unreadEntries > 0) {
        failings.add("%,d preloaded keys were unreadable at the end".formatted(unreadEntries));
      }
      for (TrialRecord each : records) {
        if (each.end() == End.UNFINISHED) {
          failings.add("a move did not finish: " + each);
        }
      }
      if (verification.exitCode() != 0) {
        failings.add("starling verify: " + verification.printed().strip());
      }
      reserves.forEach(reserve -> failings.add("migration reserve not released: " + reserve));
      return failings;
    }
  }
}
