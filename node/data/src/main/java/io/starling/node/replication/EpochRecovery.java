package io.starling.node.replication;

import io.starling.antientropy.sync.SyncChannel;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMode;
import io.starling.antientropy.sync.SyncOutcome;
import io.starling.antientropy.sync.SyncOutput;
import io.starling.antientropy.sync.TargetSession;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.keyspace.PagedValueCheck;
import io.starling.node.lease.HeldLease;
import io.starling.node.replication.MergePlan.Source;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view change: before serving, a new primary merges the copies of a majority into its own.
 *
 * <pre>
 * GATHERING -> PULLING:   a majority of non-suspect copies has replied; failing that, all members
 *                         except those whose loss an operator accepted. If every copy is lost,
 *                         an operator must accept that first ({@link TotalLoss})
 * PULLING   -> GATHERING: a pull failed; retried after a pause, since space may be short
 * PULLING   -> leader:    the copies of the {@link MergePlan} are merged, and checked if need be
 * </pre>
 *
 * Copies with the highest base epoch are pulled first. The local copy then takes that base: its
 * entries from earlier epochs that the source lacks were never acknowledged. If the local copy is
 * suspect and the others suffice, this applies to all of its entries.
 */
final class EpochRecovery implements Role {
  private final Replica owner;
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final Configuration configuration;
  private final HeldLease lease;
  private final TreeMap<NodeId, CopySummary> summaries = new TreeMap<>();
  private final Deque<Source> toPull = new ArrayDeque<>();
  private boolean gathering = true;
  private boolean brokenOff;
  private boolean totalLossAccepted;

  /** Whether the own copy is being marked, before it is changed. */
  private boolean marking;

  private long gatherAtNanos;
  private long highestBase;
  private long ownBase;
  private @Nullable PagedValueCheck check;
  private Completeness duringMerge = Completeness.COMPLETE;
  private @Nullable TargetSession pull;
  private @Nullable NodeId pulledFrom;

  EpochRecovery(Replica owner, ReplicaContext context) {
    this.owner = owner;
    this.replica = owner.state();
    this.context = context;
    this.configuration = replica.configuration();
    this.lease = new HeldLease(configuration.othersThan(context.self()), true);
    this.gatherAtNanos = context.nanos();
    context.requestLeases(replica.segment());
  }

  /**
   * The members whose lease it wants already, lest they take over while it merges. None if it finds
   * no majority, or no room for the merge: another member may find them.
   */
  @Override
  public List<NodeId> grantorsToAsk() {
    long timeout = 4 * context.settings().lease().grantedNanos();
    boolean hopeless =
        (gathering || brokenOff)
            && !awaitsAcceptance()
            && context.nanos() - owner.adoptedAtNanos() > timeout;
    List<NodeId> others = configuration.othersThan(context.self());
    return hopeless || replica.isWedged() || context.abdicatesTo(others, configuration)
        ? List.of()
        : others;
  }

  /** It serves nothing yet, but what is lent now it need not ask for then. */
  @Override
  public void leaseGrantedBy(NodeId member, long trustedUntilNanos) {
    lease.grantedBy(member, trustedUntilNanos);
  }

  @Override
  public void tick() {
    if (replica.isWedged()) {
      return;
    }
    if (brokenOff) {
      gatherAgainIfDue();
    } else if (gathering) {
      askMembers();
      mergeIfEnough();
    } else {
      TargetSession session = pull;
      if (session != null) {
        session.tick(context.nanos());
      } else if (!marking) {
        pullNext();
      }
    }
  }

  private void gatherAgainIfDue() {
    if (context.nanos() - gatherAtNanos >= 0) {
      owner.restartRecovery();
    }
  }

  private void askMembers() {
    if (context.nanos() - gatherAtNanos < 0) {
      return;
    }
    gatherAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
    for (NodeId member : configuration.othersThan(context.self())) {
      if (!summaries.containsKey(member)) {
        context.output().send(member, new Gather(configuration));
      }
    }
  }

  @Override
  public void receive(NodeId from, ReplicaMessage message) {
    if (replica.isWedged()) {
      return;
    }
    if (message instanceof CopySummary summary && configuration.hasMember(from)) {
      if (gathering) {
        summaries.put(from, summary);
        mergeIfEnough();
      }
    } else if (message instanceof Sync step
        && step.step() instanceof SyncMessage.ToTarget toTarget) {
      TargetSession session = pull;
      if (session != null) {
        session.received(toTarget, context.nanos());
      }
    } else if (message instanceof VersionsWanted wanted) {
      FollowerReadValidator.refuseAll(replica, context, from, wanted);
    }
  }

