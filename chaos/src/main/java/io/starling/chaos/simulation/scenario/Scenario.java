package io.starling.chaos.simulation.scenario;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.check.InvariantViolatedException;
import io.starling.chaos.simulation.cluster.LargeCharacter;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.chaos.simulation.planted.PlantedBug;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A known failure of another system or of a protocol, and the bug that leads to its like here. */
public enum Scenario {
  TWO_REPLICA_SETS(
      "RethinkDB 2.2.3",
      "the replica set changes during a partition, and replicas restart",
      4,
      PlantedBug.FORGOTTEN_PROMISE,
      Scripts::changeMembersDuringPartitions),
  DIFFERING_VIEWS(
      "Scylla 4.2",
      "the replica set changes while only the link between the primary and one node is down",
      4,
      PlantedBug.LEASE_OF_THE_WEDGED,
      Scripts::changeMembersThatSeeDifferently),
  VOTES_OF_LEARNERS(
      "YugabyteDB 1.1.9",
      "a learner is up to date, the backups are unreachable, and the primary crashes",
      4,
      PlantedBug.LEARNERS_COUNT,
      Scripts::loseThePrimaryWithALearner),
  PAUSE_LONGER_THAN_THE_LEASE(
      "Aerospike 3.99",
      "the primary pauses for longer than its lease",
      3,
      PlantedBug.UNCOUNTED_PAUSE,
      Scripts::pauseThePrimary),
  FAILED_AND_YET_APPLIED(
      "Aerospike 3.99",
      "the primary is partitioned during writes",
      3,
      PlantedBug.FALSE_FAILURE,
      Scripts::isolateThePrimary),
  STALE_READ_AFTER_A_PAUSE(
      "etcd #20418",
      "a replica pauses and receives reads when it resumes",
      3,
      PlantedBug.STALE_READ,
      Scripts::pauseWhoIsRead),
  MINORITY_COPY_WINS(
      "NATS 2.12.1",
      "a stale replica with corrupt data takes part in a merge",
      3,
      PlantedBug.MERGE_BELIEVES_ALL,
      Scripts::failOverToWhoWasAway),
  DAMAGED_COPY_LEADS(
      "NATS 2.12.1",
      "a replica is corrupted, and the primary crashes",
      3,
      PlantedBug.UNNOTICED_DAMAGE,
      Scripts::leadWithADamagedCopy),
  LOST_AT_POWER_LOSS(
      "NATS 2.12.1",
      "a backup loses power, and then the primary crashes",
      3,
      PlantedBug.UNNOTICED_POWER_LOSS,
      Scripts::losePowerBeforeAFailOver),
  RETRY_APPLIED_TWICE(
      "TiDB 2.1.7",
      "the primary is partitioned during writes",
      3,
      PlantedBug.REPEATED_REQUEST,
      Scripts::isolateThePrimary),
  ENDLESS_ELECTIONS(
      "TigerBeetle, 2023",
      "a replica can send but not receive",
      3,
      PlantedBug.DISTRACTED_MEMBERS,
      Scripts::deafenAMember),
  REGISTER_ON_A_MOVING_SEGMENT(
      "CockroachDB, found after two years",
      "the target restarts while a segment's only replica moves",
      3,
      PlantedBug.UNSTAGED_NEWCOMER,
      Scripts::moveToWhoRestarts),
  RESURRECTED_KEY(
      "Riak, Cassandra",
      "keys are deleted while one replica is unreachable, and the others restart",
      3,
      PlantedBug.FORGOTTEN_TOMBSTONES,
      Scripts::deleteWhileAMemberIsAway),
  LATEST_CLOCK_WINS(
      "Cassandra, Riak",
      "a primary whose clock is a minute ahead fails over",
      3,
      PlantedBug.ORDER_BY_WALL_CLOCK,
      Scripts::failOverFromAFastClock),
  HALF_A_STREAM(
      "Redis #2694",
      "the transfer of a segment's only replica is interrupted halfway",
      3,
      PlantedBug.RESUMED_STREAM,
      Scripts::breakTheStreamToANewcomer),
  BOTH_HALVES_SERVE(
      "Hazelcast 3.8.3",
      "a backup partitioned from the primary takes over, and the other backup restarts",
      3,
      PlantedBug.FORGOTTEN_LEASE,
      Scripts::restartBetweenTwoPrimaries),
  WRITES_OF_A_FORMER_PRIMARY(
      "Elasticsearch #15900",
      "the primary role moves to a replica that missed the latest writes",
      3,
      PlantedBug.WRITES_AFTER_THE_SEAL,
      Scripts::passTheRoleToWhoMissesAWrite),
  LOST_AFTER_FAILOVERS(
      "Redis-Raft",
      "a newly added replica becomes primary, loses power and fails over",
      4,
      PlantedBug.COUNTED_BEFORE_THE_STORE_IS_SYNCED,
      Scripts::moveToWhoLosesPower),
  ENDLESS_FORWARDS(
      "Redis-Raft",
      "the primary changes repeatedly until two nodes route to each other",
      3,
      PlantedBug.FORWARDED_AGAIN,
      Scripts::passTheRoleToWhoHearsOfItLate),
  UNANNOUNCED_DECISION(
      "Paxos",
      "the primary learns that its handover is decided, and is cut off before it can announce that",
      3,
      PlantedBug.TWO_PROPOSALS_IN_A_BALLOT,
      Scripts::cutOffAfterADecision),
  READS_AT_BACKUPS(
      "quorum leases",
      "backups with read leases lag, pause and are cut off, while the primary moves and restarts",
      4,
      PlantedBug.OVERLONG_READ_LEASE,
      BackupReadScript::play),
  INTERRUPTED_COMMITS(
      "two-phase commit",
      "steps of transactions stall, and meet crashes, moves and damaged records",
      5,
      PlantedBug.DECIDED_WITHOUT_GRANT,
      TransactionScripts::interruptCommits),
  POWER_LOSS_DURING_COMMITS(
      "two-phase commit",
      "all nodes lose power during a transaction, with unsynced journals",
      5,
      PlantedBug.UNSYNCED_INTENT,
      TransactionScripts::losePowerDuringCommits),
  SNAPSHOTS_OF_LARGE_COMMITS(
      "read-only anomaly",
      "snapshots and writes arrive while the decision of a large request is late",
      5,
      PlantedBug.UNPINNED_REQUEST,
      TransactionScripts::delayDecisions),
  INTERRUPTED_TRANSFERS(
      "resharding",
      "each step of a transfer meets a crash, a move or a power loss of all nodes",
      5,
      PlantedBug.TRANSFER_WITHOUT_VOTE,
      TransferScript::interruptTransfers),
  BUSY_TRANSFERS(
      "resharding",
      "pipelines, watches, blocked clients, scans and flushes meet transfers",
      3,
      PlantedBug.SURVIVING_WATCH,
      BusyTransferScript::play);

