package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.services.SimulatedServices;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.assignment.AssignmentExchange;
import io.starling.gossip.assignment.AssignmentMap;
import io.starling.gossip.assignment.AssignmentMessage;
import io.starling.gossip.assignment.AssignmentOutput;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.maintenance.MaintenanceStatus;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.routing.Levels.FollowerRead;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.node.transaction.TransactionRunner;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One process of a node: a shard with what a real node puts around it, on simulated outlets. While
 * the machine is paused, what comes in waits, in order.
 */
public final class NodeProcess {
  private static final Duration JOURNAL_SYNC = Duration.ofSeconds(1);
  private static final Duration PROBE = Duration.ofMillis(700);
  private static final int GOSSIP_BYTES_MAX = 200;

  /** Bytes a second for each copy that a segment has: with fewer no move would end in its time. */
  private static final int SHIPPED_MIN = 1000;

  private static final int SHIPPED_MAX = 10_000;

  private final Machine machine;
  private final SimulationContext context;
  private final long incarnation;
  private final PeerView peers;
  private final LeaseWatch leases;
  private final SimulatedServices services;
  private final NodeQuota quota;
  private final Shard shard;
  private final NodeDispatcher dispatcher;
  private final NodeControl control;
  private final NodeTransactions transactions;
  private final AssignmentMap map;
  private final AssignmentExchange exchange;
  private final Deque<Runnable> backlog = new ArrayDeque<>();
  private boolean alive = true;
  private boolean sleeping;
  private long wakeAtNanos;

  /**
   * @param restarted whether an earlier process ran on the same disk
   */
  NodeProcess(
      Machine machine,
      SimulationContext context,
      long incarnation,
      boolean restarted,
      RandomGenerator random) {
    this.machine = machine;
    this.context = context;
    this.incarnation = incarnation;
    this.peers =
        context.gossips()
            ? new GossipedPeers(machine, context, incarnation, this::inLoop, random)
            : new HeardPeers(machine.id(), context.post());
    this.leases = new LeaseWatch(machine.id(), context, this::counts);
    this.services =
        new SimulatedServices(
            machine.index(),
            new KnownLayout(context.character().layout()),
            context.large().turn(),
            context.large().limits(),
            this::wake);
    this.dispatcher = new NodeDispatcher(machine, context, this, incarnation);
    NodeOutput output = new NodeOutput(machine, context, this);
    Sabotage sabotage = context.sabotage();
    this.quota = new NodeQuota(1, context.character().memory());
    this.shard =
        new Shard(
            new LoopPlace(machine.id(), 0, 1, restarted && sabotage.remembersThatItLent()),
            context.character().replica(),
            sabotage.outputs(machine.id(), output),
            random,
            quota.ofLoop(0),
            now());
    this.control = new NodeControl(machine, context, incarnation, peers, shard, random);
    shard.limitMoves(
        random.nextBoolean()
            ? Double.POSITIVE_INFINITY
            : random.nextDouble(SHIPPED_MIN, SHIPPED_MAX) * context.character().replicas(),
        now());
    this.transactions = new NodeTransactions(machine, context, this, incarnation);
    this.map = new AssignmentMap(context.character().layout().segmentCount());
    this.exchange =
        new AssignmentExchange(machine.id(), map, GOSSIP_BYTES_MAX, random, new MapOutput());
  }

  /** Takes up what is on disk and begins. */
  void start() {
    context.witness().epochs().restarted(machine.id(), machine.disk().records());
    for (SegmentRecord record : List.copyOf(machine.disk().records().values())) {
      adopted(record.chain().known());
      shard.add(record, machine.disk().hasCopy(record.chain().known().segment()));
    }
    shard.start(now());
    peers.start();
    RunCharacter character = context.character();
    every(character.tick(), this::tick);
    every(character.gossip(), () -> exchange.tick(context.post().addresses()));
    every(PROBE, this::probe);
    every(character.control(), control::tick);
    every(JOURNAL_SYNC, () -> machine.disk().syncJournal(() -> {}));
  }

  private void probe() {
    for (NodeId peer : context.post().addresses()) {
      if (!peer.equals(machine.id())) {
        context.post().send(machine, peer, new PeerMessage.Probe());
      }
    }
  }

  private void every(Duration interval, Runnable duty) {
    context
        .queue()
        .after(
            interval.toNanos(),
            () -> {
              if (alive) {
                inLoop(
                    () -> {
                      duty.run();
                      every(interval, duty);
                    });
              }
            });
  }

  /**
   * Runs an input as a step of this process: now, after those that came before when its pause is
   * over, or never.
   */
  public void inLoop(Runnable input) {
    if (!alive) {
      return;
    }
    if (!backlog.isEmpty() || machine.isPaused()) {
      backlog.add(input);
      if (backlog.size() == 1) {
        resumeLater();
      }
    } else {
      input.run();
    }
  }

