package io.starling.chaos.simulation.workload;

import io.starling.chaos.application.ApplicationClient.Response;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.check.Observation;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.connection.SimulatedConnection;
import io.starling.node.routing.Ordering;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** What some connections do with the keys of one prefix, and the check of what they see. */
abstract class ConnectionWorkload {

  /**
   * What a workload is given.
   *
   * @param prefix begins all of its keys, and has no hash tag
   * @param ids numbers that are unique in the run
   */
  record Setup(Cluster cluster, String prefix, LongSupplier ids) {}

  private static final int IDLE_LISTS = 5;

  final Cluster cluster;
  final String prefix;
  private final LongSupplier ids;

  ConnectionWorkload(Setup setup) {
    this.cluster = setup.cluster();
    this.prefix = setup.prefix();
    this.ids = setup.ids();
  }

  /** Uses an idle connection, and runs {@code done} when it is idle again. */
  abstract void step(SimulatedConnection connection, SplittableRandom random, Runnable done);

  /** No further step follows. */
  void stop() {}

  /** Makes the final checks. The cluster is whole, and no step is in flight. */
  void audit(SimulatedConnection connection, Runnable done) {
    done.run();
  }

  /** Of all its connections. */
  Ordering ordering() {
    return Ordering.DEFAULT;
  }

  int database() {
    return SimulatedConnection.DATABASE;
  }

  final SimulatedConnection connect(SplittableRandom random) {
    return new SimulatedConnection(
        cluster, new SimulatedConnection.Options(ordering(), database()), random.split());
  }

  /** A key that was never used. */
  final String newKey() {
    return prefix + ids.getAsLong();
  }

  /** So many lists that stay empty that a pop which also names them waits in shared lines. */
  final String idleLists() {
    SegmentLayout layout = cluster.character().layout();
    List<String> keys = new ArrayList<>();
    int segment = -1;
    for (int i = 0; keys.size() < IDLE_LISTS; i++) {
      String key = prefix + "idle" + i;
      int next = layout.segmentOfKey(key.getBytes(StandardCharsets.US_ASCII));
      if (next != segment || layout.segmentCount() == 1) {
        keys.add(key);
        segment = next;
      }
    }
    return String.join(" ", keys);
  }

  /** Whether an upgrade to feature level 3 has reached every segment. */
  final boolean isElastic() {
    return cluster.witness().configurations().latest().stream()
        .allMatch(each -> each.featureLevel() >= FeatureLevel.ELASTIC);
  }

  final long nowNanos() {
    return cluster.queue().nowNanos();
  }

  final void observed(Observation observation) {
    cluster.witness().coverage().happened(observation);
  }

  /** Repeats an attempt that tells whether it succeeded. The run's time limit bounds that. */
  static void repeatUntilSuccess(Consumer<Consumer<Boolean>> attempt, Runnable done) {
    attempt.accept(succeeded -> {
      if (succeeded) {
        done.run();
      } else {
        repeatUntilSuccess(attempt, done);
      }
    });
  }

  /** Whether a command succeeded and returned something else than nil. */
  static boolean hasValue(Response response) {
    return response.isApplied() && !response.values().equals(List.of(""));
  }

  static InvariantViolatedException violation(Invariant invariant, String what) {
    return new InvariantViolatedException(invariant, InvariantViolatedException.NO_SEGMENT, what);
  }
}
