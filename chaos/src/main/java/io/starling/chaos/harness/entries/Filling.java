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
import java.util.stream.IntStream;

/** Writes the initial entries of a run, and reads all written entries back at its end. */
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
            write(client, new int[] {entries.count() + part - batches});
          } else {
            int end = Math.min(entries.count(), (part + 1) * BATCH);
            write(client, IntStream.range(part * BATCH, end).toArray());
          }
        });
  }

  /**
   * Writes some entries for the first time, with one command.
   *
   * @throws IOException if the cluster keeps refusing it
   */
  public void writeBatch(int... batch) throws IOException, InterruptedException {
    if (batch.length > 0) {
      write(clients.getFirst(), batch);
    }
  }

  private void write(StoreClient client, int[] batch) throws IOException, InterruptedException {
    Entries entries = registers.entries();
    TreeMap<String, String> values = new TreeMap<>();
    for (int entry : batch) {
      values.put(entries.key(entry), entries.value(entry, registers.begin(entry)));
    }
    Call call = new Call.BatchWrite(values);
    Answer answer = client.call(call);
    // A new cluster may refuse at first. Repeating the same values is harmless.
    for (int tried = 1; tried < TRIES_MAX && !isApplied(answer); tried++) {
      Thread.sleep(RETRY_PAUSE_MILLIS);
      answer = client.call(call);
    }
    if (!isApplied(answer)) {
      throw new IOException("cannot write the initial entries: " + answer);
    }
    for (int entry : batch) {
      registers.acknowledged(entry, 1);
    }
  }

  private static boolean isApplied(Answer answer) {
    return answer.outcome() instanceof Outcome.Applied;
  }

  /**
   * Reads every entry that was written; the registers count wrong replies. Failed reads are
   * repeated until one entry has stayed unreadable, so that a dead cluster does not cost that time
   * for each.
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
            if (registers.wasWritten(entry)
                && !read(client, entry, silent.get() == 0 ? TRIES_MAX : 1)) {
              silent.incrementAndGet();
            }
          }
        });
    return silent.get();
  }

  /** Reads the entries back. Returns how many are unreadable, plus all wrong replies of the run. */
  public long countLost() throws IOException, InterruptedException {
    long unread = read();
    return unread + registers.wrongAnswers();
  }

  private boolean read(StoreClient client, int entry, int triesMax) throws InterruptedException {
    for (int tried = 0; tried < triesMax; tried++) {
      if (tried > 0) {
        Thread.sleep(RETRY_PAUSE_MILLIS);
      }
      if (registers.read(client, entry).outcome() instanceof Outcome.Returned) {
        return true;
      }
    }
    return false;
  }
}
