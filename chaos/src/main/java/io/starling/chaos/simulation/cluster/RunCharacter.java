package io.starling.chaos.simulation.cluster;

import io.starling.antientropy.sync.SyncSettings;
import io.starling.gossip.agreement.ChainSettings;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.forwarding.DispatcherSettings;
import io.starling.node.lease.LeaseSettings;
import io.starling.node.lease.ReadLeaseRule;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.AuditSettings;
import io.starling.node.replication.protocol.LoadSettings;
import io.starling.node.replication.protocol.RampSettings;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.storage.eviction.EvictionPolicy;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What kind of cluster a run has, drawn before anything happens.
 *
 * @param replicas members that every segment is to have: 3 as a rule, or 1, 5, 7
 * @param zones in which the machines stand; 0 if nobody has said
 * @param machines as many as replicas, or up to 3 more; up to 5 more if some come and go
 * @param startsWith how many of them are there from the beginning
 * @param restless whether machines come and go
 * @param load of a cluster that balances itself; null for one that does not
 * @param layout of few segments, so that much happens to each
 * @param syncsEachWrite durability {@code sync}; otherwise the journal is synced each second
 * @param replica waits of all nodes
 * @param migration waits and bounds of moves
 * @param tick between two ticks of a node
 * @param control between two looks of a node at where segments should be
 * @param gossip between two exchanges of a node with a peer
 * @param grace how long a silent node keeps its place in a configuration
 * @param diskLatencyMax of a healthy disk
 * @param disksFill whether disks run full, and no key has a deadline: a read that finds no room for
 *     the removal of what has expired only hides it, and another wall clock may show it again
 * @param memory what the entries of a node may take; little where it matters
 * @param percentFollowerReads of the reads that are asked of any node, to be answered from its copy
 *     on the primary's word
 * @param wallOffMax how far a wall clock is off at most, and is set forward or back: some
 *     milliseconds where somebody keeps them right, so that the end of each key can be judged
 * @param mailWaits whether what is on the way when a process dies reaches the next one; otherwise
 *     it is lost with the connection
 * @param turn of a loop of a node: what comes in during one is taken together. Long ones are those
 *     of a node that has much to do; clients then write the same keys again before it ends
 */
