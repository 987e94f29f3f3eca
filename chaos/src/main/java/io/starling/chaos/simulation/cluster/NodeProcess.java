package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.services.PortInputs;
import io.starling.chaos.simulation.services.SimulatedServices;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.assignment.AssignmentExchange;
import io.starling.gossip.assignment.AssignmentMap;
import io.starling.gossip.assignment.AssignmentMessage;
import io.starling.gossip.assignment.AssignmentOutput;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.control.maintenance.MaintenanceStatus;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.ping.PingMessage;
import io.starling.node.ping.Pings;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.SegmentRecord;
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
  private final PeerView peers;
  private final LeaseWatch leases;
  private final SimulatedServices services;
  private final NodeQuota quota;
  private final Shard shard;
  private final NodeDispatcher dispatcher;
  private final NodeEvaluation evaluation;
  private final NodeControl control;
  private final NodeTransactions transactions;
  private final Pings pings;
  private final NodeLineage lineage;
  private final AssignmentMap map;
  private final AssignmentExchange exchange;
  private final Deque<Runnable> backlog = new ArrayDeque<>();
  private PortInputs port = PortInputs.NONE;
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
            this::wake,
            this::notify);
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
    shard.backupReads().setRule(context.character().readLeases());
    this.evaluation = new NodeEvaluation(machine, context, shard, incarnation);
    this.pings =
        new Pings(
            machine.id(),
            machine.time().clusterTime(),
            (to, message) -> send(to, new PeerMessage.Ping(message)));
    this.lineage = new NodeLineage(machine, context, this, random.nextLong());
    this.control = new NodeControl(machine, context, incarnation, peers, shard, pings, random);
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
    lineage.start();
    peers.start();
    RunCharacter character = context.character();
    every(character.tick(), this::tick);
    every(character.gossip(), () -> exchange.tick(context.post().addresses()));
    every(PROBE, this::probe);
    every(Pings.INTERVAL, this::ping);
    every(JOURNAL_SYNC, lineage::tick);
    every(character.control(), control::tick);
    every(JOURNAL_SYNC, () -> machine.disk().syncJournal(() -> {}));
  }

  private void ping() {
    Now own = machine.time().ownNow();
    pings.tick(peers.members(own.monotonicNanos()).stream().map(Member::nodeId).toList(), own);
    machine.time().compared();
  }

  private void receivePing(NodeId from, PingMessage message) {
    pings.receive(from, message, machine.time().ownNow());
    if (message instanceof PingMessage.Pong pong) {
      machine.time().heard(pong);
    }
  }

  private void probe() {
    PeerMessage probe = new PeerMessage.Probe(peers.justHeard(now().monotonicNanos()));
    for (NodeId peer : context.post().addresses()) {
      if (!peer.equals(machine.id())) {
        context.post().send(machine, peer, probe);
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
                inLoop(() -> {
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
    if (machine.hasWaitingClients()) {
      shard.waitingClients().noteHere(now.monotonicNanos());
    }
    if (!sleeping || now.monotonicNanos() - wakeAtNanos >= 0) {
      shard.tick(now);
      QuiescenceCheck.run(shard);
      shard.replicas().forEach(evaluation::watch);
      sleeping = true;
      wakeAtNanos = now.monotonicNanos() + shard.sleep(Long.MAX_VALUE, () -> sleeping = false);
    }
    machine.ticked(shard.replicas());
    dispatcher.tick();
    transactions.tick();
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
      case PeerMessage.Migration migration -> control.receive(from, migration.message(), now);
      case PeerMessage.Status status -> control.receive(from, status.message());
      case PeerMessage.Membership membership -> peers.receive(from, membership);
      case PeerMessage.WakeUp wakeUp -> port.wake(wakeUp.number());
      case PeerMessage.Notice notice -> port.receive(notice.notice());
      case PeerMessage.PubSub pubSub -> port.receive(from, pubSub.message());
      case PeerMessage.Probe probe -> peers.heardOf(probe.heard(), now.monotonicNanos());
      case PeerMessage.Ping ping -> receivePing(from, ping.message());
      case PeerMessage.Lineages table -> lineage.receive(from, table.table());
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

  /** Learns the layout that a segment has, unless that fails. */
  public void refreshLayout(int segment, Runnable then) {
    inLoop(() -> transactions.refreshLayout(segment, then));
  }

  /** Takes a request across segments. It gets no reply if the process dies first. */
  public void drive(Consumer<TransactionRunner> request) {
    inLoop(() -> request.accept(transactions.runner()));
  }

  /** The turn of the loop ends when it has taken what comes in meanwhile. */
  void endTurnSoon() {
    long turn = context.character().turn().toNanos();
    context.queue().after(turn, () -> inLoop(() -> shard.endTurn(now())));
  }

  public NodeEvaluation evaluation() {
    return evaluation;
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
    soon(() -> control.controller().startQueued(now()));
  }

  private void wake(WaiterId waiter) {
    if (waiter.node().equals(machine.id())) {
      soon(() -> port.wake(waiter.number()));
    } else {
      send(waiter.node(), new PeerMessage.WakeUp(waiter.number()));
    }
  }

  private void notify(NodeId subscriber, ChangeNotice notice) {
    if (subscriber.equals(machine.id())) {
      port.receive(notice);
    } else {
      send(subscriber, new PeerMessage.Notice(notice));
    }
  }

  /** The message may be lost. */
  public void send(NodeId to, PeerMessage message) {
    if (alive) {
      context.post().send(machine, to, message);
    }
  }

  /** The true time at which its latest pause ends. */
  public long pausedUntilNanos() {
    return machine.pausedUntilNanos();
  }

  public PortInputs port() {
    return port;
  }

  public void open(PortInputs opened) {
    port = opened;
  }

  public KnownConfigurations configurations() {
    return control.configurations();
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
  public NodeDispatcher dispatcher() {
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

  NodeLineage lineage() {
    return lineage;
  }

  /** What this node says of its own health. */
  public HealthReport health() {
    return control.controller().health();
  }

  public NodeLifecycle lifecycle() {
    return control.controller().placement().own();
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
