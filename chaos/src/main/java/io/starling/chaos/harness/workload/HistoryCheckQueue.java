package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Checks the history of each key group when its generation ends, and again at the end of the run to
 * catch later data loss. Thread-safe.
 */
final class HistoryCheckQueue {
  private static final long RETRY_PAUSE_NANOS = 50_000_000;

  /** When so many keys could not be read, the others are tried once. */
  private static final int UNREAD_TIMEOUT = 20;

  private final Judge judge;
  private final List<Case> cases = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();
  private final List<Lapse> lapses = new CopyOnWriteArrayList<>();
  private final WallClocks clocks = new WallClocks();
  private final Bulk bulk;

  /**
   * @param run that has the keys
   */
  HistoryCheckQueue(Promise promise, long run) {
    judge = new Judge(promise);
    bulk = new Bulk(run);
  }

  /**
   * Reads the keys of a generation that is over, and judges it, if they can be read just now. A
   * worker waits for one read in vain, and not for all of them.
   */
  void close(Generation generation, StoreClient client) {
    List<Operation> read = new ArrayList<>();
    for (Call reading : generation.keys().readings()) {
      Optional<Operation> found = insist(reading, client, 1);
      if (found.isEmpty()) {
        break;
      }
      read.add(found.get());
    }
    Case open = open(generation);
    boolean complete = read.size() == open.keys().readings().size();
    if (complete) {
      hear(open.operations(), read);
    }
    add(complete ? open.closedBy(read) : new Case(open.keys(), open.with(read)));
  }

  private Case open(Generation generation) {
    return new Case(generation.keys(), clocks.withDeadlines(generation.operations()));
  }

  private void hear(List<Operation> operations, List<Operation> read) {
    List<Operation> all = Stream.concat(operations.stream(), read.stream()).toList();
    lapses.stream()
        .filter(lapse -> lapse.concerns(operations))
        .findFirst()
        .ifPresentOrElse(
            lapse -> judge.judge(lapse.before(all), lapse.pardoned(operations, read)),
            () -> judge.judge(all));
  }

  /** What is written beside the cases. */
  Bulk bulk() {
    return bulk;
  }

  /** Judges one large value that has served, if it can be read just now. */
  void closeServed(StoreClient client) {
    bulk.served(System.nanoTime())
        .filter(write -> !isClosed(write, client, 1))
        .ifPresent(bulk::giveBack);
  }

  private boolean isClosed(Operation write, StoreClient client, int triesMax) {
    String key = write.keys().getFirst();
    Optional<Operation> read = insist(new Call.Read(key), client, triesMax).map(Bulk::asWritten);
    read.ifPresent(found -> {
      hear(List.of(write), List.of(found));
      Optional<Operation> _ = insist(new Call.Delete(key), client, triesMax);
    });
    return read.isPresent();
  }

  /** From now on cases are judged as the lapse allows. */
  void forgive(Lapse lapse) {
    lapses.add(lapse);
  }

  /** By which the servers judge deadlines. */
  WallClocks clocks() {
    return clocks;
  }

  private synchronized void add(Case closed) {
    cases.add(closed);
  }

  /** Adds a generation that is judged at the end only. */
  void leaveOpen(Generation generation) {
    add(open(generation));
  }

  /**
   * Reads the keys of all cases, and what is left of the bulk, and judges them. Keys that are no
   * evidence are deleted, so that a cluster can be used for ever.
   *
   * @param triesMax for each key, 50 ms apart
   * @return how many keys could not be read; if they all could, 1 if one could not be deleted
   */
  synchronized long closeAll(StoreClient client, int triesMax) {
    long unread = 0;
    for (Case last : cases) {
      int tries = unread < UNREAD_TIMEOUT ? triesMax : 1;
      List<Operation> read = readAll(last.keys(), client, tries);
      unread += last.keys().readings().size() - read.size();
      // What was found in a lapse may have been forgotten, and what was there before is not known.
      if (lapses.stream().noneMatch(last::isClosedIn)) {
        hear(reopened(last).operations(), read);
      }
    }
    for (var last = bulk.oldest(); last.isPresent(); last = bulk.oldest()) {
      int tries = unread < UNREAD_TIMEOUT ? triesMax : 1;
      unread += isClosed(last.get(), client, tries) ? 0 : 1;
    }
    if (unread == 0
        && judge.findings().isClean()
        && !cases.stream().allMatch(last -> isDeleted(last, client, triesMax))) {
      unread = 1;
    }
    cases.clear();
    return unread;
  }

  private Case reopened(Case closed) {
    List<Operation> known = clocks.withLaterDeadlines(closed.operations());
    return new Case(closed.keys(), known, closed.closing());
  }

  /** Those with a write of unknown outcome may rightly come back, and are not remembered. */
  private boolean isDeleted(Case last, StoreClient client, int triesMax) {
    for (String key : last.keys().all()) {
      if (insist(new Call.Delete(key), client, triesMax).isEmpty()) {
        return false;
      }
      if (!last.mayComeBack(key)) {
        deleted.add(key);
      }
    }
    return true;
  }

  synchronized List<String> deleted() {
    return List.copyOf(deleted);
  }

  Findings findings() {
    return judge.findings();
  }

  private static List<Operation> readAll(KeyFamily keys, StoreClient client, int triesMax) {
    return keys.readings().stream()
        .flatMap(call -> insist(call, client, triesMax).stream())
        .toList();
  }

  /** Calls until it happens; empty if it never does. */
  private static Optional<Operation> insist(Call call, StoreClient client, int triesMax) {
    for (int tried = 0; tried < triesMax; tried++) {
      long invokedAt = System.nanoTime();
      Answer answer = client.call(call);
      Operation operation = new Operation(-1, invokedAt, System.nanoTime(), call, answer.outcome());
      if (operation.happened()) {
        return Optional.of(operation);
      }
      LockSupport.parkNanos(RETRY_PAUSE_NANOS);
    }
    return Optional.empty();
  }
}
