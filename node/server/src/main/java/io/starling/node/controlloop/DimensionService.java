package io.starling.node.controlloop;

import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.AdminAction;
import io.starling.node.dimensions.DimensionSampler;
import io.starling.node.dimensions.DimensionTracker;
import io.starling.node.dimensions.EventSchedule;
import io.starling.node.dimensions.StepCounts;
import io.starling.node.dimensions.TrackedValues.Saved;
import io.starling.node.events.EventTarget;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.keypattern.KeyPatterns;
import io.starling.node.loop.NodeLoop;
import io.starling.node.platform.Threads;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the {@link DimensionTracker} on a thread of its own, so that a report never delays the
 * controller. Without dimensions, it samples and schedules nothing.
 */
public final class DimensionService {
  private static final Logger LOG = LoggerFactory.getLogger(DimensionService.class);
  private static final long STEP_MILLIS = StepCounts.STEP_MILLIS;

  /** By then the other nodes have ended the step too. One that has not sends its previous step. */
  private static final long GATHER_DELAY_MILLIS = 1_500;

  /** Larger clusters record only some steps, down to one a minute, to limit the calls. */
  private static final int CALLS_PER_STEP = 16;

  private static final int STRIDE_MAX = 12;
  private static final long SAVE_SECONDS = 300;
  private static final long STOP_SECONDS = 2;

  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1, Threads.daemon("starling-dimensions"), new ThreadPoolExecutor.DiscardPolicy());
  private final NodeParts node;
  private final KeyPatterns patterns;
  private final EventService events;
  private final Executor control;
  private final DimensionTracker tracker;
  private final DimensionFile file;
  private volatile EventSchedule schedule = EventSchedule.EMPTY;
  private volatile StepCounts lastStep;
  private volatile boolean started;
  private long stepStartNanos;

  public DimensionService(NodeParts node, ControlLoop loop) {
    this.node = node;
    this.patterns = node.settings().keyPatterns();
    this.events = loop.events();
    this.control = loop.thread();
    this.tracker =
        new DimensionTracker(
            patterns, SegmentLayout.capacityFor(node.configurations().segmentCount()));
    this.file = new DimensionFile(node.disk().dimensionsPath());
    this.lastStep = StepCounts.none(patterns);
  }

  /**
   * Loads the saved histories and starts sampling.
   *
   * @param gather asks all nodes for their {@link #lastStep}
   */
  public void start(Supplier<CompletableFuture<Map<NodeId, StepCounts>>> gather) {
    if (patterns.dimensions().isEmpty()) {
      return;
    }
    for (NodeLoop loop : node.loops().all()) {
      DimensionSampler sampler = tracker.newSampler();
      loop.run(() -> loop.shard().hotKeys().shareSamples(sampler));
    }
    stepStartNanos = System.nanoTime();
    after(0, this::load);
    started = true;
    scheduleStep(node.clock().millis(), gather);
    var _ =
        thread.scheduleWithFixedDelay(
            () -> guarded(this::saveAndLearn), SAVE_SECONDS, SAVE_SECONDS, TimeUnit.SECONDS);
  }

  /** Steps end at multiples of their length, so that those of all nodes coincide. */
  private void scheduleStep(
      long afterMillis, Supplier<CompletableFuture<Map<NodeId, StepCounts>>> gather) {
    long endMillis = (afterMillis / STEP_MILLIS + 1) * STEP_MILLIS;
    after(
        endMillis - node.clock().millis(),
        () -> {
          scheduleStep(node.clock().millis() + STEP_MILLIS / 2, gather);
          long nowNanos = System.nanoTime();
          lastStep = tracker.endStep((nowNanos - stepStartNanos) / 1e9, schedule);
          stepStartNanos = nowNanos;
          after(GATHER_DELAY_MILLIS, () -> collect(endMillis, gather));
        });
  }

  private void collect(
      long endMillis, Supplier<CompletableFuture<Map<NodeId, StepCounts>>> gather) {
    control.execute(() -> schedule = events.dimensionSchedule(patterns.dimensions()));
    tracker.notePrimaries(
        node.configurations().all().stream().map(Configuration::primary).toList(), endMillis);
    int stride = Math.clamp(Math.ceilDiv(node.liveNodes().size(), CALLS_PER_STEP), 1, STRIDE_MAX);
    if (endMillis / STEP_MILLIS % stride == 0) {
      var _ = gather.get().thenAccept(parts -> after(0, () -> record(parts, endMillis)));
    }
  }

  private void record(Map<NodeId, StepCounts> parts, long endMillis) {
    tracker.record(parts, endMillis);
    events.setDimensionEvents(tracker.segmentEvents());
  }

  /** This node's counts in its last step. Thread-safe. */
  public StepCounts lastStep() {
    return lastStep;
  }

  /** Runs a task on the tracker's thread. Never completes after {@link #stop}. */
  public <T> CompletableFuture<T> withTracker(Function<DimensionTracker, T> task) {
    return CompletableFuture.supplyAsync(() -> task.apply(tracker), thread);
  }

  /** The admin action that adds an event for a value. */
  public AdminAction addEvent() {
    return events.addAction(this::target);
  }

  private EventTarget target(Map<String, String> parameters) {
    if (parameters.containsKey("first-slot") || parameters.containsKey("last-slot")) {
      throw new IllegalArgumentException("give a dimension or slots, not both");
    }
    DimensionValue value = DimensionValue.parse(parameters.getOrDefault("dimension", ""));
    patterns.requireDimension(value.dimension());
    if (!events.dimensionSchedule(patterns.dimensions()).hasRoomFor(value, node.clock().millis())) {
      throw new IllegalArgumentException(
          "upcoming events may name at most " + EventSchedule.PINNED_MAX + " values");
    }
    return new EventTarget.Dimension(value.dimension(), value.value());
  }

  private void load() {
    try {
      file.load(saved -> tracker.values().restore(saved, node.clock().millis()));
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("Discarded an unreadable part of the dimension history: {}", e.toString());
    }
    control.execute(() -> schedule = events.dimensionSchedule(patterns.dimensions()));
  }

  private void saveAndLearn() {
    var _ = save(tracker);
    tracker
        .seenEffects()
        .forEach(
            each -> control.execute(() -> events.seen(each.kind(), each.target(), each.effect())));
  }

  private CompletableFuture<Void> save(DimensionTracker source) {
    List<Saved> histories = source.values().save();
    return CompletableFuture.runAsync(() -> write(histories), node.disk().fileThread()::execute);
  }

  private void write(List<Saved> histories) {
    try {
      if (node.disk().freeBytes() > 0) {
        file.replace(histories);
      }
    } catch (IOException e) {
      node.disk().errors().note();
      LOG.warn("Cannot save the dimension history: {}", e.toString());
    }
  }

  /** Saves the histories and ends the thread. */
  public void stop() {
    try {
      if (started) {
        started = false;
        withTracker(this::save).thenCompose(saved -> saved).get(STOP_SECONDS, TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Cannot save the dimension history: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    var _ = thread.shutdownNow();
  }

  private void after(long millis, Runnable task) {
    var _ = thread.schedule(() -> guarded(task), millis, TimeUnit.MILLISECONDS);
  }

  private static void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      LOG.error("Unexpected exception while tracking key dimensions", e);
    }
  }
}