  private void mergeIfEnough() {
    long unsuspected =
        summaries.values().stream().filter(summary -> !summary.suspect()).count()
            + (isOwnSuspect() ? 0 : 1);
    if (unsuspected >= configuration.majority()) {
      merge(/* suspectsCount= */ false);
    } else if (hasHeardAll() && !awaitsAcceptance()) {
      if (!totalLossAccepted && lostCopies() >= configuration.majority()) {
        context
            .output()
            .happened(
                new ReplicaEvent.MostCopiesLost(configuration.segment(), configuration.epoch()));
      }
      merge(/* suspectsCount= */ true);
    }
  }

  private boolean hasHeardAll() {
    return configuration.othersThan(context.self()).stream().allMatch(this::isKnownOrLost);
  }

  private long lostCopies() {
    return summaries.values().stream().filter(CopySummary::lost).count()
        + (replica.marks().lost() ? 1 : 0);
  }

  /** Whether every copy is lost, so that opening would present the segment as empty. */
  boolean awaitsAcceptance() {
    return gathering && !totalLossAccepted && lostCopies() == summaries.size() + 1 && hasHeardAll();
  }

  /** See {@link TotalLoss#accept}. */
  boolean acceptTotalLoss() {
    boolean pending = awaitsAcceptance();
    totalLossAccepted |= pending;
    return pending;
  }

  private boolean isOwnSuspect() {
    return replica.marks().suspect() || UndoneFlush.isHalfDone(replica);
  }

  private boolean isKnownOrLost(NodeId member) {
    return summaries.containsKey(member)
        || context.losses().isAccepted(member, configuration.segment());
  }

  /**
   * Settles whose copies are merged. If no majority is beyond suspicion every member's copy counts:
   * what was acknowledged is on at least one of them.
   */
  private void merge(boolean suspectsCount) {
    gathering = false;
    long restored = suspectsCount ? baseLostToDamage() : 0;

    List<Source> counted = new ArrayList<>();
    summaries.forEach((member, summary) -> {
      if (suspectsCount || !summary.suspect()) {
        counted.add(held(member, summary, restored));
      }
    });
    if (suspectsCount || !isOwnSuspect()) {
      counted.add(held(context.self(), replica.local().summary(), restored));
    }
    MergePlan plan = plan(MergePlan.withoutOutdated(counted), suspectsCount);
    ownBase = plan.ownBase();
    highestBase = plan.highestBase();
    duringMerge = plan.duringMerge();
    check =
        plan.yieldsPrefix() ? null : new PagedValueCheck(replica.ownCopy(), configuration.epoch());
    toPull.addAll(plan.sources());
    pullNext();
  }

  private MergePlan plan(List<Source> counted, boolean suspectsCount) {
    if (!replica.order().isEnforced()) {
      return MergePlan.unordered(context.self(), counted);
    }
    long lastOpened = counted.stream().mapToLong(Source::base).max().orElse(0);
    boolean mayBeSnapshots = configuration.wasRestartedSince(lastOpened);
    return suspectsCount
        ? MergePlan.ofSuspects(
            context.self(),
            counted,
            counted.size() == configuration.members().size(),
            mayBeSnapshots)
        : MergePlan.ofMajority(context.self(), counted, mayBeSnapshots);
  }

  private static Source held(NodeId member, CopySummary summary, long restored) {
    return new Source(
        member, summary, Math.max(summary.base(), Math.min(summary.formerBase(), restored)));
  }

  /**
   * The base that a majority had reached, if damage has taken it from all of them; otherwise 0.
   * They count with it again, or a member that was away would have the highest base and bring back
   * keys whose tombstones were purged without it ({@link TombstonePurge}).
   */
  private long baseLostToDamage() {
    long reached =
        Stream.concat(
                Stream.of(replica.marks().formerBase()),
                summaries.values().stream().map(CopySummary::formerBase))
            .sorted(Comparator.reverseOrder())
            .skip(configuration.majority() - 1L)
            .findFirst()
            .orElse(0L);
    boolean survives =
        replica.marks().base() >= reached
            || summaries.values().stream().anyMatch(each -> each.base() >= reached);
    return survives ? 0 : reached;
  }

