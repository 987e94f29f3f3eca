package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.stream.FrameCodec;
import io.starling.antientropy.sync.SourceCopy;
import io.starling.antientropy.sync.SourceSession;
import io.starling.antientropy.sync.SyncChannel;
import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.antientropy.sync.SyncMessage.BulkOffer;
import io.starling.antientropy.sync.SyncMessage.BulkProgress;
import io.starling.antientropy.sync.SyncMessage.PullRequest;
import io.starling.antientropy.sync.SyncMessage.SyncAbort;
import io.starling.antientropy.sync.SyncMessage.SyncFrame;
import io.starling.antientropy.sync.SyncMessage.SyncFrameReceived;
import io.starling.antientropy.sync.SyncMessage.SyncOffer;
import io.starling.antientropy.sync.SyncOutcome;
import io.starling.antientropy.sync.SyncOutput;
import io.starling.antientropy.sync.TargetSession;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.StoreExtent;
import io.starling.storage.segment.StoreFullException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A follower's side of synchronisation: its copy is made equal to the primary's, or shown to a
 * primary that opens. One session of each kind at a time: the primary's latest.
 */
final class FollowerSync {
  private final ReplicaState replica;
  private final ReplicaContext context;
  private final FollowerAppends appends;
  private final BulkSender sender;
  private @Nullable BulkReceiver bulk;

  /** The latest write that a bulk transfer may have acknowledged and then discarded. */
  private Version acknowledgedInBulk = Version.ZERO;

  private @Nullable TargetSession target;
  private @Nullable SourceSession source;

  /** The offer for which a file is being made. */
  private @Nullable SyncOffer prepared;

  /** The offer that is accepted as soon as the copy is marked. */
  private @Nullable SyncOffer marking;

  /** What the copy took at its primary when it was last offered. */
  private long offeredBytes;

  private int lastFrameBytes;
  private long sourceSyncId;
  private long targetSyncId;

  FollowerSync(ReplicaState replica, ReplicaContext context, FollowerAppends appends) {
    this.appends = appends;
    this.replica = replica;
    this.context = context;
    this.sender = new BulkSender(replica, context);
  }

  /** Whether the copy is being made equal, or has just been and awaits the disk. */
  boolean isReceiving() {
    return marking != null
        || (target != null && (!target.isOver() || replica.order().position() != null));
  }

  /** Takes a write for a learner that has no copy yet; false if none is being filled. */
  boolean appendInBulk(Append append) {
    BulkReceiver receiver = bulk;
    Version version = append.write().version();
    if (receiver == null) {
      return false;
    }
    if (version.isAfter(acknowledgedInBulk)) {
      acknowledgedInBulk = version;
    }
    receiver.append(append);
    return true;
  }

  /**
   * Takes a step of the primary, or of a bulk transfer. A wedged member takes part in no session:
   * that would acknowledge.
   */
  void receive(NodeId from, SyncMessage message) {
    if (bulk != null && bulk.syncId() == message.syncId()) {
      bulk.receive(message);
      return;
    }
    if (!from.equals(replica.configuration().primary())) {
      sender.receive(from, message);
      return;
    }
    if (replica.isWedged() || replica.damage().exists()) {
      return;
    }
    if (message instanceof BulkOffer offer) {
      fetch(from, offer);
    } else if (message instanceof PullRequest request) {
      show(from, request);
    } else if (message instanceof SyncMessage.ToTarget toTarget) {
      beMadeEqual(from, toTarget);
    }
    SourceSession showing = source;
    if (showing != null && message instanceof SyncMessage.ToSource toSource) {
      showing.received(toSource, context.nanos());
    }
  }

  private void show(NodeId primary, PullRequest request) {
    if (source != null && sourceSyncId == request.syncId()) {
      return;
    }
    SourceSession session =
        SourceSession.answer(
            channel(request.syncId(), primary, this::shown),
            SourceCopy.atRest(replica.local().open(), replica.damage()::found));
    source = session;
    sourceSyncId = request.syncId();
    session.start(context.nanos());
    if (replica.order().isIncomplete()) {
      // No complete copy may hold these entries, so the merge must be repeatable after a power
      // loss.
      context.output().whenLogDurable(() -> {});
    }
  }

