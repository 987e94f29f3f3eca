package io.starling.chaos.simulation.fault;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.Cluster;
import io.starling.chaos.simulation.cluster.Machine;
import io.starling.chaos.simulation.cluster.NodeProcess;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.Replica;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes to every segment through a {@link ClusterRestore}, and checks that each keeps what a
 * majority of its members' snapshots has and what was acknowledged afterwards (I3).
 */
final class RestoreProbes {
  private static final long INTERVAL_NANOS = 200_000_000;

  /** Keys are deleted after so many rounds, so that snapshots differ by purged tombstones. */
  private static final int LIFETIME_ROUNDS = 5;

  private final Cluster cluster;
  private final SplittableRandom random;
  private final List<Probe> probes = new ArrayList<>();
  private long round;
  private boolean stopped;

  private static final class Probe {
    final int segment;
    final String tag;
    final TreeMap<NodeId, Long> inSnapshots = new TreeMap<>();

    /** Incremented before the restore, or after it. */
    String counter;

    long inMajority;
    long acknowledged;

    Probe(int segment, String tag) {
      this.segment = segment;
      this.tag = tag;
      this.counter = before();
    }

    String before() {
      return tag + "before";
    }

    String after() {
      return tag + "after";
    }
  }

  RestoreProbes(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
    for (int number = 0; probes.size() < cluster.character().layout().segmentCount(); number++) {
      String tag = "{restore" + number + "}";
      if (cluster.character().layout().segmentOfKey(tag.getBytes(US_ASCII)) == probes.size()) {
        probes.add(new Probe(probes.size(), tag));
      }
    }
  }

  void start() {
    if (stopped) {
      return;
    }
    round++;
    for (Probe probe : probes) {
      NodeProcess via = cluster.machines().get(random.nextInt(cluster.machines().size())).process();
      if (via != null) {
        write(probe, via);
      }
    }
    cluster.queue().after(INTERVAL_NANOS, this::start);
  }

  private void write(Probe probe, NodeProcess via) {
    String counter = probe.counter;
    via.ask(
        request(probe, "INCR", counter),
        reply -> {
          if (counter.equals(probe.after()) && !(reply instanceof Reply.Failure)) {
            probe.acknowledged++;
          }
        });
    via.ask(request(probe, "SET", probe.tag + round, "v"), reply -> {});
    via.ask(request(probe, "DEL", probe.tag + (round - LIFETIME_ROUNDS)), reply -> {});
  }

  private static SegmentRequest request(Probe probe, String... words) {
    List<byte[]> arguments = Stream.of(words).map(word -> word.getBytes(US_ASCII)).toList();
    return new SegmentRequest(probe.segment, arguments, Levels.DEFAULT);
  }

  void snapshotTaken(Machine machine) {
    for (Probe probe : probes) {
      Replica replica = cluster.replica(machine.id(), probe.segment);
      if (replica != null && replica.isMember()) {
        probe.inSnapshots.put(machine.id(), valueAt(machine.id(), probe, probe.before()));
      }
    }
  }

  /** A member that a move replaced may be counted in either configuration, so both must agree. */
  void restored() {
    for (Probe probe : probes) {
      int majority = latest(probe).majority();
      int replaced =
          (int)
              probe.inSnapshots.keySet().stream().filter(n -> !latest(probe).hasMember(n)).count();
      probe.inMajority =
          probe.inSnapshots.values().stream()
              .sorted(Comparator.reverseOrder())
              .skip(majority - 1L + replaced)
              .findFirst()
              .orElse(0L);
      probe.counter = probe.after();
    }
  }

  void stop() {
    stopped = true;
  }

  /** Call it when the cluster is whole. */
  void check() {
    for (Probe probe : probes) {
      require(probe, probe.before(), probe.inMajority, "a majority of the snapshots had");
      require(probe, probe.after(), probe.acknowledged, "acknowledged after the restore were");
    }
  }

  private void require(Probe probe, String counter, long least, String reason) {
    long held = valueAt(latest(probe).primary(), probe, counter);
    if (held < least) {
      throw new InvariantViolatedException(
          Invariant.I3,
          probe.segment,
          "%s is %d, but %s %d".formatted(counter, held, reason, least));
    }
  }

  private Configuration latest(Probe probe) {
    return cluster.witness().configurations().latest().get(probe.segment);
  }

  private long valueAt(NodeId node, Probe probe, String counter) {
    Replica replica = cluster.replica(node, probe.segment);
    SegmentCopy copy = replica == null ? null : replica.copy();
    Entry entry = copy == null ? null : copy.get(Key.of(counter));
    return entry == null ? 0 : Long.parseLong(new String(entry.value(), US_ASCII));
  }
}
