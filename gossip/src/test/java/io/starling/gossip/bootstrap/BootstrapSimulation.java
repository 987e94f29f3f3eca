package io.starling.gossip.bootstrap;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Candidates in one thread, with lost and reordered messages, partitions, restarts and wipes. */
final class BootstrapSimulation {
  /** What the seeds resolve to. */
  enum Seeds {
    /** Every node. Only this tolerates wipes. */
    ALL,
    /** The first node. */
    ONE,
    /** The first node and others that change from round to round. */
    VARYING
  }

  private static final int FAULTY_STEPS = 1_500;
  private static final int CALM_STEPS_MAX = 50_000;

  private final String name;
  private final Seeds seeds;
  private final SplittableRandom random;
  private final int expected;
  private final int stepsPerFault;
  private final List<Host> hosts = new ArrayList<>();
  private final List<Runnable> pending = new ArrayList<>();
  private boolean faulty = true;
  private int foundings;

  BootstrapSimulation(long seed, Seeds seeds) {
    this.name = "seed " + seed + " with seeds " + seeds;
    this.seeds = seeds;
    this.random = new SplittableRandom(seed);
    this.expected = random.nextInt(1, 4);
    this.stepsPerFault = 4 << random.nextInt(6);
    int count = expected + random.nextInt(5);
    for (int i = 0; i < count; i++) {
      hosts.add(new Host(new PeerAddress("host", i)));
    }
  }

  /** Never two clusters at a time, and one cluster of all nodes once the faults end. */
  void run() {
    hosts.forEach(Host::restart);
    for (int i = 0; i < FAULTY_STEPS; i++) {
      if (random.nextInt(stepsPerFault) == 0) {
        fault();
      }
      step();
    }
    faulty = false;
    if (hosts.stream().allMatch(host -> host.cluster == 0)) {
      // A node that has seen a cluster waits for it until restarted, even if all of it was wiped.
      hosts.stream().filter(host -> host.sawMember).forEach(Host::restart);
    }
    for (int i = 0; i < CALM_STEPS_MAX && !pending.isEmpty(); i++) {
      step();
    }
    assertTrue(hosts.stream().allMatch(host -> host.cluster != 0), "no progress: " + name);
  }

  private void step() {
    if (!pending.isEmpty()) {
      pending.remove(random.nextInt(pending.size())).run();
    }
  }

  private void fault() {
    Host host = hosts.get(random.nextInt(hosts.size()));
    switch (random.nextInt(5)) {
      case 0 -> host.side = !host.side;
      case 1 -> hosts.forEach(each -> each.side = false);
      case 2 -> host.restart();
      default -> {
        if (seeds == Seeds.ALL) {
          host.wipe();
        }
      }
    }
  }

  private List<PeerAddress> resolveSeeds() {
    return hosts.stream()
        .map(host -> host.address)
        .filter(address ->
            address.port() == 0
                || seeds == Seeds.ALL
                || (seeds == Seeds.VARYING && (!faulty || random.nextInt(8) == 0)))
        .toList();
  }

  private final class Host {
    final PeerAddress address;
    Candidate self;
    FounderElection election;
    List<Candidate> stored = List.of();
    int cluster;
    int process;
    int openPolls;
    boolean side = random.nextInt(3) == 0;
    boolean sawMember;

    Host(PeerAddress address) {
      this.address = address;
      this.self = new Candidate(new NodeId(random.nextLong(), 0), address);
      this.election = new FounderElection(self, expected, stored);
    }

    void wipe() {
      self = new Candidate(new NodeId(random.nextLong(), 0), address);
      stored = List.of();
      cluster = 0;
      restart();
    }

    void restart() {
      process++;
      sawMember = false;
      election = new FounderElection(self, expected, stored);
      if (cluster == 0) {
        later(this::beginRound);
      }
    }

    /** Runs at a random later step, unless the process has ended by then. */
    void later(Runnable action) {
      int current = process;
      pending.add(() -> {
        if (process == current) {
          action.run();
        }
      });
    }

    boolean reaches(Host other) {
      return !faulty || (side == other.side && random.nextInt(20) > 0);
    }

    void beginRound() {
      FounderElection.Round round = election.begin(resolveSeeds());
      Map<PeerAddress, PollReply> replies = new LinkedHashMap<>();
      openPolls = round.targets().size();
      for (PeerAddress target : round.targets()) {
        later(() -> {
          poll(hosts.get(target.port()), round.claim())
              .ifPresent(reply -> replies.put(target, reply));
          if (--openPolls == 0) {
            later(() -> finishRound(replies));
          }
        });
      }
    }

    Optional<PollReply> poll(Host other, boolean claim) {
      if (!reaches(other)) {
        return Optional.empty();
      }
      if (other.cluster != 0) {
        sawMember = true;
        election.memberSeen(other.address);
        return Optional.empty();
      }
      Optional<PollReply> reply = other.election.answer(self, claim);
      if (reply.isPresent()) {
        other.stored = other.election.claimants();
      }
      return other.reaches(this) ? reply : Optional.empty();
    }

    void finishRound(Map<PeerAddress, PollReply> replies) {
      later(
          switch (election.finish(replies)) {
            case RoundResult.Found found -> this::found;
            case RoundResult.Join join -> () -> join(join.member());
            case RoundResult.Wait wait -> this::beginRound;
          });
    }

    void found() {
      assertTrue(hosts.stream().allMatch(host -> host.cluster == 0), "second cluster: " + name);
      cluster = ++foundings;
    }

    void join(PeerAddress member) {
      cluster =
          Stream.concat(Stream.of(member), resolveSeeds().stream())
              .map(target -> hosts.get(target.port()))
              .filter(this::reaches)
              .mapToInt(host -> host.cluster)
              .max()
              .orElse(0);
      if (cluster == 0) {
        later(() -> join(member));
      }
    }
  }
}
