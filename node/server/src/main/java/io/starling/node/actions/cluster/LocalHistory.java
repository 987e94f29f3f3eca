package io.starling.node.actions.cluster;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.control.Controller;
import io.starling.node.control.ControllerInput;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.events.RateSchedule;
import io.starling.node.history.LoadHistoryStore;
import io.starling.node.json.Json;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Answers a history call with this node's {@link HistorySums}. Runs on the forecast worker, and
 * borrows the control thread only to read histories, a few at a time.
 */
final class LocalHistory implements AdminAction {
  private static final int SEGMENTS_PER_TURN = 64;
  private static final long TURN_SECONDS_MAX = 3;
  private static final int CACHED_MAX = 32;

  /** An import or a peer may add to the past, which no key reflects. */
  private static final Duration LIFETIME = Duration.ofSeconds(20);

  private final NodeId self;
  private final ControllerInput input;
  private final LoadHistoryStore histories;
  private final ExecutorService control;
  private final LinkedHashMap<CurveKey, Cached> cache = new LinkedHashMap<>();

  private record CurveKey(
      HistoryWindow window, long endMillis, List<Integer> segments, long eventsEdition) {}

  private record Cached(long atNanos, String json) {}

  LocalHistory(NodeId self, Controller controller, ExecutorService control) {
    this.self = self;
    this.input = controller.input();
    this.histories = controller.load().history();
    this.control = control;
  }

  @Override
  public Outcome perform(Map<String, String> parameters) {
    HistoryWindow window = HistoryWindow.named(parameters.getOrDefault("step", ""));
    long endMillis = Long.parseLong(parameters.getOrDefault("end", ""));
    try {
      CurveKey key =
          control
              .submit(() ->
                  new CurveKey(
                      window,
                      endMillis,
                      segments(window, parameters),
                      input.announcements().edition()))
              .get(TURN_SECONDS_MAX, TimeUnit.SECONDS);
      Cached cached = cache.get(key);
      if (cached == null || System.nanoTime() - cached.atNanos() > LIFETIME.toNanos()) {
        cached = new Cached(System.nanoTime(), Json.write(read(key).toPart()));
      }
      cache.putLast(key, cached);
      if (cache.size() > CACHED_MAX) {
        cache.pollFirstEntry();
      }
      return new Done(cached.json());
    } catch (TimeoutException busy) {
      return new Refused("the control thread is busy");
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot read the load history", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Refused("the node is stopping");
    }
  }

  private List<Integer> segments(HistoryWindow window, Map<String, String> parameters) {
    String segment = parameters.get("segment");
    if (segment != null) {
      return List.of(Integer.valueOf(segment));
    }
    String primary = window.followsPrimary() ? self.toHex() : parameters.get("primary");
    if (primary == null) {
      return List.copyOf(histories.segments());
    }
    NodeId node = NodeId.parse(primary);
    return histories.segments().stream().filter(each -> leads(node, each)).toList();
  }

  private boolean leads(NodeId node, int segment) {
    Configuration known = input.configurations().of(segment);
    return known != null && known.primary().equals(node);
  }

  private HistorySums read(CurveKey key)
      throws InterruptedException, ExecutionException, TimeoutException {
    HistorySums sums = new HistorySums(key.window(), key.endMillis());
    List<Integer> segments = key.segments();
    for (int from = 0; from < segments.size(); from += SEGMENTS_PER_TURN) {
      List<Integer> batch =
          segments.subList(from, Math.min(segments.size(), from + SEGMENTS_PER_TURN));
      control
          .submit(() -> batch.forEach(segment -> add(segment, sums)))
          .get(TURN_SECONDS_MAX, TimeUnit.SECONDS);
    }
    return sums;
  }

  private void add(int segment, HistorySums sums) {
    LoadHistory<SegmentQuantity> history = histories.ofSegment(segment);
    if (history != null && !history.isEmpty()) {
      Announcements announced = input.announcements();
      sums.add(
          history,
          announced.of(segment),
          leads(self, segment) ? announced.rates(segment) : RateSchedule.NONE);
    }
  }
}
