package io.starling.chaos.simulation.planted;

import static io.starling.chaos.simulation.check.Invariant.I1;
import static io.starling.chaos.simulation.check.Invariant.I10;
import static io.starling.chaos.simulation.check.Invariant.I11;
import static io.starling.chaos.simulation.check.Invariant.I12;
import static io.starling.chaos.simulation.check.Invariant.I13;
import static io.starling.chaos.simulation.check.Invariant.I14;
import static io.starling.chaos.simulation.check.Invariant.I15;
import static io.starling.chaos.simulation.check.Invariant.I16;
import static io.starling.chaos.simulation.check.Invariant.I17;
import static io.starling.chaos.simulation.check.Invariant.I18;
import static io.starling.chaos.simulation.check.Invariant.I19;
import static io.starling.chaos.simulation.check.Invariant.I2;
import static io.starling.chaos.simulation.check.Invariant.I20;
import static io.starling.chaos.simulation.check.Invariant.I21;
import static io.starling.chaos.simulation.check.Invariant.I22;
import static io.starling.chaos.simulation.check.Invariant.I23;
import static io.starling.chaos.simulation.check.Invariant.I26;
import static io.starling.chaos.simulation.check.Invariant.I27;
import static io.starling.chaos.simulation.check.Invariant.I28;
import static io.starling.chaos.simulation.check.Invariant.I29;
import static io.starling.chaos.simulation.check.Invariant.I3;
import static io.starling.chaos.simulation.check.Invariant.I30;
import static io.starling.chaos.simulation.check.Invariant.I31;
import static io.starling.chaos.simulation.check.Invariant.I32;
import static io.starling.chaos.simulation.check.Invariant.I33;
import static io.starling.chaos.simulation.check.Invariant.I34;
import static io.starling.chaos.simulation.check.Invariant.I35;
import static io.starling.chaos.simulation.check.Invariant.I36;
import static io.starling.chaos.simulation.check.Invariant.I4;
import static io.starling.chaos.simulation.check.Invariant.I46;
import static io.starling.chaos.simulation.check.Invariant.I6;
import static io.starling.chaos.simulation.check.Invariant.I7;
import static io.starling.chaos.simulation.check.Invariant.I9;

import io.starling.chaos.simulation.RunReport.Failure;
import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.shard.ShardOutput;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A bug that a simulated cluster can be given, and the invariants that it breaks. It counts as
 * found only if one of those is reported: another failure says nothing about their checks.
 */