  private void resumeLater() {
    long wait = machine.pausedUntilNanos() - context.queue().nowNanos();
    context.queue().after(wait, this::resume);
  }

  private void resume() {
    while (alive && !backlog.isEmpty()) {
      if (machine.isPaused()) {
        resumeLater();
        return;
      }
      Runnable input = backlog.element();
      input.run();
      backlog.remove();
    }
  }

  private void tick() {
    Now now = now();
    if (!sleeping || now.monotonicNanos() - wakeAtNanos >= 0) {
      shard.tick(now);
      QuiescenceCheck.run(shard);
      shard.replicas().forEach(this::watch);
      sleeping = true;
      wakeAtNanos = now.monotonicNanos() + shard.sleep(Long.MAX_VALUE, () -> sleeping = false);
    }
    machine.ticked(shard.replicas());
    dispatcher.tick();
    transactions.tick();
  }

  /** To be called after a step of the shard: only then does it know what time it is. */
  private void watch(Replica replica) {
    if (replica.isServing()) {
      long epoch = replica.configuration().epoch();
      context.witness().serving().serves(replica.segment(), epoch, machine.id(), incarnation);
    }
  }

  /** Takes a message of another node. */
  void receive(NodeId from, PeerMessage message) {
    Now now = now();
    peers.heard(from, now.monotonicNanos());
    switch (message) {
      case PeerMessage.Agreement agreement -> shard.receive(from, agreement.message(), now);
      case PeerMessage.Replication replication -> {
        shard.receive(from, replication.message(), now);
        dispatcher.goOn();
      }
      case PeerMessage.Forwarding forwarding -> dispatcher.receive(from, forwarding.message());
      case PeerMessage.Lease lease -> {
        if (lease.message() instanceof LeaseAnswer answer) {
          leases.answered(from, answer);
        }
        shard.receive(from, lease.message(), now);
      }
      case PeerMessage.Migration migration ->
          control.controller().receive(from, migration.message(), now);
      case PeerMessage.Status status -> control.receive(from, status.message());
      case PeerMessage.Membership membership -> peers.receive(from, membership);
      case PeerMessage.WakeUp wakeUp -> services.waiters().wake(wakeUp.number());
      case PeerMessage.Probe probe -> {}
      case PeerMessage.Assignment assignment -> exchange.onMessage(from, assignment.message());
    }
  }

  /**
   * Takes the request of a client that asks any node: it is served here or elsewhere. The receiver
   * is called at most once; never if the process dies first.
   */
  public void ask(SegmentRequest request, ReplyReceiver receiver) {
    inLoop(() -> dispatcher.ask(request, receiver));
  }

  /**
   * Takes the request of a client that asks who it thinks serves it. The receiver is called at most
   * once; never if the process dies first.
   */
  public void submit(SegmentRequest asked, ReplyReceiver receiver, RefusalReceiver refusals) {
    inLoop(
        () -> {
          SegmentRequest request = understood(asked);
          Acknowledgement acknowledgement =
              new Acknowledgement(
                  machine,
                  context,
                  shard,
                  asked,
                  reply -> receiver.receive(context.sabotage().reply(reply)));
          if (evaluate(request, acknowledgement) instanceof Evaluation.NotServed refused
              && !isReadHere(request, acknowledgement, refusals, refused)) {
            refusals.refused(refused);
          }
        });
  }

  /** Learns the layout that a segment has, unless that fails. */
  public void refreshLayout(int segment, Runnable then) {
    inLoop(() -> transactions.refreshLayout(segment, then));
  }

  /** Takes a request across segments. It gets no reply if the process dies first. */
  public void drive(Consumer<TransactionRunner> request) {
    inLoop(() -> request.accept(transactions.runner()));
  }

  /** Evaluates a request that has come to the desk of this node. */
  Evaluation evaluate(SegmentRequest asked, ReplyReceiver receiver) {
    return evaluate(
        understood(asked), new Acknowledgement(machine, context, shard, asked, receiver));
  }

  private Evaluation evaluate(SegmentRequest request, Acknowledgement acknowledgement) {
    machine.takeWrites(request.segment());
    Evaluation evaluation = submitted(request, acknowledgement);
    shard.replicas().forEach(this::watch);
    acknowledgement.rests(machine.takeWrites(request.segment()));
    if (evaluation instanceof Evaluation.NotServed refused) {
      context.witness().coverage().happened(refused.reason());
    }
    return evaluation;
  }

  /** Gives it to the shard, whose refusal stands, unless this node is broken on purpose. */
  private Evaluation submitted(SegmentRequest request, ReplyReceiver receiver) {
    Evaluation evaluation = shard.submit(request, receiver, now());
    Replica replica = shard.replica(request.segment());
    return evaluation instanceof Evaluation.NotServed
            && replica != null
            && context.sabotage().evaluatesAllTheSame(replica, request, receiver)
        ? new Evaluation.Taken()
        : evaluation;
  }

