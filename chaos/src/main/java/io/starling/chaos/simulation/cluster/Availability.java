package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.replication.Replica;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Whether a segment is served soon, whenever a majority of its members could see to it (I12): they
 * run, have healthy disks, do not suspect their copies, and reach each other both ways. What the
 * others do, or a link to one of them, must not matter.
 */
public final class Availability {
  /** Nobody can expect anything yet. */
  private static final long NEVER = Long.MAX_VALUE;

  private static final Duration LOOK = Duration.ofMillis(100);

  /** By far more than any wait of the protocol. */
  private static final Duration UNSERVED_MAX = Duration.ofSeconds(30);

  private final Cluster cluster;
  private final TreeMap<Integer, Long> servedNanos = new TreeMap<>();

  /** By segment, since when the copy of a member is beyond suspicion. */
  private final TreeMap<Integer, TreeMap<NodeId, Long>> soundNanos = new TreeMap<>();

  private long longestNanos;

  /** The machine of a copy that is beyond suspicion, and since when it is. */
  private record Fit(Machine machine, long sinceNanos) {}

  public Availability(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Begins to look, and goes on until the run ends. */
  public void watch() {
    for (Configuration latest : cluster.witness().configurations().latest()) {
      look(latest, cluster.queue().nowNanos());
    }
    cluster.queue().after(LOOK.toNanos(), this::watch);
  }

  /** The longest time for which a segment was not served although it could have been. */
  public long longestNanos() {
    return longestNanos;
  }

  private void look(Configuration latest, long nowNanos) {
    SortedMap<NodeId, Long> sound = sound(latest, nowNanos);
    Replica primary = cluster.replica(latest.primary(), latest.segment());
    if (primary != null && primary.isServing()) {
      servedNanos.put(latest.segment(), nowNanos);
      return;
    }
    long since = majoritySince(latest, sound);
    if (since == NEVER) {
      return;
    }
    long unserved = nowNanos - Math.max(since, servedNanos.getOrDefault(latest.segment(), 0L));
    longestNanos = Math.max(longestNanos, unserved);
    if (unserved > UNSERVED_MAX.toNanos()) {
      throw new InvariantViolatedException(
          Invariant.I12,
          latest.segment(),
          "%s: not served for %d s, though a majority is healthy"
              .formatted(latest, unserved / 1_000_000_000));
    }
  }

  private SortedMap<NodeId, Long> sound(Configuration latest, long nowNanos) {
    TreeMap<NodeId, Long> sound =
        soundNanos.computeIfAbsent(latest.segment(), _ -> new TreeMap<>());
    sound.keySet().retainAll(latest.members());
    for (NodeId member : latest.members()) {
      Replica replica = cluster.replica(member, latest.segment());
      if (replica == null || replica.marks().suspect()) {
        sound.remove(member);
      } else {
        sound.putIfAbsent(member, nowNanos);
      }
    }
    return sound;
  }

  /** Since when there is a majority that lacks nothing; the same members all the time. */
  private long majoritySince(Configuration latest, SortedMap<NodeId, Long> sound) {
    List<Fit> fit = new ArrayList<>();
    sound.forEach((member, since) ->
        fit.add(new Fit(cluster.machines().get(cluster.indexOf(member)), since)));
    return bestSince(fit, new ArrayList<>(), 0, latest.majority());
  }

  /** Tries every group of so many machines that begins with the chosen ones. */
  private long bestSince(List<Fit> fit, List<Machine> chosen, long since, int wanted) {
    if (chosen.size() == wanted) {
      return since;
    }
    long best = NEVER;
    for (int i = 0; i < fit.size(); i++) {
      Machine next = fit.get(i).machine();
      long with = Math.max(Math.max(since, fit.get(i).sinceNanos()), wellSince(next, chosen));
      if (with < best) {
        chosen.add(next);
        best = Math.min(best, bestSince(fit.subList(i + 1, fit.size()), chosen, with, wanted));
        chosen.removeLast();
      }
    }
    return best;
  }

  private long wellSince(Machine machine, List<Machine> others) {
    long since = machine.wellSinceNanos();
    for (Machine other : others) {
      since = Math.max(since, cluster.network().wellSinceNanos(machine.index(), other.index()));
      since = Math.max(since, cluster.network().wellSinceNanos(other.index(), machine.index()));
    }
    return since;
  }
}