  private void beMadeEqual(NodeId primary, SyncMessage.ToTarget message) {
    if (message instanceof SyncOffer offer && isNew(offer)) {
      if (replica.copy() != null || replica.isMember()) {
        acceptMarked(primary, offer, replica.local().open());
      } else {
        prepare(primary, offer);
      }
      return;
    }
    TargetSession session = target;
    if (session != null) {
      if (message instanceof SyncFrame frame && !replica.isMember()) {
        lastFrameBytes = FrameCodec.expandedLength(frame.bytes());
      }
      session.received(message, context.nanos());
    }
  }

  private boolean isNew(SyncOffer offer) {
    return offer.round() == 0 && (target == null || offer.syncId() != targetSyncId);
  }

  /** A copy that is about to change is marked incomplete first. */
  private void acceptMarked(NodeId primary, SyncOffer offer, SegmentCopy copy) {
    if (offer.equals(marking)) {
      return;
    }
    copy.finishPurge();
    if (offer.root() != copy.root() && !replica.order().allowsGaps(Completeness.CATCHING_UP)) {
      marking = offer;
      replica
          .order()
          .allowGaps(
              Completeness.CATCHING_UP,
              () -> ifStillWanted(offer, copy, () -> acceptMarked(primary, offer, copy)));
    } else if (offer.unsettled() && copy.floor().isAfter(offer.floor())) {
      // A primary that opens may undo a flush that nobody committed.
      marking = offer;
      target = null;
      UndoneFlush.begin(
          replica, () -> ifStillWanted(offer, copy, () -> accept(primary, offer, copy)));
    } else {
      accept(primary, offer, copy);
    }
  }

  private void ifStillWanted(SyncOffer offer, SegmentCopy copy, Runnable next) {
    if (!offer.equals(marking)) {
      return;
    }
    marking = null;
    if (!replica.isWedged() && !replica.damage().exists() && replica.copy() == copy) {
      appends.tick();
      next.run();
    }
  }

  private void accept(NodeId primary, SyncOffer offer, SegmentCopy copy) {
    TargetSession begun =
        TargetSession.accept(
            channel(offer.syncId(), primary, outcome -> madeEqual(primary, outcome)), copy);
    target = begun;
    marking = null;
    targetSyncId = offer.syncId();
    begun.start(context.nanos());
    begun.received(offer, context.nanos());
  }

  private void fetch(NodeId primary, BulkOffer offer) {
    if (replica.copy() != null || replica.isMember()) {
      context
          .output()
          .send(
              primary,
              replica.syncMessage(new BulkProgress(offer.syncId(), 0, 0, /* done= */ true)));
    } else if (admit(primary, offer, offer.extent())) {
      prepared = null;
      bulk = new BulkReceiver(replica, context, offer, () -> bulk = null);
      bulk.start();
    }
  }

  private void prepare(NodeId primary, SyncOffer offer) {
    if (!offer.equals(prepared) && admit(primary, offer, offer.extent())) {
      prepared = offer;
      context
          .output()
          .prepareLoad(replica.segment(), offer.extent(), load -> begin(primary, offer, load));
    }
  }

  /** A learner's new copy needs a reservation and a turn. Without them the offer is refused. */
  private boolean admit(NodeId primary, SyncMessage offer, StoreExtent extent) {
    if (bulk != null) {
      bulk.interrupt();
      refuse(primary, offer, SyncFailure.TARGET_BUSY);
    } else if (!context.admits(replica.segment())) {
      refuse(primary, offer, SyncFailure.NOT_ADMITTED);
    } else if (replica.record().describesDroppedCopy()
        || !context.moveBudget().mayAccept()
        || !context.loadTurns().tryTake(extent.bytes())) {
      refuse(primary, offer, SyncFailure.TARGET_BUSY);
    } else {
      offeredBytes = extent.bytes();
      return true;
    }
    return false;
  }

