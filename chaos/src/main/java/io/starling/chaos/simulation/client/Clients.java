package io.starling.chaos.simulation.client;

import io.starling.chaos.checker.Call;
import io.starling.chaos.checker.Operation;
import io.starling.chaos.checker.Outcome;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Incidents.Source;
import io.starling.chaos.simulation.cluster.Witness;
import io.starling.chaos.simulation.world.EventQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** All clients of a run. They ask until they are stopped; at the end every key is read. */
public final class Clients {
  /** Clients come in bursts of about so many questions, with pauses in between. */
  private static final int BURST_LENGTH = 15;

  private final Cluster cluster;
  private final EventQueue queue;
  private final SplittableRandom random;
  private final Workload workload;
  private final Recorder recorder = new Recorder();
  private final Deque<Question> finalReads = new ArrayDeque<>();
  private final int count;
  private final long thinkNanosMax;
  private final long pauseNanosMax;
  private long operations;
  private int active;
  private boolean stopped;

  public Clients(Cluster cluster, SplittableRandom random) {
    this(cluster, random, /* flushesSegments= */ true);
  }

  /**
   * @param flushesSegments false if keys change their segments, so that the history could not tell
   *     which were flushed
   */
  public Clients(Cluster cluster, SplittableRandom random, boolean flushesSegments) {
    this.cluster = cluster;
    this.queue = cluster.queue();
    this.random = random;
    this.workload = new Workload(cluster.character(), random.split());
    if (!flushesSegments) {
      workload.stopFlushing();
    }
    this.count = random.nextInt(2, 7);
    this.thinkNanosMax = random.nextLong(1_000_000, 20_000_000);
    this.pauseNanosMax = random.nextLong(500_000_000, 2_000_000_000);
  }

  /** Lets every client begin. */
  public void start() {
    for (int i = 0; i < count; i++) {
      new Timetable(i, random.split()).plan();
    }
  }

  /**
   * When a client asks: at moments that were drawn for it, whatever comes of its questions. So a
   * question that is left out moves no other. Those during which it still waits for an answer pass.
   */
  private final class Timetable {
    private final int number;
    private final SplittableRandom own;
    private final SimulatedClient client;
    private boolean waits;

    Timetable(int number, SplittableRandom own) {
      this.number = number;
      this.own = own;
      this.client = new SimulatedClient(number, cluster, own.split());
    }

    void plan() {
      SplittableRandom once = own.split();
      boolean pauses = once.nextInt(BURST_LENGTH) == 0;
      long wait = once.nextLong(pauses ? pauseNanosMax : thinkNanosMax);
      queue.after(1 + wait, () -> due(once));
    }

    /**
     * @param once draws this question, and nothing else
     */
    private void due(RandomGenerator once) {
      if (stopped) {
        return;
      }
      plan();
      boolean happens = cluster.incidents().happens(Source.QUESTION);
      if (waits) {
        return;
      }
      if (happens) {
        waits = true;
        active++;
        ask(number, client, workload.next(once), this::answered);
      } else {
        operations++;
      }
    }

    private void answered(Outcome outcome) {
      waits = false;
      active--;
    }
  }

  private void ask(int number, SimulatedClient client, Question asked, Consumer<Outcome> then) {
    long invokedAt = queue.nowNanos();
    operations++;
    client.ask(
        asked,
        (question, outcome) -> {
          recorder.record(number, invokedAt, queue.nowNanos(), question, outcome);
          note(number, question, outcome);
          Call call = question.call();
          if (call != null && outcome instanceof Outcome.Unknown) {
            workload.outcomeUnknown(call.keys());
          }
          then.accept(outcome);
        });
  }

  private void note(int number, Question question, Outcome outcome) {
    int segment =
        question.call() == null
            ? InvariantViolatedException.NO_SEGMENT
            : question.request().segment();
    cluster
        .witness()
        .trace()
        .incident(
            queue.nowNanos(),
            segment,
            () -> "client " + number + ": " + question.call() + " -> " + outcome);
  }

  /** No client asks anything new. */
  public void stop() {
    stopped = true;
  }

  /** Whether no question is open. */
  public boolean isIdle() {
    return active == 0;
  }

  /** Questions asked so far. */
  public long operations() {
    return operations;
  }

  /** Reads every key that was ever used, until each read is answered; call when idle. */
  public void readAll() {
    finalReads.addAll(workload.readAll());
    active = count;
    for (int i = 0; i < count; i++) {
      readNext(i, new SimulatedClient(i, cluster, random.split()));
    }
  }

  private void readNext(int number, SimulatedClient client) {
    Question next = finalReads.poll();
    if (next == null) {
      active--;
    } else {
      ask(
          number,
          client,
          next,
          outcome -> {
            if (outcome instanceof Outcome.NotApplied || outcome instanceof Outcome.Unknown) {
              finalReads.add(next);
            }
            readNext(number, client);
          });
    }
  }

  /** What clients asked and saw of keys that were only written at level one. */
  public List<Operation> historyAtOne() {
    return history(workload.usedAtOne());
  }

  /** Everything else that clients asked and saw. */
  public List<Operation> history() {
    return history(workload.used());
  }

  private List<Operation> history(SortedMap<String, KeySlot> keys) {
    Witness witness = cluster.witness();
    return recorder.history(keys, witness.wallClocks().apart(), witness.removals().all());
  }
}