  /** What this node takes a request for: nothing else, unless it is broken on purpose. */
  private SegmentRequest understood(SegmentRequest asked) {
    SegmentRequest request = context.sabotage().request(asked);
    Replica replica = shard.replica(asked.segment());
    return replica != null && replica.isServing()
        ? context
            .sabotage()
            .evaluated(context.sabotage().servedBy(replica, request), now().wallMillis())
        : request;
  }

  /** Whether a planted bug changes a request, which only the general evaluation would then see. */
  @SuppressWarnings("ReferenceEquality") // Arguments are equal only to themselves anyway.
  boolean misunderstands(SegmentRequest asked) {
    return understood(asked) != asked;
  }

  /** A shortcut has evaluated a request: this node serves its segment, whatever it says itself. */
  void evaluated(SegmentRequest request) {
    long epoch = Objects.requireNonNull(shard.replica(request.segment())).configuration().epoch();
    context.witness().serving().serves(request.segment(), epoch, machine.id(), incarnation);
  }

  /** Whether the request is a read that this node is to answer from its copy, and takes. */
  private boolean isReadHere(
      SegmentRequest request,
      ReplyReceiver receiver,
      RefusalReceiver refusals,
      Evaluation.NotServed refused) {
    ReadReceiver reader =
        new ReadReceiver() {
          @Override
          public void receive(Reply reply) {
            receiver.receive(reply);
          }

          @Override
          public void notConfirmed() {
            refusals.refused(refused);
          }
        };
    return request.levels().followerRead() == FollowerRead.TAKEN
        && shard.readConfirmed(request, reader, now());
  }

  /** The turn of the loop ends when it has taken what comes in meanwhile. */
  void endTurnSoon() {
    long turn = context.character().turn().toNanos();
    context.queue().after(turn, () -> inLoop(() -> shard.endTurn(now())));
  }

  /** Told that a request was certainly not evaluated. */
  @FunctionalInterface
  public interface RefusalReceiver {
    void refused(Evaluation.NotServed refusal);
  }

  /** The replicas of this process, to look at. */
  public Shard shard() {
    return shard;
  }

  public NodeQuota quota() {
    return quota;
  }

  /** A replica has adopted a configuration. */
  void adopted(Configuration decided) {
    map.adopt(decided);
    dispatcher.adopted(decided.segment(), decided.primary());
    control.adopted(decided);
    if (!services.waiters().isEmpty()) {
      soon(() -> services.waiters().epochChanged(decided.segment()));
    }
    soon(() -> control.controller().startQueued(now()));
  }

  private void wake(WaiterId waiter) {
    if (waiter.node().equals(machine.id())) {
      soon(() -> services.waiters().wake(waiter.number()));
    } else if (alive) {
      context.post().send(machine, waiter.node(), new PeerMessage.WakeUp(waiter.number()));
    }
  }

  private void soon(Runnable input) {
    context.queue().after(0, () -> inLoop(input));
  }

  public NodeId id() {
    return machine.id();
  }

  public SimulatedServices services() {
    return services;
  }

  NodeTransactions transactions() {
    return transactions;
  }

  /** Where clients ask that ask any node. */
  NodeDispatcher dispatcher() {
    return dispatcher;
  }

  /** What this node decides about where segments should be. */
  NodeControl control() {
    return control;
  }

  /** What this node's status says about maintenance. */
  public List<MaintenanceStatus> maintenance() {
    return control.controller().maintenance().statuses();
  }

  /** Whether the last that this node has heard of some member is that it is emptied by force. */
  public boolean hasHeardOfForce() {
    return control.hasHeardOfForce();
  }

  /** Whether this node, which is to be emptied, says that it holds nothing. */
  public boolean saysItIsEmpty() {
    return shard.replicas().stream().noneMatch(Replica::isNeeded);
  }

  /** Adopted configurations go to the shard, whoever told of them. */
  private final class MapOutput implements AssignmentOutput {
    @Override
    public void send(NodeId to, AssignmentMessage message) {
      context.post().send(machine, to, new PeerMessage.Assignment(message));
    }

    @Override
    public void learned(Configuration decided) {
      shard.learn(decided, now());
    }
  }

  LeaseWatch leases() {
    return leases;
  }

  /** The process dies; nothing comes in or out any more. */
  void end() {
    alive = false;
    transactions.end();
  }

  /** Whether it has not died. */
  public boolean isAlive() {
    return alive;
  }

  private boolean counts(long untilNanos) {
    return alive && now().monotonicNanos() - untilNanos < 0;
  }

  public Now now() {
    return machine.now();
  }

  boolean isCrowded() {
    return dispatcher.isCrowded();
  }
}