  private void pullNext() {
    while (!toPull.isEmpty() && isEqual(toPull.getFirst())) {
      ownBase = Math.max(ownBase, toPull.removeFirst().base());
    }
    if (toPull.isEmpty() && check == null) {
      leadIfSound();
    } else if (duringMerge != Completeness.COMPLETE && !replica.order().allowsGaps(duringMerge)) {
      marking = true;
      replica.order().allowGaps(duringMerge, this::markedIncomplete);
    } else if (toPull.isEmpty()) {
      checkValues();
    } else if (context.permits().tryAcquire(toPull.getFirst().member())) {
      pullMarked(toPull.removeFirst());
    }
  }

  /** One step per tick. Damage ends it: the merge starts over once that is forgotten. */
  private void checkValues() {
    PagedValueCheck running = check;
    if (running == null || replica.damage().exists() || !running.step()) {
      return;
    }
    check = null;
    context
        .output()
        .happened(
            new ReplicaEvent.OpenedIncomplete(
                replica.segment(),
                configuration.epoch(),
                running.dropped(),
                running.droppedKeys()));
    leadIfSound();
  }

  private void markedIncomplete() {
    if (marking) {
      marking = false;
      tick();
    }
  }

  /** A copy of a higher base may undo a flush that nobody committed ({@link UndoneFlush}). */
  private void pullMarked(Source held) {
    Version floor = replica.ownCopy().floor();
    boolean givesWay =
        ownBase == SyncMode.Merge.NOTHING || (ownBase < highestBase && floor.epoch() < highestBase);
    pulledFrom = held.member();
    if (!givesWay || !floor.isAfter(held.summary().floor())) {
      pull(held);
      return;
    }
    marking = true;
    UndoneFlush.begin(
        replica,
        () -> {
          if (marking) {
            marking = false;
            pull(held);
          }
        });
  }

  /** What is known to be damaged is forgotten first, and merged once more. */
  private void leadIfSound() {
    if (!replica.damage().exists()) {
      long root = replica.ownCopy().root();
      owner.lead(
          lease,
          summaries.entrySet().stream()
              .filter(each -> each.getValue().root() == root)
              .map(Map.Entry::getKey)
              .toList());
    }
  }

  private boolean isEqual(Source held) {
    return held.summary().root() == replica.ownCopy().root();
  }

  private void pull(Source held) {
    TargetSession session =
        TargetSession.pull(
            new SyncChannel(context.nextId(), context.settings().sync(), new Output(held)),
            replica.ownCopy(),
            new SyncMode.Merge(ownBase, held.base(), highestBase),
            held.summary().root());
    pull = session;
    session.start(context.nanos());
  }

  private void finished(Source held, SyncOutcome outcome) {
    pull = null;
    releasePermit();
    if (outcome instanceof SyncOutcome.Merged) {
      ownBase = Math.max(ownBase, held.base());
      pullNext();
    } else {
      brokenOff = true;
      gatherAtNanos = context.nanos() + context.settings().resendAfter().toNanos();
    }
  }

  private void releasePermit() {
    NodeId member = pulledFrom;
    if (member != null) {
      pulledFrom = null;
      context.permits().release(member);
    }
  }

  @Override
  public void copyChanged() {
    owner.restartRecovery();
  }

  /** The connection to a node broke: what was under way with it is lost. */
  @Override
  public void disconnected(NodeId peer) {
    TargetSession session = pull;
    if (session != null && peer.equals(pulledFrom)) {
      session.cancel();
    }
  }

  @Override
  public void end(String reason) {
    releasePermit();
    pull = null;
    marking = false;
  }

  private final class Output implements SyncOutput {
    private final Source held;

    Output(Source held) {
      this.held = held;
    }

    @Override
    public void send(SyncMessage message) {
      ReplicaMessage step = replica.syncMessage(message);
      if (message instanceof SyncMessage.SyncFrameReceived && context.output().isDiskBacklogged()) {
        context.output().whenLogDurable(() -> context.output().send(held.member(), step));
      } else {
        context.output().send(held.member(), step);
      }
    }

    @Override
    public void finished(SyncOutcome outcome) {
      EpochRecovery.this.finished(held, outcome);
    }
  }
}