public record RunCharacter(
    int replicas,
    int zones,
    int machines,
    int startsWith,
    boolean restless,
    @Nullable LoadCharacter load,
    SegmentLayout layout,
    boolean syncsEachWrite,
    ReplicaSettings replica,
    MigrationSettings migration,
    Duration tick,
    Duration control,
    Duration gossip,
    Duration grace,
    Duration diskLatencyMax,
    boolean disksFill,
    MemoryLimit memory,
    int percentFollowerReads,
    Duration wallOffMax,
    boolean mailWaits,
    Duration turn,
    LargeCharacter large) {
  /** By how often each number of replicas is drawn. */
  private static final int[] REPLICAS = {
    3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 5, 7, 1
  };

  /** With few, tombstones are purged without absent members all the time. */
  private static final int[] TOMBSTONES_MAX = {0, 2, 1_000};

  private static final List<EvictionPolicy> POLICIES =
      List.of(EvictionPolicy.NOEVICTION, EvictionPolicy.ALLKEYS_LRU, EvictionPolicy.VOLATILE_LRU);

  private static final int SEGMENTS_LOG_MAX = 3;
  private static final int DISTANCES = 4;
  private static final int FEW = 2;
  private static final int MEMORY_SPREAD = 4_000;
  private static final Duration SHORT_TURN = Duration.ofNanos(50_000);
  private static final Duration CLOCKS_KEPT_RIGHT = Duration.ofMillis(3);
  private static final Duration CLOCKS_LEFT_ALONE = Duration.ofMillis(2500);

  /** Draws one. */
  public static RunCharacter draw(RandomGenerator random) {
    LeaseSettings lease = LeaseSettings.ofLength(millis(random, 100, 600));
    int replicas = REPLICAS[random.nextInt(REPLICAS.length)];
    boolean restless = random.nextInt(5) < 2;
    int machines = Math.max(3, replicas + (restless ? random.nextInt(1, 6) : random.nextInt(0, 4)));
    int segments = 1 << random.nextInt(SEGMENTS_LOG_MAX);
    return new RunCharacter(
        replicas,
        random.nextBoolean() ? 0 : random.nextInt(1, 4),
        machines,
        restless ? startsWith(machines, replicas, random) : machines,
        restless,
        random.nextInt(5) < 2 ? LoadCharacter.draw(machines, segments, random) : null,
        new SegmentLayout(segments),
        random.nextBoolean(),
        replica(lease, random),
        migration(random),
        millis(random, 8, 30),
        millis(random, 200, 1000),
        millis(random, 50, 500),
        millis(random, 1500, 6000),
        diskLatencyMax(random),
        random.nextInt(4) == 0,
        memory(lease),
        random.nextBoolean() ? 0 : random.nextInt(80),
        random.nextBoolean() ? CLOCKS_KEPT_RIGHT : CLOCKS_LEFT_ALONE,
        random.nextBoolean(),
        random.nextBoolean() ? millis(random, 1, 20) : SHORT_TURN,
        LargeCharacter.USUAL);
  }

  /** Simulated clients write much, so two runs in three grant read leases whatever they do. */
  ReadLeaseRule readLeases() {
    return replica.lease().length().toMillis() % 3 == 0
        ? ReadLeaseRule.DEFAULT
        : ReadLeaseRule.ALWAYS;
  }

  /**
   * The same waits in a cluster of a given size, all of whose machines are there and stay, whose
   * memory suffices, and which moves nothing for the sake of balance.
   */
  public RunCharacter ofSize(int replicaCount, int machineCount, SegmentLayout segments) {
    return ofSize(replicaCount, machineCount, segments, null);
  }

  RunCharacter ofSize(
      int replicaCount,
      int machineCount,
      SegmentLayout segments,
      @Nullable LoadCharacter balanced) {
    return new RunCharacter(
        replicaCount,
        /* zones= */ 0,
        machineCount,
        machineCount,
        /* restless= */ false,
        balanced,
        segments,
        syncsEachWrite,
        replica,
        migration,
        tick,
        control,
        gossip,
        grace,
        diskLatencyMax,
        disksFill,
        MemoryLimit.NONE,
        percentFollowerReads,
        wallOffMax,
        mailWaits,
        turn,
        large);
  }

  /**
   * The round trip between two machines. The last zone is far from the others, by a sixteenth to an
   * eighth of a lease; in one run of four, all zones are. Drawn as below.
   */
  Duration distance(int machine, int other) {
    if (zones < 2 || machine % zones == other % zones) {
      return Duration.ZERO;
    }
    boolean far = tick.toMillis() % 4 == 0 || Math.max(machine % zones, other % zones) == zones - 1;
    return far
        ? replica.lease().length().dividedBy(8 + gossip.toMillis() % 9)
        : Duration.ofMillis(1);
  }

  /** Whether all wall clocks agree, except those that a fault makes wrong. */
  public boolean keepsClocksRight() {
    return wallOffMax.compareTo(CLOCKS_KEPT_RIGHT) <= 0;
  }

  /** Whether nodes evict any keys, or those with a deadline. */
  public boolean mayEvict() {
    return memory.policy() != EvictionPolicy.NOEVICTION;
  }

  /** The same with other limits for large requests. */
  public RunCharacter with(LargeCharacter other) {
    return new RunCharacter(
        replicas,
        zones,
        machines,
        startsWith,
        restless,
        load,
        layout,
        syncsEachWrite,
        replica,
        migration,
        tick,
        control,
        gossip,
        grace,
        diskLatencyMax,
        disksFill,
        memory,
        percentFollowerReads,
        wallOffMax,
        mailWaits,
        turn,
        other);
  }

  /**
   * Whether a client asks any node, which has it served elsewhere if need be, and not the primary:
   * all clients of a run do, every other one, every third one, or none. Drawn as below.
   */
  public boolean asksAnyNode(int client) {
    int distance = (int) (control.toMillis() % DISTANCES);
    // Only a dispatcher runs an outgrown request again.
    return large.isTiny() || (distance > 0 && client % distance == 0);
  }

  /**
   * How nodes treat requests that they cannot answer at once. In every other run few of them may
   * wait, and lists go to other nodes in parts. Drawn as below.
   */
  DispatcherSettings dispatcher() {
    DispatcherSettings usual = DispatcherSettings.DEFAULT;
    return control.toMillis() % (2 * DISTANCES) < DISTANCES
        ? new DispatcherSettings(usual.timeout(), usual.followerReadMax(), FEW, /* partBytes= */ 1)
        : usual;
  }

  /**
   * Some clusters run on disks that take longer than others wait for an answer. Which ones says
   * what was drawn already: one number more would make every seed another run.
   */
  private static Duration diskLatencyMax(RandomGenerator random) {
    long usual = random.nextLong(100_000, 5_000_000);
    return Duration.ofNanos(usual % 8 == 0 ? 20 * usual : usual);
  }

  /** In one cluster of six there is too little; drawn as above. */
  private static MemoryLimit memory(LeaseSettings lease) {
    long drawn = lease.length().toMillis();
    if (drawn % 6 != 0) {
      return MemoryLimit.NONE;
    }
    EvictionPolicy policy = POLICIES.get((int) (drawn / 6 % POLICIES.size()));
    return new MemoryLimit(500 + 37 * drawn % MEMORY_SPREAD, policy);
  }

  private static int startsWith(int machines, int replicas, RandomGenerator random) {
    return switch (random.nextInt(4)) {
      case 0 -> 1;
      case 1 -> machines;
      default -> replicas;
    };
  }

  private static ReplicaSettings replica(LeaseSettings lease, RandomGenerator random) {
    ChainSettings chain =
        new ChainSettings(millis(random, 40, 250), random.nextInt(2, 9), millis(random, 100, 600));
    SyncSettings sync =
        new SyncSettings(
            random.nextInt(40, 2000),
            random.nextInt(1, 5),
            random.nextLong(500, 100_000),
            millis(random, 300, 2000).toNanos(),
            random.nextInt(2, 17),
            random.nextLong(1L << 12, 1L << 20));
    return new ReplicaSettings(
        lease,
        chain,
        millis(random, 10, 60),
        millis(random, 30, 200),
        sync,
        millis(random, 100, 800),
        random.nextInt(1, 5),
        millis(random, 500, 8000),
        new AuditSettings(millis(random, 500, 5000), millis(random, 100, 1000)),
        new RampSettings(
            random.nextInt(3) == 0 ? Duration.ZERO : millis(random, 20, 2000),
            millis(random, 20, 500)),
        millis(random, 20, 400),
        millis(random, 10, 200),
        TOMBSTONES_MAX[sync.frameBytes() % TOMBSTONES_MAX.length],
        random.nextInt(3) == 0 ? random.nextInt(2, 20) : random.nextInt(20, 2000),
        64L << 20,
        random.nextInt(1, 5),
        new LoadSettings(1, 0),
        /* forcesDeltas= */ sync.frameBytes() % 5 < 3);
  }

  private static MigrationSettings migration(RandomGenerator random) {
    return new MigrationSettings(
        millis(random, 1000, 8000),
        millis(random, 100, 2000),
        millis(random, 100, 3000),
        millis(random, 0, 5000),
        millis(random, 5000, 30_000),
        random.nextInt(1, 9),
        random.nextInt(1, 5),
        random.nextInt(1, 9),
        random.nextInt(1, 5));
  }

  private static Duration millis(RandomGenerator random, int from, int end) {
    return Duration.ofMillis(random.nextInt(from, end));
  }

  /**
   * How long nothing may move for a cluster with constant load to be at rest: longer than what was
   * moved stays where it is. Empty if it need not come to rest.
   */
  public Optional<Duration> rest() {
    LoadCharacter balanced = load;
    return balanced == null || balanced.isHasty()
        ? Optional.empty()
        : Optional.of(balanced.policy().freeze().plus(Duration.ofSeconds(30)));
  }
}
