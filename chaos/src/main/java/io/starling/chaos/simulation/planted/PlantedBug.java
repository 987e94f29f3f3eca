package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.id.NodeId;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A bug that a simulated cluster can be given, and what it is a test of. */
public enum PlantedBug {
  FORGOTTEN_PROMISE(
      "I1", "a member forgets at its end what it has promised", BrokenAgreement.Forgets::new),
  TWO_PROPOSALS_IN_A_BALLOT(
      "duplicate proposal",
      "a primary puts two values to the vote under one ballot",
      BrokenAgreement.ChangesItsMind::new),
  DECIDED_ALONE(
      "I1",
      "a proposer tells others that its value is decided, without their votes",
      BrokenAgreement.DecidesAlone::new),
  SPOKEN_BEFORE_THE_SYNC(
      "I1", "promises are given before they are on disk", BrokenAgreement.SpeaksBeforeTheDisk::new),
  UNCOUNTED_PAUSE(
      "I2",
      "the clock that leases are measured by stands still in a pause",
      BrokenLeases.SleepsThroughItsLease::new),
  FORGOTTEN_LEASE(
      "lease",
      "a member that restarts does not wait out what it has lent",
      BrokenLeases.ForgetsThatItLent::new),
  LEASE_OF_THE_WEDGED(
      "wedge",
      "a member lends a segment although it has promised its next epoch",
      BrokenLeases.LendsWhateverItPromised::new),
  LEASE_OF_AN_UNKNOWN_LIST(
      "lease",
      "a member lends what it does not know to be asked for",
      BrokenLeases.LendsWhatItDoesNotKnow::new),
  ACKNOWLEDGED_BEFORE_THE_SYNC(
      "I3",
      "writes are acknowledged before they are on disk",
      BrokenCopies.AcknowledgesBeforeTheSync::new),
  COUNTED_BEFORE_THE_STORE_IS_SYNCED(
      "I3", "a copy that was filled counts before it is on disk", BrokenCopies.CountsTooEarly::new),
  LEARNERS_COUNT(
      "I3",
      "a write counts as held by a member if a learner holds it",
      BrokenVotes.OfLearners::new),
  MAJORITY_FOR_ALL(
      "level all",
      "a write that all members shall hold is acknowledged when a majority does",
      BrokenAnswers.CountsAMajorityForAll::new),
  WORD_OF_ANOTHER(
      "I11",
      "a segment is handed over to a member that lacks what another one has acknowledged",
      BrokenVotes.InTheNameOfAnother::new),
  STALE_READ(
      "I4", "any member answers reads from its copy, unasked", BrokenAnswers.ReadsAnyCopy::new),
  FORGOTTEN_TOMBSTONES(
      "I5, tombstone",
      "a member drops its tombstones when it starts",
      BrokenCopies.DropsTombstones::new),
  RENEWAL_KEEPS_THE_BASE(
      "I5, tombstone",
      "the renewal before a purge without a member does not raise the base",
      BrokenPurge::new),
  UNTOLD_DECISION(
      "I6", "nodes do not tell each other what was decided", BrokenNews.KeepsDecisions::new),
  FORGOTTEN_MOVE(
      "I7", "nobody is told that a segment has just been moved", BrokenNews.KeepsMoves::new),
  IGNORED_DEADLINE(
      "expiry", "a key with a deadline stays for ever", BrokenTime.IgnoresDeadlines::new),
  HALVED_DEADLINE(
      "expiry", "a key is gone after half of its time", BrokenTime.HalvesDeadlines::new),
  ORDER_BY_WALL_CLOCK(
      "I4",
      "of two writes the one with the later wall time wins",
      BrokenTime.OrdersByWallClock::new),
  UNNOTICED_DAMAGE(
      "I4",
      "an entry that the disk has damaged counts as never written",
      BrokenMachines.ReadsUnchecked::new),
  FALSE_FAILURE(
      "I8",
      "a client is told that a write has failed that may have happened",
      BrokenAnswers.SaysThatItFailed::new),
  REPEATED_REQUEST(
      "I8", "a request is sent again whose outcome is unknown", BrokenAnswers.AsksAgain::new),
  MEMBER_GIVEN_UP_TOO_EARLY(
      "I9",
      "a segment leaves a node before another one has taken its place",
      BrokenMoves.TakesOutBeforeItPutsIn::new),
  SHARED_VERSION("I10", "two writes are sent under one version", BrokenCopies.NumbersInPairs::new),
  REPLACED_VALUE(
      "I3",
      "a group of writes is sent without one of its keys, so backups keep the replaced value",
      BrokenCopies.SendsPartOfAGroup::new),
  MERGE_BELIEVES_ALL(
      "I11", "every copy claims to be up to date", BrokenCopies.ClaimsToBeUpToDate::new),
  UNFINISHED_AGREEMENT(
      "I12",
      "nobody finishes a decision that another one has begun",
      BrokenNews.LosesSecondAttempts::new),
  DISTRACTED_MEMBERS(
      "I12",
      "members stop lending to a primary when another node asks for their promise",
      BrokenVotes.OfTheDistracted::new),
  UNSTAGED_NEWCOMER(
      "seal",
      "a newcomer is proposed before it has noted that it is",
      BrokenMoves.SaysThatItIsStaged::new),
  WRITES_AFTER_THE_SEAL(
      "seal", "a primary goes on evaluating writes when it has sealed a segment", BrokenSeal::new),
  UNNOTICED_POWER_LOSS(
      "boot-id suspicion",
      "a machine that has lost power does not suspect its copies",
      BrokenMachines.TrustsItself::new),
  RESUMED_STREAM(
      "resumed stream",
      "a stream that broke off is taken for complete when it goes on",
      BrokenStreams::new),
  FORGOTTEN_EPOCH(
      "I13",
      "a member speaks in an epoch that is not on its disk",
      BrokenAgreement.KeepsEpochsInMind::new),
  FORWARDED_AGAIN("I14", "a node forwards what was forwarded to it", BrokenAnswers.PassesOn::new);

  private final String guarded;
  private final String story;

  /** Refers to a constructor, which keeps nothing. */
  @SuppressWarnings("ImmutableEnumChecker")
  private final Supplier<Sabotage> sabotage;

  PlantedBug(String guarded, String story, Supplier<Sabotage> sabotage) {
    this.guarded = guarded;
    this.story = story;
    this.sabotage = sabotage;
  }

  PlantedBug(String guarded, String story, UnaryOperator<ShardOutput> broken) {
    this(guarded, story, () -> outputs((self, real) -> broken.apply(real)));
  }

  static Sabotage outputs(BiFunction<NodeId, ShardOutput, ShardOutput> broken) {
    return new Sabotage() {
      @Override
      public ShardOutput outputs(NodeId self, ShardOutput real) {
        return broken.apply(self, real);
      }
    };
  }

  /** The invariant that it violates, or the part of the protocol that it takes away. */
  public String guarded() {
    return guarded;
  }

  /** What is wrong with the nodes. */
  public String story() {
    return story;
  }

  /** Breaks one cluster; each needs its own. */
  public Sabotage sabotage() {
    return sabotage.get();
  }
}