  /** Begins, unless something else became of this node, or of the session, meanwhile. */
  private void begin(NodeId primary, SyncOffer offer, PreparedLoad load) {
    boolean wanted = offer.equals(prepared) && !replica.isWedged() && !replica.damage().exists();
    if (offer.equals(prepared)) {
      prepared = null;
    }
    if (!wanted || replica.copy() != null || replica.isMember()) {
      load.discard();
    } else if (!context.admits(replica.segment())) {
      load.discard();
      refuse(primary, offer, SyncFailure.NOT_ADMITTED);
    } else {
      try {
        accept(primary, offer, replica.local().beginLoad(load.begin()));
      } catch (StoreFullException full) {
        refuse(primary, offer, SyncFailure.TARGET_FULL);
      }
    }
  }

  private void refuse(NodeId primary, SyncMessage offer, SyncFailure reason) {
    context.output().send(primary, replica.syncMessage(new SyncAbort(offer.syncId(), reason)));
  }

  private SyncChannel channel(long syncId, NodeId primary, Consumer<SyncOutcome> finished) {
    return new SyncChannel(syncId, context.settings().sync(), new Output(primary, finished));
  }

  void tick() {
    SegmentCopy copy = replica.copy();
    if (copy != null) {
      context.cleanup().continuePurge(replica.segment(), copy, context.nanos());
    }
    TargetSession becomingEqual = target;
    if (becomingEqual != null) {
      becomingEqual.tick(context.nanos());
    }
    sender.tick();
    if (bulk != null) {
      bulk.tick();
    }
    boolean loads =
        bulk != null || prepared != null || (becomingEqual != null && !becomingEqual.isOver());
    if (loads && !replica.isMember()) {
      context.loadTurns().holds(offeredBytes);
    }
    SourceSession showing = source;
    if (showing != null) {
      showing.tick(context.nanos());
    }
  }

  boolean hasWork() {
    return prepared != null
        || bulk != null
        || sender.hasWork()
        || marking != null
        || (target != null && !target.isOver())
        || (source != null && !source.isOver());
  }

  /**
   * The epoch is over: a session that was cut leaves a copy that is whole, only not known equal.
   */
  void end() {
    sender.end();
    if (bulk != null) {
      bulk.discard();
    }
    target = null;
    source = null;
    prepared = null;
    marking = null;
    finishPurge(replica);
  }

  /** The next epoch begins by comparing roots, and would transfer every leaf that is not swept. */
  static void finishPurge(ReplicaState replica) {
    SegmentCopy copy = replica.copy();
    if (copy != null) {
      replica.damage().tryRun(copy::finishPurge);
    }
  }

  private void shown(SyncOutcome outcome) {
    if (outcome.equals(new SyncOutcome.Failed(SyncFailure.SOURCE_DAMAGED))) {
      replica.damage().foundDifference();
    }
  }

  private void madeEqual(NodeId primary, SyncOutcome outcome) {
    if (outcome instanceof SyncOutcome.MadeEqual equal
        && !acknowledgedInBulk.isAfter(equal.marker())) {
      appends.madeEqual(equal.marker());
      replica
          .local()
          .markEqual(
              replica.configuration().epoch(),
              () -> {
                if (!replica.isWedged()) {
                  replica.local().setEqualLearner(true);
                  context.output().send(primary, replica.syncMessage(equal.reply()));
                }
              });
    }
  }

  private final class Output implements SyncOutput {
    private final NodeId primary;
    private final Consumer<SyncOutcome> finished;
    private final long epoch = replica.configuration().epoch();

    Output(NodeId primary, Consumer<SyncOutcome> finished) {
      this.primary = primary;
      this.finished = finished;
    }

    @Override
    public void send(SyncMessage message) {
      if (message instanceof SyncFrameReceived && context.output().isDiskBacklogged()) {
        context.output().whenLogDurable(() -> sendInTime(message));
      } else if (message instanceof SyncFrameReceived && !replica.isMember()) {
        context
            .moveBudget()
            .acknowledge(lastFrameBytes, () -> sendInTime(message), context.nanos());
      } else {
        context.output().send(primary, replica.syncMessage(message));
      }
    }

    /** What was held back is said only as long as it is true: in the epoch that it is of. */
    private void sendInTime(SyncMessage message) {
      if (replica.configuration().epoch() == epoch) {
        context.output().send(primary, replica.syncMessage(message));
      }
    }

    @Override
    public void finished(SyncOutcome outcome) {
      finished.accept(outcome);
    }
  }
}
