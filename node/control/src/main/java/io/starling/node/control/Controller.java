package io.starling.node.control;

import io.starling.forecast.risk.FailureModel;
import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Placement;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.HealthReport;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.control.balance.Balancer;
import io.starling.node.control.balance.BalancerInput;
import io.starling.node.control.balance.Peer;
import io.starling.node.control.balance.PlacementLog;
import io.starling.node.control.balance.Preview;
import io.starling.node.control.capacity.GrowthMonitor;
import io.starling.node.control.learned.LearnedValues;
import io.starling.node.control.migration.Clients;
import io.starling.node.control.migration.CopySenders;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.control.migration.Mover;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.control.progress.MigrationTracker;
import io.starling.node.control.progress.MoveSurvey;
import io.starling.node.control.scaling.ScalingReporter;
import io.starling.node.load.HotSegments;
import io.starling.node.load.LoopMeasure;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides where this node's segments should be and migrates them there. Every node runs one; the
 * server and the fault simulator differ only in the input and output that they supply.
 */
public final class Controller {
  private static final Duration MEASURE_INTERVAL = Duration.ofSeconds(1);

  /** Loops that report one after the other share a round. */
  private static final Duration URGENT_INTERVAL = Duration.ofMillis(150);

  /** A round visits every segment, and a join of many segments also lasts many rounds. */
  private static final int FREQUENT_ROUNDS_SEGMENTS_MAX = 1024;

  private final ControllerSettings settings;
  private final ControllerInput input;
  private final ControllerOutput output;
  private final LoadMonitor load;
  private final HealthMonitor health;
  private final MaintenanceMonitor maintenance;
  private final GrowthMonitor growth;
  private final StatusReporter reporter;
  private final RequiredMoves required;
  private final PlacementReconciler placement;
  private final IdleDetector idleness;
  private final Balancer balancer;
  private final PlacementLog placementLog;
  private final ClientView clients;
  private final Mover mover;
  private final Admission admission;
  private final MigrationTracker migrations = new MigrationTracker();
  private final ScalingReporter scaling = new ScalingReporter();
  private final LearnedValues learned = new LearnedValues();
  private final HotSegments hotSegments = new HotSegments();

  /** The time of the current step, for the callbacks of the mover. */
  private Now now = new Now(0, 0);

  private @Nullable Now measuredAt;
  private int knownNodes;
  private SortedMap<Integer, MigrationRequest> decided = Collections.emptySortedMap();

  /**
   * @param failureModel the model that was last {@linkplain ControllerOutput#save saved}
   * @param firstMoveNumber higher than any number used by an earlier process of this node
   */
  public Controller(
      ControllerSettings settings,
      FailureModel failureModel,
      long firstMoveNumber,
      ControllerInput input,
      ControllerOutput output) {
    this.settings = settings;
    this.input = input;
    this.output = output;
    this.load = new LoadMonitor(settings.forecaster(), input.announcements());
    this.growth = new GrowthMonitor(load.history());
    this.required = new RequiredMoves(settings, input);
    this.placement = required.placement();
    this.idleness = new IdleDetector(input);
    this.maintenance = new MaintenanceMonitor(settings, input, placement, learned);
    this.health =
        new HealthMonitor(
            settings, failureModel, placement, maintenance::expectedLifecycle, output);
    this.reporter = new StatusReporter(settings, input, load, growth);
    this.balancer =
        new Balancer(
            settings.self(),
            settings.spread(),
            settings.policy(),
            settings.forecaster().decided(),
            output::send);
    balancer.register(learned);

    this.placementLog =
        new PlacementLog(
            settings.self(),
            settings.spread().replicas(),
            balancer.log(),
            placement,
            input.configurations(),
            input::statuses,
            maintenance::activeWindow);
    this.clients = new ClientView(input, load, balancer);
    this.mover =
        new Mover(
            settings.self(), settings.migration(), firstMoveNumber, clients, new MoverOutput());
    this.admission = new Admission(settings, input, load, placement, mover);
  }

  /**
   * Runs one round. Call it several times a second: load is measured once a second, while repairs
   * and migrations advance on every call that finds a change or a move. With many segments they too
   * are planned once a second, and {@link #startQueued} continues them in between.
   */
  public void tick(Now now) {
    this.now = now;
    boolean due = isDue(now);
    if (due) {
      measure();
    }
    boolean idle = isIdle(now);
    if (due) {
      idleness.nextRound();
      forecast(idle);
      // A maintenance window or a failure risk may just have made this node leave.
      idle = idle && isIdle(now);
      if (idleness.shouldPublish()) {
        publish();
      }
    }
    if (!idle || (due && idleness.shouldPlan())) {
      plan(due);
    }
  }

  /**
   * Whether a tick at this time measures, which it does once a second, when requests begin to wait
   * and when the load jumps.
   */
  public boolean isDue(Now now) {
    if (measuredAt == null) {
      return true;
    }
    long nanos = now.monotonicNanos() - measuredAt.monotonicNanos();
    return nanos >= MEASURE_INTERVAL.toNanos()
        || (nanos >= URGENT_INTERVAL.toNanos() && input.hasUrgentMeasure());
  }

