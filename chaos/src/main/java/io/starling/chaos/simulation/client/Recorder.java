package io.starling.chaos.simulation.client;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Deadlines;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.simulation.check.RemovalLedger.Removal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Keeps what clients asked and saw, and turns it into a history of calls on keys. */
final class Recorder {
  /** Nobody in particular. */
  private static final int NO_CLIENT = -1;

  private record Flushed(int segment, long invokedAt, long completedAt, Outcome outcome) {
    Operation erase(String key) {
      return new Operation(NO_CLIENT, invokedAt, completedAt, new Call.Erase(key), outcome);
    }
  }

  private final List<Operation> operations = new ArrayList<>();
  private final List<Flushed> flushes = new ArrayList<>();

  void record(int client, long invokedAt, long completedAt, Question question, Outcome outcome) {
    Call call = question.call();
    if (call != null) {
      operations.add(new Operation(client, invokedAt, completedAt, call, outcome));
    }
    if (question.isFlush()) {
      flushes.add(new Flushed(question.request().segment(), invokedAt, completedAt, outcome));
    }
  }

  /**
   * The history of some keys; a flush erases every key of its segment, also one that came later.
   *
   * @param apart how far wall clocks were from each other at most
   * @param removals what nodes removed by themselves; perhaps, and perhaps late
   */
  List<Operation> history(SortedMap<String, KeySlot> keys, Duration apart, List<Removal> removals) {
    List<Operation> history = new ArrayList<>();
    for (Operation operation : operations) {
      if (keys.containsKey(operation.keys().getFirst())) {
        history.add(operation);
        Deadlines.end(operation, apart).ifPresent(history::add);
      }
    }
    keys.forEach((key, slot) -> {
      for (Flushed flushed : flushes) {
        if (flushed.segment == slot.segment()) {
          history.add(flushed.erase(key));
        }
      }
    });
    for (Removal removal : removals) {
      String key = new String(removal.key().bytes(), StandardCharsets.ISO_8859_1);
      if (keys.containsKey(key)) {
        long since = removal.sinceNanos();
        history.add(new Operation(NO_CLIENT, since, since, new Call.Erase(key), Outcome.UNKNOWN));
      }
    }
    return history;
  }
}
