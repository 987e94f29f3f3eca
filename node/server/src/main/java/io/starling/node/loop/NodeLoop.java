package io.starling.node.loop;

import io.netty.channel.EventLoop;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.forwarding.AdmissionQueue;
import io.starling.node.forwarding.RequestDispatcher;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.load.HotSegments.Hot;
import io.starling.node.load.LoopMeasure;
import io.starling.node.replication.CopyComparison;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ReadShare;
import io.starling.node.routing.ReadShares;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.RunReceiver;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.node.shard.Shard;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.buffer.WriteBehind;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.journal.JournalBuffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One event loop's share of a node: its shard on real clocks, disk and connections, and the
 * requests for it. Everything here runs in the event loop, but for {@link #run}.
 */
public final class NodeLoop {
  private static final long SLEEP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(150);

  /** So that no process ever comes to the last number. */
  private static final int FIRST_ID_SHIFT = 16;

  /** Ticks of the loop to one of its segments: hundreds of them are woken each time. */
  private static final int SHARD_TICKS = 2;

  private static final int SNAPSHOT_MILLIS = 200;
  private static final int MEASURE_MILLIS = 1000;

  private final EventLoop eventLoop;
  private final LoopContext context;
  private final LoopPlace place;
  private final PeerSender peers;
  private final WriteBehind buffer;
  private final JournalBuffer journal;
  private final Shard shard;
  private final RequestDispatcher dispatcher;
  private final LoopTransactions transactions;
  private final BugGuard bugs;
  private final Inbox inbox;
  private final AdmissionQueue admission;
  private final ShardOutput output;
  private final TransitionLog log = new TransitionLog();
  private final LoopMeter meter;
  private final SealMeter seals;
  private final LoopRequests requests;
  private final LoopMail mail;
  private final ReadShares readShares = new ReadShares();
  private volatile Hot hotSegments = Hot.NONE;
  private final LoopTimer ticker;
  private final Period snapshotPeriod;
  private final Period measurePeriod;
  private volatile List<SegmentSnapshot> snapshot = List.of();
  private boolean triesAgain;
  private int ticks;

  /**
   * @param place which of the node's loops this is
   */
  public NodeLoop(
      EventLoop eventLoop, LoopContext context, LoopPlace place, RandomGenerator random) {
    this.eventLoop = eventLoop;
    this.context = context;
    this.place = place;
    this.ticker = new LoopTimer(eventLoop, this::tickOrFail);
    this.snapshotPeriod = new Period(SNAPSHOT_MILLIS, now().monotonicNanos());
    this.measurePeriod = new Period(MEASURE_MILLIS, now().monotonicNanos());
    LoopBuffers buffers = context.disk().attach(place, eventLoop, context.clock().monotonicNanos());
    this.buffer = buffers.stores();
    this.journal = buffers.journal();
    PeerTransport transport = context.transport().forLoop(place.loop());
    OutgoingNotices notices = new OutgoingNotices(place.self(), context, transport, eventLoop);
    this.peers =
        new PeerSender(
            transport,
            eventLoop,
            context.services().level(),
            () -> {
              journal.flush();
              notices.flush();
            });
    RequestDeadline deadline =
        new RequestDeadline(
            context.replicas().lease().length(),
            context.clock()::monotonicNanos,
            this::isReplicated);
    LoopServices services =
        new LoopServices(
            context.services(), eventLoop, deadline, context.clock(), journal::flush, notices);
    this.output =
        new LoopOutput(
            eventLoop,
            peers,
            context.disk(),
            buffer,
            journal,
            new JournalSyncs(eventLoop, journal, context.disk().thread()),
            services,
            this::endTurn,
            this::happened,
            new CopyThread(eventLoop));
    this.shard =
        new Shard(
            place,
            context.replicas(),
            output,
            random,
            context.quota().ofLoop(place.loop()),
            context.clock().now());
    this.seals = new SealMeter(context.metrics().of(eventLoop).seals());
    this.bugs = new BugGuard(place.loop());
    this.transactions =
        new LoopTransactions(
            shard,
            services,
            new LoopWorkers(eventLoop, services, bugs),
            context.clock(),
            random.nextLong(),
            ticker::wake);
    this.dispatcher =
        new RequestDispatcher(
            new DispatcherContext(
                place.self(),
                shard,
                peers,
                output,
                seals,
                transactions,
                context.clock(),
                context.services().level(),
                segment -> hotSegments.all().contains(segment),
                this::tryAgainSoon),
            context.dispatcher(),
            // An answer to the process before this one must not pass for one to a request of this.
            place.loop() + place.loopCount() * (random.nextLong() >>> FIRST_ID_SHIFT),
            place.loopCount(),
            context.metrics().of(eventLoop).forwards());

    this.admission =
        new AdmissionQueue(new LoopAdmission(shard, dispatcher, eventLoop, this::admitDelayed));
    services.reportWorkTo(admission);
    this.inbox = new Inbox(eventLoop, context.clock()::now, shard::copy, shard::isOpen, bugs::met);

    SegmentTimer timer =
        new SegmentTimer(context.metrics().segments(), context.clock()::monotonicNanos);
    this.requests = new LoopRequests(shard, dispatcher, admission, services, timer, bugs);
    this.mail = new LoopMail(eventLoop, journal::flush);
    this.meter =
        new LoopMeter(
            place.loop(),
            context.metrics().of(eventLoop).chains(),
            services.timer(),
            LoopTimer.TICK_NANOS,
            now().monotonicNanos(),
            context.clock());
  }

  /** Adds a segment before {@link #start}; in the event loop. */
  public void add(SegmentRecord record, boolean hasCopy) {
    shard.add(record, hasCopy);
  }

  /** Begins to take part, in the event loop: all known segments were added. */
  public void start() {
    shard.start(now());
    ticker.start();
  }

  /** Takes no further part; in the event loop. */
  public void stop() {
    buffer.stop();
    ticker.stop();
  }

  /** Whether the calling thread is this loop's. */
  boolean isCurrent() {
    return eventLoop.inEventLoop();
  }

  /** Runs something in this loop: now if this is the thread of the loop, otherwise soon. */
  public void run(Runnable task) {
    if (eventLoop.inEventLoop()) {
      task.run();
    } else {
      eventLoop.execute(task);
    }
  }

  public EventLoop eventLoop() {
    return eventLoop;
  }

  /** The segments of this loop; to be looked at in the event loop only. */
  public Shard shard() {
    return shard;
  }

  public LoopTransactions transactions() {
    return transactions;
  }

  /** Serves a request; the reply comes in this loop. */
  void serve(SegmentRequest request, ReplyReceiver reply) {
    ticker.wake();
    inbox.add(request, now -> requests.serve(request, reply, now));
  }

  /** The same for some requests of a run. */
  void serve(RequestRun run, long which, RunReceiver replies) {
    ticker.wake();
    inbox.add(requests.input(run, which, replies), Long.bitCount(which), run.mayWrite());
  }

  void receive(PeerBatch batch) {
    ticker.wake();
    inbox.add(batch, batch.steps(), /* mayWrite= */ true);
  }

  /** Serves the requests that wait for more to arrive. */
  void takeWaiting() {
    inbox.takeAll();
  }

  /** Must precede whatever leaves this loop and may show a write of it. */
  void writeJournal() {
    journal.flush();
  }

  /** Runs a task in a loop: now if that is this one, otherwise with the others of this turn. */
  void post(NodeLoop to, Runnable task) {
    if (to == this) {
      task.run();
    } else {
      mail.post(to, task);
    }
  }

  void runGuarded(Runnable task) {
    bugs.run(task);
  }

  QueueDetector queue() {
    return meter.queue();
  }

  LoopRequests requests() {
    return requests;
  }

  void receive(NodeId from, AgreementMessage message) {
    shard.receive(from, message, nextInTurn());
  }

  void receive(NodeId from, ReplicaMessage message) {
    if (message instanceof ReplicaMessage.Append
        || message instanceof ReplicaMessage.AppendDelta
        || message instanceof ReplicaMessage.Appended) {
      receive(new PeerBatch(this, from).add(message));
    } else {
      Now now = nextInTurn();
      shard.receive(from, message, now);
      dispatcher.goOn(now);
    }
  }

  void receive(NodeId from, LeaseMessage message) {
    shard.receive(from, message, nextInTurn());
  }

  void receive(NodeId from, ForwardMessage message) {
    receive(new PeerBatch(this, from).add(message));
  }

  /** A large message of a peer has arrived; for any thread. */
  void noteBulkTraffic() {
    dispatcher.timeouts().noteBulkTraffic();
  }

  void warnedOfPause(NodeId peer) {
    shard.warnedOfPause(peer, nextInTurn());
  }

  void disconnected(NodeId peer) {
    Now now = nextInTurn();
    shard.disconnected(peer, now);
    dispatcher.disconnected(peer, now);
  }

  /** The time of a step that waits for no others, and overtakes none. */
  private Now nextInTurn() {
    inbox.takeAll();
    return now();
  }

  /** An operator gives up a node, for one segment or for all. */
  public void acceptLoss(NodeId node, OptionalInt segment) {
    shard.acceptLoss(node, segment);
  }

  /** Compares the copies of a segment of this loop; in the event loop, where the answers come. */
  public OptionalInt compareCopies(int segment, CopyComparison.Listener listener) {
    return shard.compareCopies(segment, listener, now());
  }

  /** A scan of a copy of this loop has passed over a damaged entry. */
  public void foundDamaged(int segment, Key key) {
    shard.foundDamaged(segment, key);
  }

  /** Adopts a configuration that came by gossip. */
  public void learn(Configuration decided) {
    shard.learn(decided, now());
  }

  /** By how much a turn of this loop came too late, at most, since this was last asked. */
  public double takeLagMillis() {
    return meter.takeLateNanos() / 1e6;
  }

  /** Copies of these segments, and of no others, may come to this node. */
  public void admit(SortedSet<Integer> segments) {
    shard.admit(segments);
  }

  /** Where segments should be. */
  public void setTargets(SortedMap<Integer, TargetConfiguration> targets) {
    shard.setTargets(targets, now());
  }

  /**
   * A loop that cannot go on must not go on answering: the others take over from a node that stops.
   */
  private long tickOrFail() {
    try {
      return letTimePass();
    } catch (RuntimeException | Error failure) {
      context.listener().failed(failure);
      throw failure;
    }
  }

  /** Returns the nanoseconds until the next tick. */
  private long letTimePass() {
    Now now = now();
    long late = meter.ticked(now.monotonicNanos(), admission.isPacing() || transactions.isPacing());
    if (queue().clientsWait()) {
      shard.waitingClients().noteHere(now.monotonicNanos());
    }
    dispatcher.timeouts().tickedLate(late, now.monotonicNanos());
    if (dispatcher.timeouts().hadBulkTrafficSinceTick()) {
      shard.noteBulkTraffic();
    }
    boolean shardTicks = ticks++ % SHARD_TICKS == 0;
    if (shardTicks) {
      bugs.run(() -> shard.tick(now));
    }
    bugs.run(() -> dispatcher.tick(now));
    bugs.run(() -> transactions.tick(now.monotonicNanos()));
    bugs.run(() -> buffer.tick(now.monotonicNanos()));
    bugs.run(() -> maintainStores(now));
    if (snapshotPeriod.take(now.monotonicNanos())) {
      bugs.run(this::tell);
      if (meter.findsChange(shard, now.monotonicNanos())) {
        measurePeriod.advanceTo(now.monotonicNanos());
      }
    }
    if (measurePeriod.take(now.monotonicNanos())) {
      bugs.run(() -> meter.take(shard, dispatcher, now, context.listener()::loadChanged));
    }
    return shardTicks ? sleepIfIdle() : LoopTimer.TICK_NANOS;
  }

  private long sleepIfIdle() {
    boolean busy = ticker.takeInput() || dispatcher.outstanding() > 0 || transactions.hasWork();
    long nanos = busy || buffer.hasWork() ? 0 : shard.sleep(SLEEP_NANOS_MAX, ticker::wake);
    if (nanos == 0) {
      return LoopTimer.TICK_NANOS;
    }
    ticks = 0;
    meter.sleeps(nanos);
    return nanos;
  }

  private void maintainStores(Now now) {
    if (context.disk().maintainStores(place.loop(), place.loopCount(), now.monotonicNanos())) {
      ticker.wake();
    }
  }

  private void admitDelayed() {
    bugs.run(() -> admission.nextTurn(now()));
  }

  /** What came in together was taken together. */
  private void endTurn() {
    shard.endTurn(now());
  }

  private void tell() {
    log.flush();
    snapshot = shard.snapshots();
    readShares.spread(SpreadReaders.of(hotSegments, shard, now()));
  }

  /** The segments of this loop as they were a moment ago; for any thread. */
  public List<SegmentSnapshot> snapshot() {
    return snapshot;
  }

  /** What this loop was asked and how it kept up, until a second ago; for any thread. */
  public LoopMeasure measure() {
    return meter.last();
  }

  /** Those who wait for a segment that is served again wait for no tick; once for all of a turn. */
  private void tryAgainSoon() {
    if (!triesAgain) {
      triesAgain = true;
      eventLoop.execute(() -> {
        triesAgain = false;
        bugs.run(() -> dispatcher.tryAgain(now()));
      });
    }
  }

  /** From now on reads of these segments are answered from the copy here, if there is one. */
  void spreadReads(Hot segments) {
    hotSegments = segments;
  }

  /** Which reads of a segment of this loop others may answer; for any thread. */
  @Nullable ReadShare readShare(int segment) {
    return readShares.find(segment);
  }

  private void happened(ReplicaEvent event) {
    log.note(event);
    seals.note(event, now().monotonicNanos());
    if (event instanceof ReplicaEvent.Opened || event instanceof ReplicaEvent.SuccessorOpened) {
      tryAgainSoon();
    } else if (event instanceof ReplicaEvent.TakingOver taking
        && !taking.silentPrimary().equals(place.self())) {
      context.metrics().of(eventLoop).failovers().increment();
    } else if (event instanceof ReplicaEvent.ReadsShared shared) {
      readShares.set(shared.segment(), shared.with(), shared.percent());
    } else if (event instanceof ReplicaEvent.Adopted(Configuration decided)) {
      dispatcher.adopted(decided.segment(), decided.primary(), now());
    }
    context.listener().happened(event);
  }

  private Now now() {
    return context.clock().now();
  }

  private boolean isReplicated() {
    return shard.replicas().stream().anyMatch(each -> each.configuration().members().size() > 1);
  }
}