  /** Checks whether the cluster is idle. If so, a tick that is not due does nothing. */
  public boolean isIdle(Now now) {
    boolean hasWork =
        load.servesCommands()
            || load.forecaster().expectsAddedLoad()
            || isMoving()
            || !balancer.isSettled(now.monotonicNanos())
            || placement.own() != NodeLifecycle.STAYS
            || !placement.away().isEmpty();
    return idleness.observe(hasWork, balancer.isPaused(), now.monotonicNanos());
  }

  private boolean isMoving() {
    return mover.movesIn() > 0 || mover.hasMovesOut() || !input.scriptedMoves().isEmpty();
  }

  private void plan(boolean due) {
    if (due) {
      output.preferSenders(CopySenders.preferredBy(settings.self(), input.statuses()));
      output.setNeighbours(Member.neighboursOf(settings.self(), input.members()));
    }
    List<SegmentSnapshot> segments = input.segments();
    if (!due && segments.size() > FREQUENT_ROUNDS_SEGMENTS_MAX && !isHandingOver()) {
      startQueued(now);
      return;
    }
    boolean changed = required.update(segments, input.members(), now.monotonicNanos());
    SortedMap<Integer, MigrationRequest> before = decided;
    decided = balance(due);
    if (due || changed || isMoving() || !decided.equals(before)) {
      placementLog.observe(segments, required.requests(), now.wallMillis());
      migrate(decided, segments);
    }
    if (mover.movesIn() > 0) {
      load.receivingCopy();
    }
  }

  private boolean isHandingOver() {
    NodeLifecycle own = placement.own();
    return own == NodeLifecycle.YIELDS
        ? input.configurations().primariesOf(settings.self()) > 0
        : own.isLeaving();
  }

  private void measure() {
    measuredAt = now;
    LoadSample sample = input.sampleLoad(now);
    load.measure(sample);
    clients.measured();
    if (sample.loops().stream().anyMatch(loop -> loop.change() == LoopMeasure.Change.DROP)) {
      balancer.outlook().loadDropped();
    }
    health.measure(input, load, mover.movesIn() > 0, now);
  }

  private void forecast(boolean idle) {
    if (!idle) {
      load.estimateSkippedRounds(balancer.outlook());
    }
    if (idleness.shouldPlan()) {
      load.forecast(now);
      if (!settings.forecaster().distance().isZero()) {
        growth.observe(InputViews.space(input, load), now);
      }
      load.estimate(balancer.outlook(), now);
    } else {
      load.forecastWhileIdle(now);
      balancer.heard(input.statuses(), now.monotonicNanos());
    }
    maintenance.run(balancer, now);
    health.forecast(input.statuses(), balancer.isPaused(), now);
  }

  private void publish() {
    output.publish(
        reporter
            .report(
                balancer.report(),
                placement.own(),
                admission.reserve(),
                migrations.report(),
                health.report(),
                now.monotonicNanos())
            .withMaintenance(maintenance.plan())
            .withScaling(
                scaling.report(
                    load.load(), input.segments(), input.announcements(), now.wallMillis())),
        now);
  }

  /** Adds the moves that load calls for. A new node is considered without waiting a second. */
  private SortedMap<Integer, MigrationRequest> balance(boolean measured) {
    if (!settings.balancing()) {
      return required.requests();
    }
    List<NodeStatus> statuses = input.statuses();
    if (measured || statuses.size() > knownNodes) {
      output.spreadReads(hotSegments.observe(statuses));
      balancer.decide(balancerInput(), required.requests(), now.monotonicNanos(), now.wallMillis());
    }
    knownNodes = statuses.size();
    return required.guarded(balancer.wanted(required.requests()));
  }

  private void migrate(
      SortedMap<Integer, MigrationRequest> requests, List<SegmentSnapshot> segments) {
    long nanos = now.monotonicNanos();
    List<NodeId> staying = stayingNodes();
    TreeMap<Integer, MigrationRequest> wanted = new TreeMap<>(requests);
    input
        .scriptedMoves()
        .forEach((segment, request) -> {
          if (staying.containsAll(request.placement().members())) {
            wanted.replace(segment, request);
          }
        });
    mover.observe(InputViews.progress(segments), nanos);
    mover.want(wanted, staying::contains, liveNodes(NodeLifecycle::takesCopies)::contains);
    mover.tick(admission.state(segments), nanos);
    migrations.look(
        MoveSurvey.of(settings.self(), wanted, segments, mover.views(), mover.probations()),
        balancer.isPaused(),
        nanos);
  }

  /** Handles a migration message from another node. */
  public void receive(NodeId from, MigrationMessage message, Now now) {
    this.now = now;
    mover.receive(from, message, now.monotonicNanos());
  }

  /** Handles a configuration that a local replica has adopted. Call {@link #startQueued} soon. */
  public void adopted(Configuration next, Now now) {
    this.now = now;
    mover
        .adopted(next, now.monotonicNanos())
        .ifPresent(
            former -> balancer.adopted(former, next, now.monotonicNanos(), now.wallMillis()));
  }