public enum PlantedBug {
  FORGOTTEN_PROMISE(
      List.of(I1, I2), "a replica forgets its promises on restart", BrokenAgreement.Forgets::new),
  TWO_PROPOSALS_IN_A_BALLOT(
      List.of(I1),
      "a primary proposes two values in one ballot",
      BrokenAgreement.ChangesItsMind::new),
  DECIDED_ALONE(
      List.of(I1),
      "a proposer announces a decision without a quorum",
      BrokenAgreement.DecidesAlone::new),
  SPOKEN_BEFORE_THE_SYNC(
      List.of(I1, I2),
      "promises are sent before they are on disk",
      BrokenAgreement.SpeaksBeforeTheDisk::new),
  UNCOUNTED_PAUSE(
      List.of(I2),
      "the lease clock stops while the process is paused",
      BrokenLeases.SleepsThroughItsLease::new),
  FORGOTTEN_LEASE(
      List.of(I2),
      "a restarted replica does not wait for the leases it granted to expire",
      BrokenLeases.ForgetsThatItLent::new),
  LEASE_OF_THE_WEDGED(
      List.of(I2),
      "a replica grants a lease after promising the next epoch",
      BrokenLeases.LendsWhateverItPromised::new),
  LEASE_OF_AN_UNKNOWN_LIST(
      List.of(I2),
      "a replica grants leases for a segment list it does not know",
      BrokenLeases.LendsWhatItDoesNotKnow::new),
  OVERLONG_READ_LEASE(
      List.of(I4), "a backup reads after its lease has ended", BrokenReadLeases::outlastsItsTime),
  UNRETURNED_READ_LEASE(
      List.of(I4, I21, I22),
      "a backup keeps a lease that was recalled",
      BrokenReadLeases::keepsRecalled),
  EARLY_LEASE_READ(
      List.of(I4),
      "a backup reads before it has caught up",
      BrokenReadLeases::readsBeforeCatchingUp),
  UNCOMMITTED_LEASE_READ(
      List.of(I4), "a backup shows uncommitted writes", BrokenReadLeases::showsUncommitted),
  EXPIRED_LEASE_READ(List.of(I4), "a backup shows expired keys", BrokenReadLeases::showsExpired),
  TRACKED_LEASE_READ(
      List.of(Invariant.I41), "a backup answers a tracking client", BrokenBackupReads::tracked),
  UNORDERED_LEASE_READ(
      List.of(I4, I26),
      "a backup's read passes its connection's write",
      BrokenReadLeases::passesOwnWrites),
  SUSPECT_LEASE_READ(List.of(I4), "a suspect backup answers reads", BrokenBackupReads::suspect),
  INCOMPLETE_LEASE_READ(List.of(I4), "a backup with gaps answers", BrokenBackupReads::incomplete),
  OUTDATED_LEASE_READ(
      List.of(I4, Invariant.I40), "a backup ignores generations", BrokenBackupReads::outdated),
  ACKNOWLEDGED_BEFORE_THE_SYNC(
      List.of(I3),
      "writes are acknowledged before they are on disk",
      BrokenCopies.AcknowledgesBeforeTheSync::new),
  COUNTED_BEFORE_THE_STORE_IS_SYNCED(
      List.of(I3, I15),
      "a new replica counts as complete before it is on disk",
      BrokenCopies.CountsTooEarly::new),
  LEARNERS_COUNT(
      List.of(I3, I11),
      "a learner's acknowledgement counts toward the write quorum",
      BrokenVotes.OfLearners::new),
  MAJORITY_FOR_ALL(
      List.of(I3),
      "a write at level all is acknowledged by a majority only",
      BrokenAnswers.CountsAMajorityForAll::new),
  WORD_OF_ANOTHER(
      List.of(I3, I11),
      "a segment is handed over to a replica that lacks acknowledged writes",
      BrokenVotes.InTheNameOfAnother::new),
  STALE_READ(
      List.of(I4),
      "any replica serves reads without checking with the primary",
      BrokenAnswers.ReadsAnyCopy::new),
  FORGOTTEN_TOMBSTONES(
      List.of(I4, I11, I15),
      "a replica drops its tombstones on restart",
      BrokenCopies.DropsTombstones::new),
  RENEWAL_KEEPS_THE_BASE(
      List.of(I4, I11, I15),
      "the epoch renewal before a purge with an absent replica does not raise the base",
      BrokenPurge::new),
  UNTOLD_DECISION(
      List.of(I6),
      "decided configurations are not announced to other nodes",
      BrokenNews.KeepsDecisions::new),
  FORGOTTEN_MOVE(
      List.of(I7), "the cooldown after a move is not announced", BrokenNews.KeepsMoves::new),
  IGNORED_DEADLINE(List.of(I4), "keys never expire", BrokenTime.IgnoresDeadlines::new),
  HALVED_DEADLINE(
      List.of(I4), "keys expire after half their time to live", BrokenTime.HalvesDeadlines::new),
  ORDER_BY_WALL_CLOCK(
      List.of(I3, I4),
      "conflicting writes are ordered by wall-clock time",
      BrokenTime.OrdersByWallClock::new),
  OWN_CLOCK(
      List.of(I46), "an outvoted clock sets and expires deadlines", BrokenTime.KeepsOwnTime::new),
  FORGOTTEN_CLOCK(
      List.of(I46), "a restart trusts a wrong clock", BrokenTime.ForgetsWrongClock::new),
  TRUSTED_ROLLBACK(
      List.of(I3, I4, I6, I11, I15),
      "a copy that went back in time votes and counts",
      BrokenMachines.TrustsRollback::new),
  UNNOTICED_DAMAGE(
      List.of(I4, I15),
      "a corrupt entry is treated as never written",
      BrokenMachines.ReadsUnchecked::new),
  FALSE_FAILURE(
      List.of(I4),
      "a write with an unknown outcome is reported as not applied",
      BrokenAnswers.SaysThatItFailed::new),
  REPEATED_REQUEST(
      List.of(I4), "a request with an unknown outcome is retried", BrokenAnswers.AsksAgain::new),
  UNCHECKED_EARLY_ANSWER(
      List.of(I3, I4),
      "a node believes an early answer without holding its write",
      BrokenAnswers.BelievesEarlyAnswers::new),
  MEMBER_GIVEN_UP_TOO_EARLY(
      List.of(I9),
      "a replica is removed before its replacement is added",
      BrokenMoves.TakesOutBeforeItPutsIn::new),
  SHARED_VERSION(
      List.of(I10), "two writes are sent with the same version", BrokenCopies.NumbersInPairs::new),
  REPLACED_VALUE(
      List.of(I3, I15),
      "a group of writes is sent without one of its keys, so backups keep the replaced value",
      BrokenCopies.SendsPartOfAGroup::new),
  UNAPPLIED_DELTA(
      List.of(I3, I15),
      "a backup acknowledges a delta that it cannot rebuild",
      BrokenCopies.SkipsUnusableDeltas::new),
  MERGE_BELIEVES_ALL(
      List.of(I11), "every replica claims to be up to date", BrokenCopies.ClaimsToBeUpToDate::new),
  UNFINISHED_AGREEMENT(
      List.of(I12),
      "no node completes another node's interrupted proposal",
      BrokenNews.LosesSecondAttempts::new),
  DISTRACTED_MEMBERS(
      List.of(I12),
      "replicas stop granting leases as soon as another node requests a promise",
      BrokenVotes.OfTheDistracted::new),
  UNSTAGED_NEWCOMER(
      List.of(I6, I11),
      "a new replica is proposed before it has recorded the proposal",
      BrokenMoves.SaysThatItIsStaged::new),
  WRITES_AFTER_THE_SEAL(
      List.of(I11, I15),
      "a primary keeps executing writes after sealing a segment",
      BrokenSeal::new),
  UNNOTICED_POWER_LOSS(
      List.of(I11, I15),
      "a node trusts its replicas after a power loss",
      BrokenMachines.TrustsItself::new),
  RESUMED_STREAM(
      List.of(I11, I15),
      "an interrupted transfer is treated as complete when it resumes",
      BrokenStreams::new),
  UNVERIFIED_BULK(
      List.of(I15), "a bulk transfer loses entries, and its root is not compared", BrokenBulk::new),
  UNSYNCED_SWITCH(
      List.of(I16),
      "a segment switches its feature level before its copies are on disk",
      BrokenSwitch::new),
  REORDERED_QUEUE(
      List.of(I17), "LMOVE takes the newest element", BrokenCommands::movesFromTheWrongEnd),
  IGNORED_WATCH(
      List.of(I18), "EXEC ignores changes to watched keys", BrokenCommands::ignoresWatches),
  PARTIAL_TRANSACTION(
      List.of(I19),
      "EXEC applies only the first three commands",
      BrokenCommands::cutsTransactionsShort),
  LEAKED_PAGE(List.of(I20), "COPY writes a page that no value owns", BrokenCommands::leaksAPage),
  FORGOTTEN_EPOCH(
      List.of(I13),
      "a replica sends messages in an epoch that is not on its disk",
      BrokenAgreement.KeepsEpochsInMind::new),
  HIDDEN_GAP(
      List.of(I15),
      "a replica applies writes out of order and stays complete",
      BrokenOrder.HidesGaps::new),
  FORGOTTEN_GAP(
      List.of(I15),
      "an incomplete replica is complete after a restart",
      BrokenOrder.ForgetsTheMark::new),
  INCOMPLETE_SOURCE(
      List.of(I15),
      "a new primary takes incomplete replicas for complete",
      BrokenOrder.ClaimsToBeComplete::new),
  MAP_BEFORE_JOURNAL(
      List.of(I15),
      "the map is written before the journal is synced",
      BrokenOrder.WritesAhead::new),
  FORWARDED_AGAIN(
      List.of(I14), "a node forwards an already forwarded request", BrokenAnswers.PassesOn::new),
  UNLOCKED_KEYS(
      List.of(I21),
      "a transaction reads keys without keeping them locked",
      BrokenSteps::locksNothing),
  READ_PAST_A_LOCK(
      List.of(I21), "reads ignore the locks of transactions", BrokenLocks::letsReadsPass),
  LOCKED_LEASE_READ(List.of(I21), "a backup reads past locks", BrokenBackupReads::locked),
  UNRESTORED_LOCKS(
      List.of(I21),
      "a new primary lets commands pass the intents that it inherits",
      BrokenLocks::ignoresInheritedIntents),
  UNVALIDATED_READS(
      List.of(I21),
      "a transaction commits although a segment that it only read has lost its locks",
      BrokenSteps::skipsValidation),
  PREPARED_WITHOUT_GRANT(
      List.of(I21),
      "a segment stores an intent after its locks have ended",
      BrokenSteps::preparesWithoutGrant),
  IGNORED_VOTE(
      List.of(I21, I22),
      "a transaction commits although a segment has not prepared",
      BrokenSteps::ignoresVotes),
  DECIDED_WITHOUT_GRANT(
      List.of(I21, I22),
      "the anchor commits after its locks have ended",
      BrokenSteps::decidesWithoutGrant),
  RERUN_AFTER_UNKNOWN(
      List.of(I21, I22),
      "a transaction with an unknown outcome is aborted and run again",
      BrokenSteps::rerunsAfterUnknown),
  ABORT_APPLIED(
      List.of(I21, I22),
      "the intent of an aborted transaction is applied",
      BrokenSteps::appliesAbortedIntents),
  ABORTED_WITHOUT_REVOKING(
      List.of(I21, I22),
      "the anchor reports an abort while the driver can still commit",
      BrokenSteps::abortsWithoutRevoking),
  FORGOTTEN_BEFORE_SETTLING(
      List.of(I21, I22),
      "a commit record is removed before its intent is resolved",
      BrokenSteps::forgetsBeforeSettling),
  LEAKED_COMMIT_RECORD(List.of(I23), "commit records are never removed", BrokenSteps::neverForgets),
  UNSYNCED_INTENT(
      List.of(I21, I22), "an intent counts before it is on disk", BrokenRecordSync::ofIntents),
  UNSYNCED_COMMIT_RECORD(
      List.of(I21, I22),
      "a commit record counts before it is on disk",
      BrokenRecordSync::ofCommitRecords),
  UNORDERED_PIPELINE(
      List.of(I26),
      "a write does not wait for its connection's earlier reads",
      BrokenConnections::tracksNothing),
  EARLY_HANDOVER(
      List.of(I27),
      "a push does not wait for its connection's earlier HSET",
      BrokenConnections::overlooksHashWrites),
  IGNORED_STRICT_ORDERING(
      List.of(I28),
      "a strict connection gets the default ordering",
      BrokenConnections::ignoresStrictOrdering),
  UNCHECKED_SPLIT_READ(
      List.of(I29),
      "MGET and EXISTS overlook a transaction between their parts",
      BrokenConnections::overlooksRecentChanges),
  SEPARATE_EXPIRY(
      List.of(I30),
      "each segment of a transaction judges expiry at its own time",
      BrokenSteps::overlooksDeadlines),
  IGNORED_RECEIPT(
      List.of(I31), "a pop whose reply was lost is repeated", BrokenConnections::ignoresReceipts),
  UNRENEWED_WAIT(
      List.of(I32), "a blocked client does not register again", BrokenConnections::neverRenews),
  UNCHECKED_EARLIER_KEYS(
      List.of(I33),
      "a woken pop does not look at its earlier keys",
      BrokenConnections::skipsEarlierKeys),
  UNGUARDED_FIRST_PASS(
      List.of(I33),
      "a pop overlooks a transaction between its first attempts",
      BrokenConnections::guardsNoAttempt),
  TRUSTED_EMPTY_LINE(
      List.of(I32, I33),
      "a pop trusts that the keys of its shared lines are still empty",
      BrokenConnections::trustsEmptyLines),
  SKIPPED_SEGMENT(
      List.of(I34),
      "SCAN skips a segment that answers with an error",
      BrokenConnections::scansPastErrors),
  UNDISCARDED_SCRIPT(
      List.of(I35),
      "a script keeps its writes when it is run again across segments",
      BrokenConnections::keepsPartialScripts),
  UNLOCKED_SNAPSHOT(
      List.of(I36),
      "a snapshot begins its parts without locking the segments",
      BrokenConnections::cutsWithoutLocks),
  UNCOMMITTED_SHORTCUT(
      List.of(I4), "a shortcut reads a key that has an uncommitted write", BrokenShortcuts::new),
  OVERTAKEN_LARGE_REQUEST(
      List.of(I26),
      "later requests of a connection pass one that has become large",
      BrokenLargeRequests::letsFollowersPass),
  UNLOCKED_LARGE_REQUEST(
      List.of(I4, I21, I22, I28, I36),
      "a large request reads its keys without locking them",
      BrokenLargeRequests::locksNothing),
  LOST_FETCHED_PAGES(
      List.of(I20),
      "a large request takes fetched pages for absent ones",
      BrokenLargeRequests::losesFetchedPages),
  IMMORTAL_STAGED_FILE(
      List.of(Invariant.I37),
      "a staged file outlives its lock",
      BrokenLargeRequests::keepsStagedFiles),
  EXPIRED_STAGED_FILE(
      List.of(I21, I22),
      "the staged files of a prepared request expire",
      BrokenLargeRequests::expiresStagedFiles),
  UNPINNED_REQUEST(
      List.of(I21),
      "a snapshot passes a large request that has released a segment",
      BrokenLargeRequests::pinsNothing),
  UNRECORDED_LOG(
      List.of(I23),
      "an anchor stores its log without a commit record",
      BrokenLargeRequests::decidesWithoutRecord),
  UNLOCKED_LOG(
      List.of(I4, I17, I19, I20, I21, I22, I36),
      "a new primary does not lock the keys of a log that it applies",
      BrokenLargeRequests::restoresOtherLocks),
  HALF_APPLIED_LOG(
      List.of(I4, I19, I20, I22),
      "only the first part of a log is applied",
      BrokenLargeRequests::appliesOnePart),
  UNCHECKED_GENERATION(
      List.of(I4, I26, Invariant.I38),
      "a segment evaluates requests that an outdated layout has routed",
      BrokenTransfers::ignoresGenerations),
  OUTDATED_LOCK(
      List.of(I21, I22, I36, Invariant.I38),
      "a transaction locks keys at their former owner",
      BrokenTransfers::locksByOldLayout),
  DROPPED_BATCH(
      List.of(I4, I21, I22, I26),
      "the target of a transfer confirms keys that it has not staged",
      BrokenTransfers::dropsBatches),
  KEPT_SOURCE_KEYS(
      List.of(I4, I34, Invariant.I38),
      "the source of a transfer keeps its keys",
      BrokenTransfers::keepsExportedKeys),
  TRANSFER_WITHOUT_VOTE(
      List.of(I20, I22, Invariant.I38),
      "a transfer commits although a participant has not prepared",
      BrokenTransfers::ignoresVotes),
  INTENT_WITHOUT_LAYOUT(
      List.of(I4, I20, I22, Invariant.I38),
      "a new primary finishes a transfer without its layout",
      BrokenTransfers::preparesWithoutLayout),
  TRANSFER_PASSES_INTENT(
      List.of(I20, I22, Invariant.I38),
      "a transfer does not wait for the transactions of its source",
      BrokenTransfers::passesTransactions),
  INCOMPLETE_EXPORT(
      List.of(I20, I22, Invariant.I38),
      "a transfer copies only half of its slots",
      BrokenTransfers::exportsHalf),
  DROPPED_PAGE(List.of(I20), "a transfer omits a page", BrokenBatches::dropsAPage),
  REUSED_FILE(
      List.of(I20), "a transferred value keeps its source's file id", BrokenBatches::keepsFileIds),
  SURVIVING_WATCH(
      List.of(I21),
      "a watch survives the transfer of its absent key",
      BrokenRerouting::keepsWatches),
  RECALL_AT_NEW_OWNER(
      List.of(I31),
      "the receipt of a pop is sought at the key's new owner",
      BrokenRerouting::recallsAtNewOwner),
  ADOPTED_IN_FLIGHT(
      List.of(I26),
      "a connection uses a new layout before its refused requests are routed again",
      BrokenRerouting::adoptsInFlight),
  UNREWOUND_SCAN(
      List.of(I34, Invariant.I40),
      "SCAN does not go back to a segment that has gained keys",
      BrokenTransfers::hidesDescents),
  UNREAD_LOG(
      List.of(Invariant.I40),
      "the target of a transfer answers reads without the keys in its log",
      BrokenTransfers::readsPastTheLog),
  FLUSHED_LAYOUT(
      List.of(Invariant.I38, I26, I21),
      "a flush erases the segment's layout",
      BrokenRerouting::flushesTheLayout),
  OUTDATED_FLUSH(
      List.of(Invariant.I39), "a flush ignores generations", BrokenRerouting::flushesByOldLayout),
  UNGROUPED_TAG(
      List.of(I17, I18, I19, Invariant.I38),
      "a node matches groups against the whole of a tagged key",
      BrokenRerouting::overlooksTags),
  BLIND_GUARD(
      List.of(Invariant.I47), "the guard of moves knows no zones", BrokenMoves.KnowsNoZones::new),
  GENEROUS_GUARD(
      List.of(Invariant.I48), "the guard of moves ignores memory", BrokenMoves.KnowsNoMemory::new);

  @SuppressWarnings("ImmutableEnumChecker") // From List.of.
  private final List<Invariant> breaks;

  private final String story;

  /** Refers to a constructor, which keeps nothing. */
  @SuppressWarnings("ImmutableEnumChecker")
  private final Supplier<Sabotage> sabotage;

  PlantedBug(List<Invariant> breaks, String story, Supplier<Sabotage> sabotage) {
    this.breaks = breaks;
    this.story = story;
    this.sabotage = sabotage;
  }

  PlantedBug(List<Invariant> breaks, String story, UnaryOperator<ShardOutput> broken) {
    this(breaks, story, () -> ForwardingOutput.between((self, real) -> broken.apply(real)));
  }

  /** The invariants that it breaks. */
  public List<Invariant> breaks() {
    return breaks;
  }

  /** Whether a run with this bug has found it, given how that run failed, if it did. */
  public boolean isFoundBy(@Nullable Failure failure) {
    return failure != null && breaks.contains(failure.invariant());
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
