package io.starling.node.actions.cluster;

import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.EventAddReport;
import io.starling.node.admin.EventAddReport.Warning;
import io.starling.node.control.Controller;
import io.starling.node.control.preparation.Preparation;
import io.starling.node.controlloop.ControlLoop;
import io.starling.node.controlloop.EventParameters;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.events.PlannedEvent;
import io.starling.node.json.Json;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code event-add} action: stores an event, and then estimates what it will move. Once the
 * event is stored the action succeeds, with or without an estimate.
 *
 * @param store the local action that stores the event
 * @param usableCpuShare of a node, as the scaling advice assumes it
 */
record EventAddAction(
    AdminAction store,
    NodeParts parts,
    ControlLoop loop,
    ClusterCalls calls,
    DoubleSupplier usableCpuShare)
    implements AdminAction {
  private static final Logger LOG = LoggerFactory.getLogger(EventAddAction.class);

  /** For the control thread, and for the other nodes. The client waits five seconds in all. */
  private static final long WAIT_MILLIS = 1_200;

  /** What only the control thread may read. */
  private record Reading(boolean effectKnown, boolean paused, EventEstimate estimate) {}

  @Override
  public Outcome perform(Map<String, String> parameters) {
    String format = parameters.getOrDefault("format", "text");
    if (!format.equals("text") && !format.equals("json")) {
      return new Refused("format must be text or json");
    }
    Outcome stored = store.perform(parameters);
    if (stored instanceof Refused) {
      return stored;
    }
    EventAddReport report;
    try {
      report = report(stored.text(), parameters);
    } catch (TimeoutException busy) {
      report = withoutEstimate(stored.text(), "this node is busy");
    } catch (ExecutionException | RuntimeException e) {
      LOG.warn("Cannot estimate the moves for an event", e);
      report = withoutEstimate(stored.text(), "see the node's log");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      report = withoutEstimate(stored.text(), "the node is stopping");
    }
    return new Done(format.equals("json") ? Json.write(report) : report.text());
  }

  private EventAddReport report(String message, Map<String, String> parameters)
      throws InterruptedException, ExecutionException, TimeoutException {
    long nowMillis = parts.clock().millis();
    PlannedEvent event = EventParameters.parse(parameters, EventParameters::slots, nowMillis);
    OptionalLong start = event.nextStart(nowMillis);
    if (start.isEmpty()) {
      Warning late =
          new Warning("too_little_time", "The event has started, so nothing moves ahead of it.");
      return new EventAddReport(message, null, event.covers(nowMillis) ? List.of(late) : List.of());
    }
    Future<ClusterCalls.Replies<SegmentCosts>> costs =
        calls.gather(parts.liveNodes(), PeerAction.SEGMENT_COSTS, Map.of(), SegmentCosts.class);
    Reading reading = await(loop.thread().submit(() -> read(event, nowMillis, start.getAsLong())));
    if (!reading.effectKnown()) {
      return withoutEstimate(message, "the event's factor has not been learned yet");
    }
    ClusterCalls.Replies<SegmentCosts> replies = await(costs);
    if (!replies.missing().isEmpty()) {
      ClusterCalls.Missing first = replies.missing().getFirst();
      return withoutEstimate(message, "node " + NodeId.parse(first.node()) + " " + first.reason());
    }
    EventEstimate estimate = reading.estimate();
    if (!estimate.reports().keySet().equals(replies.parts().keySet())) {
      return withoutEstimate(message, "a node has not reported its load yet");
    }
    if (estimate.staying().isEmpty()) {
      return withoutEstimate(message, "all nodes are leaving");
    }
    Preparation preparation =
        estimate.prepare(
            parts.configurations().all(), parts.loops().layouts().get(), replies.parts().values());
    EventAddReport.Timing timing =
        new EventAddReport.Timing(
            (start.getAsLong() - nowMillis) / 1_000,
            parts.settings().balance().forecaster().distance().toSeconds(),
            reading.paused());
    return EventAddReport.of(message, preparation, timing, estimate.policy().nodeThreshold());
  }

  private Reading read(PlannedEvent event, long nowMillis, long startMillis) {
    Controller controller = loop.controller();
    List<NodeId> live = parts.liveNodes();
    SortedMap<NodeId, NodeReport> reports = new TreeMap<>();
    for (NodeStatus status : controller.input().statuses()) {
      if (live.contains(status.nodeId()) && status.report().load().capacity().cpu() > 0) {
        reports.put(status.nodeId(), status.report());
      }
    }
    return new Reading(
        loop.events().factorOf(event).isPresent(),
        controller.balancer().isPaused(),
        new EventEstimate(
            controller.balancer().policy(),
            parts.settings().cluster().replicas(),
            reports,
            Set.copyOf(controller.stayingNodes()),
            usableCpuShare.getAsDouble(),
            loop.events().changesAt(nowMillis),
            loop.events().changesAt(startMillis)));
  }

  private static <T> T await(Future<T> result)
      throws InterruptedException, ExecutionException, TimeoutException {
    return result.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static EventAddReport withoutEstimate(String message, String reason) {
    return new EventAddReport(
        message,
        null,
        List.of(new Warning("no_estimate", "No estimate of the moves: " + reason + ".")));
  }
}