  /** Starts the migrations that waited for others. One call serves a batch of adoptions. */
  public void startQueued(Now now) {
    this.now = now;
    mover.goOn(now.monotonicNanos());
  }

  /** Handles any other event of a local replica. */
  public void happened(ReplicaEvent event, Now now) {
    this.now = now;
    if (event instanceof ReplicaEvent.LearnerLost lost) {
      mover.lost(lost.segment(), lost.node(), now.monotonicNanos());
    } else if (event instanceof ReplicaEvent.RampFailed failed) {
      mover.rampFailed(failed, now.monotonicNanos());
    } else if (event instanceof ReplicaEvent.CaughtUp caughtUp && caughtUp.learner()) {
      migrations.shipped(caughtUp.bytes());
    }
  }

  /** Whether {@link #happened} acts on an event, so that a driver need not queue the others. */
  public static boolean handles(ReplicaEvent event) {
    return event instanceof ReplicaEvent.LearnerLost
        || event instanceof ReplicaEvent.RampFailed
        || event instanceof ReplicaEvent.CaughtUp;
  }

  /** Moves a segment of which this node is the primary, on an operator's order. */
  public void order(Configuration from, Placement<NodeId> to, Now now) {
    long bytes =
        input.segments().stream()
            .filter(each -> each.configuration().segment() == from.segment())
            .mapToLong(SegmentSnapshot::bytes)
            .sum();
    balancer.order(from, to, bytes, now.monotonicNanos(), now.wallMillis());
  }

  /** What the balancer would decide now; empty until every node's status is known. */
  public Optional<Preview> preview(Now now) {
    return balancer.preview(
        balancerInput(), required.requests(), now.monotonicNanos(), now.wallMillis());
  }

  /** The result of the last round's place and balance steps for a segment. */
  public Optional<MigrationRequest> decided(int segment) {
    return Optional.ofNullable(decided.get(segment));
  }

  /** The live nodes that are not leaving. */
  public List<NodeId> stayingNodes() {
    return liveNodes(lifecycle -> !lifecycle.isLeaving());
  }

  private List<NodeId> liveNodes(Predicate<NodeLifecycle> which) {
    return input.members().stream()
        .map(Member::nodeId)
        .filter(node -> which.test(placement.leaveOf(node)))
        .toList();
  }

  /** This node's failure risk. Thread-safe. */
  public HealthReport health() {
    return health.report();
  }

  /** The nodes that others reach and this one does not. Thread-safe. */
  public List<NodeId> cutOff() {
    return health.cutOff();
  }

  public ControllerInput input() {
    return input;
  }

  public LoadMonitor load() {
    return load;
  }

  public GrowthMonitor growth() {
    return growth;
  }

  public PlacementReconciler placement() {
    return placement;
  }

  public Balancer balancer() {
    return balancer;
  }

  public MaintenanceMonitor maintenance() {
    return maintenance;
  }

  /** The numbers to save, and to restore before the first tick. */
  public LearnedValues learned() {
    return learned;
  }

  public Clients clients() {
    return clients;
  }

  public Mover mover() {
    return mover;
  }

  public MigrationTracker migrations() {
    return migrations;
  }

  private boolean stays(NodeId node) {
    return !placement.leaveOf(node).isLeaving();
  }

  /** The present state, as the balancer sees it. */
  public BalancerInput balancerInput() {

    TreeMap<Integer, List<NodeId>> inSync = new TreeMap<>();
    input
        .segments()
        .forEach(each -> inSync.put(each.configuration().segment(), each.equalMembers()));
    return new BalancerInput(
        settings.self(),
        input.members().stream()
            .map(member -> new Peer(member.nodeId(), member.zone(), stays(member.nodeId())))
            .toList(),
        input.statuses(),
        load.load(),
        input.configurations().bySegment(),
        inSync,
        !input.memoryLimit().evicts() || balancer.policy().balanceOn() == BalanceOn.MEMORY,
        mover.arriving(),
        growth::ofSegment);
  }

  private final class MoverOutput implements Mover.Output {
    @Override
    public void send(NodeId to, MigrationMessage message) {
      output.send(to, message);
    }

    @Override
    public void aim(SortedMap<Integer, TargetConfiguration> targets) {
      output.setTargets(targets);
    }

    @Override
    public void admit(SortedSet<Integer> segments) {
      output.admit(segments);
    }

    @Override
    public void moved(Moved moved) {
      balancer.moved(moved, now.wallMillis());
    }

    @Override
    public void takeBack(TakeBack request) {
      balancer.takeBack(request, balancerInput(), now.monotonicNanos(), now.wallMillis());
    }

    @Override
    public void shedWanted(NodeId from, ShedWanted request) {
      balancer.asked(from, request, balancerInput(), now.monotonicNanos(), now.wallMillis());
    }

    @Override
    public void happened(MoveEvent event) {
      output.migrationEvent(event);
      migrations.happened(event);
      placement.happened(event, now.monotonicNanos());
      balancer.happened(event, now.monotonicNanos(), now.wallMillis());
    }
  }
}