  /** Those in which a segment has one copy, so that nothing makes up for its loss. */
  private static final Set<Scenario> ALONE =
      Collections.unmodifiableSet(EnumSet.of(REGISTER_ON_A_MOVING_SEGMENT, HALF_A_STREAM));

  /** Those in which nodes believe what is on their disk after they lost power. */
  private static final Set<Scenario> SYNCED =
      Collections.unmodifiableSet(EnumSet.of(LOST_AFTER_FAILOVERS));

  private final String published;
  private final String story;
  private final int machines;
  private final PlantedBug bug;

  /** Refers to a static method, which keeps nothing. */
  @SuppressWarnings("ImmutableEnumChecker")
  private final Consumer<Stage> script;

  Scenario(String published, String story, int machines, PlantedBug bug, Consumer<Stage> script) {
    this.published = published;
    this.story = story;
    this.machines = machines;
    this.bug = bug;
    this.script = script;
  }

  /** All of them. */
  public static List<Scenario> all() {
    return List.of(values());
  }

  /** As operators name it. */
  public String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Of which system it was told. */
  public String published() {
    return published;
  }

  /** What happens. */
  public String story() {
    return story;
  }

  /** For people: its name, where it is from, and what happens. */
  public String line() {
    return String.format(Locale.ROOT, "%-30s %-36s %s", title(), published, story);
  }

  /** A bug with which it does harm. */
  public PlantedBug bug() {
    return bug;
  }

  /**
   * Plays it once.
   *
   * @return what was violated; null if nothing was
   */
  public @Nullable Failure play(long seed, Sabotage sabotage) {
    try {
      Stage stage = open(seed, sabotage);
      script.accept(stage);
      stage.settle();
      stage.judge();
      return null;
    } catch (InvariantViolatedException violated) {
      return new Failure(violated.invariant(), String.valueOf(violated.getMessage()));
    } catch (RuntimeException broken) {
      return new Failure(Invariant.CODE, broken.toString());
    }
  }

  private Stage open(long seed, Sabotage sabotage) {
    if (runsTransactions()) {
      Stage stage = new Stage(new SplittableRandom(seed), this::drawForTransactions, sabotage);
      stage.openIdle();
      return stage;
    }
    int replicas = ALONE.contains(this) ? 1 : 3;
    boolean synced = SYNCED.contains(this);
    Predicate<RunCharacter> fits =
        drawn -> Stage.isPlain(drawn, replicas, machines) && (!synced || drawn.syncsEachWrite());
    Stage stage = new Stage(seed, fits, sabotage);
    stage.open();
    return stage;
  }

  private RunCharacter drawForTransactions(RandomGenerator random) {
    RunCharacter drawn = TransactionScripts.drawCharacter(machines, random);
    return switch (this) {
      case SNAPSHOTS_OF_LARGE_COMMITS -> drawn.with(LargeCharacter.drawTiny(random));
      case BUSY_TRANSFERS -> drawn.with(LargeCharacter.SHORT_STEPS);
      default -> drawn;
    };
  }

  /** Whether its clients run transactions across segments instead of string commands. */
  public boolean runsTransactions() {
    return this == INTERRUPTED_COMMITS
        || this == POWER_LOSS_DURING_COMMITS
        || this == SNAPSHOTS_OF_LARGE_COMMITS
        || this == INTERRUPTED_TRANSFERS
        || this == BUSY_TRANSFERS;
  }

  /** All bugs that it is written to expose. */
  public Set<PlantedBug> bugs() {
    return switch (this) {
      case READS_AT_BACKUPS -> EnumSet.range(bug, PlantedBug.TRACKED_LEASE_READ);
      case INTERRUPTED_COMMITS ->
          EnumSet.range(PlantedBug.UNLOCKED_KEYS, PlantedBug.LEAKED_COMMIT_RECORD);
      case POWER_LOSS_DURING_COMMITS -> EnumSet.of(bug, PlantedBug.UNSYNCED_COMMIT_RECORD);
      case INTERRUPTED_TRANSFERS -> EnumSet.range(bug, PlantedBug.REUSED_FILE);
      case BUSY_TRANSFERS -> EnumSet.range(bug, PlantedBug.FLUSHED_LAYOUT);
      default -> EnumSet.of(bug);
    };
  }
}
