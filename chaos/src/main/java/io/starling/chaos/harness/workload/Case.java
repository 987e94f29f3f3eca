package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * What is known of a family of keys that nobody uses any more, to be judged when its keys are read
 * again.
 *
 * @param closing the reads of its keys that the rest follows from; none if they are still to come
 */
record Case(KeyFamily keys, List<Operation> operations, List<Operation> closing) {
  /** One whose keys are still to be read. */
  Case(KeyFamily keys, List<Operation> operations) {
    this(keys, operations, List.of());
  }

  /**
   * The shortest history that explains what was read: the values found, and the deadlines that are
   * not over. Where a call of unknown outcome may still take effect it is the whole history: that
   * says whether it has done so already.
   *
   * @param read of each key, after all other calls
   */
  Case closedBy(List<Operation> read) {
    if (operations.stream().anyMatch(Case::mayStillHappen)) {
      return new Case(keys, with(read), read);
    }
    long readFrom = read.stream().mapToLong(Operation::invokedAt).min().orElse(Long.MAX_VALUE);
    List<Operation> kept = new ArrayList<>();
    for (Operation operation : operations) {
      if (operation.call() instanceof Call.Expire && operation.completedAt() >= readFrom) {
        kept.add(operation);
      }
    }
    for (Operation closing : read) {
      if (closing.call() instanceof Call.Read(String key)
          && closing.outcome() instanceof Outcome.Returned(String value)
          && value != null) {
        Call found = new Call.Write(key, value);
        long from = closing.invokedAt();
        long until = closing.completedAt();
        kept.add(new Operation(closing.client(), from, until, found, Outcome.APPLIED));
      }
    }
    return new Case(keys, kept, read);
  }

  private static boolean mayStillHappen(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown && !operation.changedNothing();
  }

  /** Whether a key may rightly be there again after it was deleted. */
  boolean mayComeBack(String key) {
    return operations.stream()
        .anyMatch(operation -> mayStillHappen(operation) && operation.keys().contains(key));
  }

  /** Whether what was found may have been forgotten since. */
  boolean isClosedIn(Lapse lapse) {
    return lapse.concerns(closing);
  }

  /** All calls, and these. */
  List<Operation> with(List<Operation> read) {
    List<Operation> all = new ArrayList<>(operations);
    all.addAll(read);
    return all;
  }
}
