package io.starling.chaos.evaluation.lapse;

import io.starling.chaos.checker.Call;
import io.starling.chaos.harness.entries.SegmentKeys;
import io.starling.chaos.harness.load.LatencyRecorder;
import io.starling.chaos.harness.load.PacedLoad;
import io.starling.chaos.harness.workload.Answer;
import io.starling.chaos.harness.workload.Incompressible;
import io.starling.chaos.harness.workload.StoreClient;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/** The requests of a replayed day, with Poisson arrivals. Failed requests are timed too. */
final class DayLoad {
  private static final double READS = 0.95;
  private static final String VALUE = Incompressible.text(4_000, 1);
  private static final int KEYS_PER_SEGMENT = 30;

  /** Mean bytes sent to a client per request. */
  static final double BYTES_PER_REQUEST = READS * VALUE.length();

  /**
   * Total node traffic per byte that clients read. A written value counts five times: the primary
   * receives it and sends it twice, and two backups receive it.
   */
  static final double TRAFFIC_PER_BYTE_READ = 1 + 5 * (1 - READS) / READS;

  /** A longer backlog is dropped, so that an overloaded node recovers when the peak is over. */
  private static final long BACKLOG_NANOS_MAX = 1_000_000_000;

  private final List<List<String>> keys;
  private final List<StoreClient> clients;
  private final LatencyRecorder recorder;

  DayLoad(int segments, List<StoreClient> clients, LatencyRecorder recorder) {
    this.keys = new SegmentKeys(segments, number -> "day:" + number).firstOfEach(KEYS_PER_SEGMENT);
    this.clients = clients;
    this.recorder = recorder;
  }

  /** Writes every key once. */
  void fill() throws IOException {
    for (String key : keys.stream().flatMap(List::stream).toList()) {
      Answer answer = clients.getFirst().call(new Call.Write(key, VALUE));
      if (answer.error().isPresent()) {
        throw new IOException("cannot write " + key + ": " + answer.error().get().code());
      }
    }
  }

  /** Adds one thread per client to the load. */
  void start(PacedLoad load, Schedule schedule) {
    for (int i = 0; i < clients.size(); i++) {
      StoreClient client = clients.get(i);
      SplittableRandom random = new SplittableRandom(i);
      load.start(0, dueNanos -> send(client, schedule, random, dueNanos));
    }
  }

  private long send(StoreClient client, Schedule schedule, SplittableRandom random, long dueNanos) {
    long oldestDueNanos = System.nanoTime() - BACKLOG_NANOS_MAX;
    String key = keys.get(schedule.segment(dueNanos, random)).get(random.nextInt(KEYS_PER_SEGMENT));
    Call call = random.nextDouble() < READS ? new Call.Read(key) : new Call.Write(key, VALUE);
    client.call(call).error().ifPresent(recorder::failed);
    recorder.completed(System.nanoTime() - dueNanos);
    double meanNanos = clients.size() * schedule.intervalNanos(dueNanos);
    return Math.max(dueNanos, oldestDueNanos) + (long) (random.nextExponential() * meanNanos);
  }
}
