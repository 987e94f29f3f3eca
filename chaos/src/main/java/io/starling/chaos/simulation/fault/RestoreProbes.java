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
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes to every segment through a {@link ClusterRestore}, and checks that each keeps what a
 * majority of its members' snapshots has (I11), and what was acknowledged afterwards (I3).
 */
final class RestoreProbes {
  private static final long INTERVAL_NANOS = 200_000_000;

  /** Keys are deleted after so many rounds, so that snapshots differ by purged tombstones. */
  private static final int LIFETIME_ROUNDS = 5;

  private final Cluster cluster;
  private final SplittableRandom random;
  private final List<Probe> probes = new ArrayList<>();
  private long round;
  private boolean restored;
  private boolean stopped;

  private static final class Probe {
    final int segment;
    final String tag;

    /** The latest write in the snapshot of each member. */
    final TreeMap<NodeId, Version> inSnapshots = new TreeMap<>();

    /** Then only deletes follow, of which a purge leaves no trace. */
    final long lastSetRound;

    long acknowledged;
    boolean checked;

    Probe(int segment, String tag, long lastSetRound) {
      this.lastSetRound = lastSetRound;
      this.segment = segment;
      this.tag = tag;
    }

    String counter() {
      return tag + "counter";
    }
  }

  RestoreProbes(Cluster cluster, SplittableRandom random) {
    this.cluster = cluster;
    this.random = random;
    for (int number = 0; probes.size() < cluster.character().layout().segmentCount(); number++) {
      String tag = "{restore" + number + "}";
      if (cluster.character().layout().segmentOfKey(tag.getBytes(US_ASCII)) == probes.size()) {
        probes.add(
            new Probe(
                probes.size(), tag, random.nextBoolean() ? Long.MAX_VALUE : random.nextLong(50)));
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
    if (restored) {
      via.ask(
          request(probe, "INCR", probe.counter()),
          reply -> probe.acknowledged += reply instanceof Reply.Failure ? 0 : 1);
    }
    if (round < probe.lastSetRound) {
      via.ask(request(probe, "SET", probe.tag + round, "v"), reply -> {});
    }
    via.ask(request(probe, "DEL", probe.tag + (round - LIFETIME_ROUNDS)), reply -> {});
  }

  private static SegmentRequest request(Probe probe, String... words) {
    List<byte[]> arguments = Stream.of(words).map(word -> word.getBytes(US_ASCII)).toList();
    return new SegmentRequest(probe.segment, arguments, Levels.DEFAULT);
  }

  void snapshotTaken(Machine machine) {
    for (Probe probe : probes) {
      Replica replica = cluster.replica(machine.id(), probe.segment);
      SegmentCopy copy = replica == null || !replica.isMember() ? null : replica.copy();
      if (copy != null && replica != null && replica.marks().isComplete()) {
        probe.inSnapshots.put(machine.id(), copy.highestVersion());
      }
    }
  }

  /** If a member was replaced meanwhile, a write must be on a majority with either of them. */
  void restored() {
    restored = true;
    for (Probe probe : probes) {
      Configuration latest = latest(probe);
      long replaced = probe.inSnapshots.keySet().stream().filter(n -> !latest.hasMember(n)).count();
      Version kept =
          probe.inSnapshots.values().stream()
              .sorted(Comparator.reverseOrder())
              .skip(latest.majority() - 1L + replaced)
              .findFirst()
              .orElse(Version.ZERO);
      cluster.witness().entries().restored(probe.segment, kept);
    }
  }

  void stop() {
    stopped = true;
  }

  /** Reads the counters that are not checked yet; true if none is left. */
  boolean check() {
    for (Probe probe : probes) {
      NodeProcess primary =
          cluster.machines().get(cluster.indexOf(latest(probe).primary())).process();
      long acknowledged = probe.acknowledged;
      if (!probe.checked && primary != null) {
        primary.ask(
            request(probe, "GET", probe.counter()), reply -> check(probe, acknowledged, reply));
      }
    }
    return probes.stream().allMatch(probe -> probe.checked);
  }

  private static void check(Probe probe, long acknowledged, Reply reply) {
    if (reply instanceof Reply.Failure) {
      return;
    }
    long held =
        reply instanceof Reply.Bulk bulk ? Long.parseLong(new String(bulk.bytes(), US_ASCII)) : 0;
    if (held < acknowledged) {
      throw new InvariantViolatedException(
          Invariant.I3,
          probe.segment,
          "%d increments were acknowledged after the restore, and the counter holds %d"
              .formatted(acknowledged, held));
    }
    probe.checked = true;
  }

  private Configuration latest(Probe probe) {
    return cluster.witness().configurations().latest().get(probe.segment);
  }
}
