package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.LostWriteCheck;
import io.starling.chaos.checker.LostWrites;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.SeenValueCheck;
import io.starling.chaos.checker.Verdict;
import io.starling.chaos.checker.Verdict.NotLinearizable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Judges histories of different keys, and keeps the sum. Safe for use by many threads. */
final class Judge {
  private static final int EXAMPLES_MAX = 10;
  private static final long QUICK_STEPS = 20_000;

  private final Promise promise;
  private final LinearizabilityChecker checker = new LinearizabilityChecker();
  private final LinearizabilityChecker quickChecker = new LinearizabilityChecker(QUICK_STEPS);
  private final List<String> examples = new ArrayList<>();
  private long lost;
  private int contradictions;
  private int undecided;

  Judge(Promise promise) {
    this.promise = promise;
  }

  void judge(List<Operation> operations) {
    judge(operations, operations);
  }

  /**
   * @param explained by some order of them
   * @param lasting of which no acknowledged write may be missing
   */
  void judge(List<Operation> explained, List<Operation> lasting) {
    switch (promise) {
      case LASTING -> {
        add(checker.check(explained));
        add(LostWriteCheck.check(lasting));
        // Where most is unknown there is often an order that takes too long to find.
        if (!explained.equals(lasting)
            && quickChecker.check(withoutBatches(lasting)) instanceof NotLinearizable wrong) {
          add(wrong);
        }
      }
      case LASTING_ONCE_SEEN -> {
        List<Operation> wrong = new ArrayList<>(SeenValueCheck.check(explained));
        wrong.addAll(SeenValueCheck.check(lasting));
        add(wrong);
      }
    }
  }

  /**
   * Of what is written together a loss of power may leave half: the journal has it as one record,
   * but the system writes pages of the stores when it likes, also before that record is synced.
   */
  private static List<Operation> withoutBatches(List<Operation> operations) {
    TreeSet<String> together = new TreeSet<>();
    for (Operation operation : operations) {
      if (operation.call() instanceof Call.BatchWrite) {
        together.addAll(operation.keys());
      }
    }
    return operations.stream()
        .filter(operation -> operation.keys().stream().noneMatch(together::contains))
        .toList();
  }

  private synchronized void add(List<Operation> wrongReads) {
    contradictions += wrongReads.isEmpty() ? 0 : 1;
    wrongReads.stream().limit(1).forEach(read -> keepExample("stale read: " + read));
  }

  private synchronized void add(LostWrites losses) {
    lost += losses.lost().size();
    losses.lost().stream().limit(1).forEach(loss -> keepExample("lost: " + loss));
  }

  private synchronized void add(Verdict verdict) {
    switch (verdict) {
      case Verdict.Linearizable explained -> {}
      case Verdict.NotLinearizable refused -> {
        contradictions++;
        keepExample(refused.excerpt());
      }
      case Verdict.Undecided tooLong -> {
        undecided++;
        keepExample("undecided: " + tooLong);
      }
    }
  }

  private void keepExample(String text) {
    if (examples.size() < EXAMPLES_MAX) {
      examples.add(text);
    }
  }

  synchronized Findings findings() {
    return new Findings(lost, contradictions, undecided, List.copyOf(examples), promise);
  }
}
