package io.starling.node.actions.cluster;

import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.controlloop.DimensionService;
import io.starling.node.dimensions.DimensionTracker;
import io.starling.node.dimensions.StepCounts;
import io.starling.node.dimensions.TrackedValues.Saved;
import io.starling.node.json.Json;
import io.starling.node.keypattern.DimensionValue;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * After a start, copies the dimension histories from the peer that has run longest, one page in
 * each step. A page that does not arrive is requested again in the next step. Thread-safe.
 */
final class DimensionBackfill {
  /** A history has up to 34 KB as text, and a response up to 1 MB. */
  private static final int PAGE_SIZE = 24;

  private static final long WAIT_MILLIS = 500;

  private final NodeId self;
  private final DimensionService service;

  /** The last value that was copied; null when all are. */
  private volatile @Nullable DimensionValue cursor = new DimensionValue("", "");

  /** The answer of a peer. */
  public record Page(List<Saved> histories) {}

  DimensionBackfill(NodeId self, DimensionService service) {
    this.self = self;
    this.service = service;
  }

  /**
   * @param usable the last step of each node that has the same patterns
   */
  void advance(ClusterCalls calls, Map<NodeId, StepCounts> usable) {
    DimensionValue after = cursor;
    if (after != null) {
      usable.entrySet().stream()
          .filter(each -> !each.getKey().equals(self))
          .max(Comparator.comparingLong(each -> each.getValue().step()))
          .ifPresent(peer -> request(calls, peer.getKey(), after));
    }
  }

  private void request(ClusterCalls calls, NodeId peer, DimensionValue after) {
    // A value can be twice as long as a call parameter.
    int half = after.value().length() / 2;
    Map<String, String> parameters =
        Map.of(
            "dimension",
            after.dimension(),
            "head",
            after.value().substring(0, half),
            "tail",
            after.value().substring(half));
    var _ =
        calls
            .call(peer, PeerAction.DIMENSION_HISTORY, parameters)
            .thenCompose(result -> service.withTracker(tracker -> merge(tracker, result)));
  }

  private boolean merge(DimensionTracker tracker, CallResult result) {
    if (result.isDone()) {
      List<Saved> page = Json.readUnchecked(Page.class, result.text()).histories();
      cursor =
          page.size() < PAGE_SIZE
              ? null
              : new DimensionValue(page.getLast().dimension(), page.getLast().value());
      page.forEach(saved -> tracker.values().restore(saved, System.currentTimeMillis()));
    }
    return result.isDone();
  }

  /** Answers a peer's request for a page. */
  Outcome page(Map<String, String> parameters) {
    DimensionValue after =
        new DimensionValue(
            parameters.getOrDefault("dimension", ""),
            parameters.getOrDefault("head", "") + parameters.getOrDefault("tail", ""));
    return service
        .<Outcome>withTracker(tracker ->
            new Outcome.Done(Json.write(new Page(tracker.values().save(after, PAGE_SIZE)))))
        .completeOnTimeout(
            new Outcome.Refused("the node is busy"), WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .join();
  }
}
