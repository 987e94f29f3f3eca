package io.starling.node.controlloop;

import io.starling.forecast.risk.PastFailures;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.Endpoints;
import io.starling.node.control.Controller;
import io.starling.node.control.ControllerSettings;
import io.starling.node.control.balance.SpreadSettings;
import io.starling.node.control.forecast.NodeForecaster;
import io.starling.node.control.forecast.ProcessorShare;
import io.starling.node.control.maintenance.MaintenanceDrain;
import io.starling.node.control.migration.MigrationSettings;
import io.starling.node.disk.DataDisk;
import io.starling.node.platform.Threads;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.settings.AdvertisedPorts;
import io.starling.node.settings.BalanceSettings;
import io.starling.node.settings.NetworkSettings;
import io.starling.node.settings.NodeSettings;
import io.starling.node.wire.MigrationCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Controller} on the control thread, together with the gossip and persistence that
 * it depends on.
 */
public final class ControlLoop {
  private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);
  private static final long TICK_MILLIS = 250;

  /** Move numbers are the start time shifted by this, so that no restart reuses one. */
  private static final int MOVE_NUMBER_BITS = 20;

  /** Discards tasks that are submitted after shutdown. */
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, Threads.daemon("starling-control"), new ThreadPoolExecutor.DiscardPolicy());

  private final MoveLog moveLog = new MoveLog();
  private final NodeParts node;
  private final BiConsumer<String, Throwable> fatal;
  private final ClusterGossip gossip;
  private final EventService events;
  private final Controller controller;
  private final HistoryService history;
  private final CoAccessService coAccess;
  private final DecisionPersistence decisions;
  private final StallLog stalls = new StallLog();
  private final LearnedPersistence learned;
  private final MigrationThrottle throttle;
  private final PartitionService partition;
  private final ProcessorShare training;
  private boolean startScheduled;
  private volatile boolean started;

  /**
   * @param fatal stops the process, given a reason and its cause
   */
  public ControlLoop(
      NodeParts node, Leavers leavers, RandomGenerator random, BiConsumer<String, Throwable> fatal)
      throws IOException {
    this.node = node;
    this.fatal = fatal;
    DataDisk disk = node.disk();
    long startMillis = System.currentTimeMillis();
    NodeSensors sensors = new NodeSensors(node);
    this.gossip =
        new ClusterGossip(
            disk.nodeId(),
            startMillis,
            node.configurations(),
            node.transport(),
            thread,
            random,
            node.loops()::learn);
    this.events =
        new EventService(
            disk.nodeId(), node.loops().layouts(), disk, node.transport(), thread, node.clock());
    this.learned = new LearnedPersistence(disk.learnedPath(), disk.fileThread()::execute);
    boolean failed = disk.failedBefore() && !wasInMaintenance(startMillis);
    PastFailures failures = RememberedFailures.update(disk.metadata(), failed, startMillis / 1000);
    this.controller =
        new Controller(
            settings(disk.nodeId(), node.settings()),
            RememberedFailures.model(disk.metadata()),
            startMillis << MOVE_NUMBER_BITS,
            new LiveInput(node, sensors, gossip, leavers, events, failures),
            new LiveOutput(node, gossip, moveLog));
    this.throttle = new MigrationThrottle(node, controller);
    learned.restore(controller.learned());
    this.history =
        new HistoryService(
            controller.load().history(),
            disk,
            thread,
            node.transport(),
            node.configurations(),
            node.clock());
    this.partition =
        new PartitionService(
            new LiveLayoutNode(node), node.settings().balance().partition(), controller, thread);
    this.coAccess = new CoAccessService(node, controller.load());
    this.decisions = new DecisionPersistence(controller.balancer().log(), disk);
    this.training =
        new ProcessorShare(
            NodeForecaster.TRAINING_SHARE * Math.min(1, sensors.capacity().cpu()),
            ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime,
            System.nanoTime());
  }

  /** Whether the previous process had left for maintenance, or this one starts within a window. */
  private boolean wasInMaintenance(long startMillis) {
    return learned.saved(MaintenanceDrain.ACTIVE_WINDOW) > 0
        || events.maintenance(startMillis, startMillis + 1).stream()
            .anyMatch(window -> window.node().equals(node.disk().nodeId()));
  }

  private static ControllerSettings settings(NodeId self, NodeSettings settings) {
    NetworkSettings network = settings.network();
    AdvertisedPorts ports = network.advertisedPorts();
    BalanceSettings balance = settings.balance();
    return new ControllerSettings(
        self,
        new Endpoints(
            network.advertise(),
            ports.peerPort(),
            ports.port(),
            ports.clusterPort(),
            ports.adminPort(),
            network.zone()),
        new SpreadSettings(settings.cluster().replicas(), balance.warmUp()),
        balance.grace(),
        balance.evacuation(),
        balance.policy(),
        balance.forecaster(),
        MigrationSettings.DEFAULT.withProbation(balance.probation()),
        settings.memory().reserveBytes(),
        /* balancing= */ true);
  }

  /** The clocks that the controller runs on. */
  public static Now now(InstantSource clock) {
    return new Now(System.nanoTime(), clock.millis());
  }

  private Now now() {
    return now(node.clock());
  }

  public Controller controller() {
    return controller;
  }

  public MigrationThrottle throttle() {
    return throttle;
  }

  public PartitionService partition() {
    return partition;
  }

  public EventService events() {
    return events;
  }

  /** The control thread. */
  public ExecutorService thread() {
    return thread;
  }

  /** Loads the persisted state. Called before any segment is added to an event loop. */
  public void open() {
    history.begin();
    coAccess.listen(thread);
    decisions.begin();
    PeerMessages.listen(
        node.transport(),
        PeerKind.MIGRATION,
        thread,
        (from, bytes) -> controller.receive(from, MigrationCodec.decode(bytes), now()));
  }

  /** Subscribes to gossip and membership, so that a new node does not wait for the next tick. */
  public void listen() {
    gossip.listen(() -> guarded(this::tick));
    node.membership()
        .addListener(
            new Arrivals(thread, () -> gossip.compare(node.liveNodes(), /* newSecond= */ false)));
  }

  /**
   * Starts ticking.
   *
   * @param around runs the given tick together with other periodic work
   */
  public void start(Consumer<Runnable> around) {
    started = true;
    var _ =
        thread.scheduleWithFixedDelay(
            () -> guarded(() -> tickUnlessIdle(around)), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tickUnlessIdle(Consumer<Runnable> around) {
    Now now = now();
    if (controller.isDue(now) || !controller.isIdle(now)) {
      around.accept(this::tick);
    }
  }

  private void tick() {
    if (!started) {
      return;
    }
    Now now = now();
    boolean newSecond = controller.isDue(now);
    // Guarded on its own, so that a failing controller does not stop gossip and persistence.
    guarded(() -> controller.tick(now));
    guarded(() -> throttle.run(now));
    gossip.compare(node.liveNodes(), newSecond);
    moveLog
        .takeDue(controller.migrations().report().underWay() == 0, now.monotonicNanos())
        .forEach(LOG::info);
    if (newSecond) {
      history.run(now.wallMillis());
      coAccess.run(now.monotonicNanos());
      decisions.run();
      stalls.observe(controller.balancer().stallWarning());
      learned.run(controller.learned());
      events.run(node.liveNodes());
      partition.run(now);
      training.spend(now.monotonicNanos(), controller.load().forecaster()::train);
    }
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      LOG.error("Unexpected exception in the control loop", e);
    } catch (Error e) {
      fatal.accept("fatal error in the control loop", e);
    }
  }

  /** Records a configuration that a replica has adopted or read from disk. Thread-safe. */
  public void adopted(Configuration configuration) {
    node.configurations().learned(configuration);
    gossip.adopted(configuration);
    thread.execute(() -> {
      controller.adopted(configuration, now());
      if (!startScheduled) {
        startScheduled = true;
        thread.execute(this::startQueued);
      }
    });
  }

  private void startQueued() {
    startScheduled = false;
    controller.startQueued(now());
  }

  /** Ticks at once, for a measure that cannot wait. Called on an event loop. */
  public void loadChanged() {
    thread.execute(() -> {
      if (controller.isDue(now())) {
        guarded(this::tick);
      }
    });
  }

  /** Handles an event of a replica. Called on its event loop. */
  public void happened(ReplicaEvent event) {
    if (event instanceof ReplicaEvent.Adopted adopted) {
      adopted(adopted.configuration());
    } else if (event instanceof ReplicaEvent.SuccessorOpened opened) {
      node.configurations().opened(opened.segment(), opened.epoch());
    } else if (event instanceof ReplicaEvent.Damaged) {
      node.disk().errors().note();
    } else if (Controller.handles(event)) {
      thread.execute(() -> controller.happened(event, now()));
    }
  }
}
