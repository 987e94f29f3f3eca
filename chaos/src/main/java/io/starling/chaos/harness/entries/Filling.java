package io.starling.chaos.harness.entries;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.harness.load.ParallelTasks;
import io.starling.chaos.harness.workload.Answer;
import io.starling.chaos.harness.workload.StoreClient;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** Writes every entry once at the beginning, and reads every one at the end. */
public final class Filling {
  /** Small entries that are written with one call. */
  private static final int BATCH = 100;

  private static final int TRIES_MAX = 50;
  private static final long RETRY_PAUSE_MILLIS = 200;

  private final Registers registers;
  private final List<StoreClient> clients;

  /**
   * @param clients each is used by a thread of its own
   */
  public Filling(Registers registers, List<StoreClient> clients) {
    this.registers = registers;
    this.clients = clients;
  }

  /**
   * Writes all entries.
   *
   * @throws IOException if one of them is not taken
   */
  public void write() throws IOException, InterruptedException {
    Entries entries = registers.entries();
    int batches = (entries.count() + BATCH - 1) / BATCH;
    ParallelTasks.run(
        clients.size(),
        batches + entries.large(),
        (thread, part) -> {
          StoreClient client = clients.get(thread);
          if (part >= batches) {
            write(client, entries.count() + part - batches, entries.count() + part - batches + 1);
          } else {
            write(client, part * BATCH, Math.min(entries.count(), (part + 1) * BATCH));
          }
        });
  }

  private void write(StoreClient client, int first, int end)
      throws IOException, InterruptedException {
    Entries entries = registers.entries();
    TreeMap<String, String> values = new TreeMap<>();
    for (int entry = first; entry < end; entry++) {
      values.put(entries.key(entry), entries.value(entry, registers.begin(entry)));
    }
    Call call = new Call.BatchWrite(values);
    Answer answer = client.call(call);
    // The same values once more change nothing: a cluster that has just begun may take some time.
    for (int tried = 1; tried < TRIES_MAX && !isApplied(answer); tried++) {
      Thread.sleep(RETRY_PAUSE_MILLIS);
      answer = client.call(call);
    }
    if (!isApplied(answer)) {
      throw new IOException("cannot write the initial entries: " + answer);
    }
    for (int entry = first; entry < end; entry++) {
      registers.acknowledged(entry, 1);
    }
  }

  private static boolean isApplied(Answer answer) {
    return answer.outcome() instanceof Outcome.Applied;
  }

  /**
   * Reads all entries, each until it is answered; what is wrong is told to the registers.
   *
   * @return how many gave no answer
   */
  public long read() throws IOException, InterruptedException {
    AtomicLong silent = new AtomicLong();
    int total = registers.entries().total();
    int parts = (total + BATCH - 1) / BATCH;
    ParallelTasks.run(
        clients.size(),
        parts,
        (thread, part) -> {
          StoreClient client = clients.get(thread);
          for (int entry = part * BATCH; entry < Math.min(total, (part + 1) * BATCH); entry++) {
            if (!read(client, entry)) {
              silent.incrementAndGet();
            }
          }
        });
    return silent.get();
  }

  private boolean read(StoreClient client, int entry) throws InterruptedException {
    for (int tried = 0; tried < TRIES_MAX; tried++) {
      if (registers.read(client, entry).outcome() instanceof Outcome.Returned) {
        return true;
      }
      Thread.sleep(RETRY_PAUSE_MILLIS);
    }
    return false;
  }
}
