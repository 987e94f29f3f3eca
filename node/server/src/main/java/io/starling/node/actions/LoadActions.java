package io.starling.node.actions;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Quantity;
import io.starling.forecast.history.Resolution;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.ControlTurn;
import io.starling.node.admin.HistoryReport;
import io.starling.node.admin.HistoryReport.Event;
import io.starling.node.admin.HistoryReport.NetworkShare;
import io.starling.node.control.LoadMonitor;
import io.starling.node.control.forecast.Announcements;
import io.starling.node.history.HistoryPart;
import io.starling.node.history.LoadHistoryStore;
import io.starling.storage.id.NodeId;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** What an operator may ask and tell of load, past and present. */
public final class LoadActions {
  private final NodeId self;
  private final LoadMonitor load;
  private final Announcements events;
  private final LoadHistoryStore book;
  private final IntSupplier segmentCount;
  private final ControlTurn turn;

  public LoadActions(
      NodeId self,
      LoadMonitor load,
      Announcements events,
      IntSupplier segmentCount,
      ExecutorService control) {
    this.self = self;
    this.load = load;
    this.events = events;
    this.book = load.history();
    this.segmentCount = segmentCount;
    this.turn = new ControlTurn(control);
  }

  /** The actions, by name. */
  public SortedMap<String, AdminAction> byName() {
    TreeMap<String, AdminAction> actions = new TreeMap<>();
    actions.put("history", turn.of(this::tell));
    actions.put("history-import", turn.of(this::learn));
    return actions;
  }

  private Outcome tell(Map<String, String> parameters) {
    Optional<Resolution> step = step(parameters.getOrDefault("step", "minute"));
    if (step.isEmpty()) {
      return new Refused("step must be one of " + Arrays.toString(Resolution.values()));
    }
    if (!parameters.containsKey("segment")) {
      return told(null, HistoryColumns.ofNode(), book.ofNode(), step.get());
    }
    Integer segment = segment(parameters);
    if (segment == null) {
      return new Refused(noSegment(parameters));
    }
    return told(segment, HistoryColumns.ofSegment(), book.ofSegment(segment), step.get());
  }

  private static Optional<Resolution> step(String name) {
    return Arrays.stream(Resolution.values())
        .filter(each -> each.name().toLowerCase(Locale.ROOT).equals(name))
        .findFirst();
  }

  private @Nullable Integer segment(Map<String, String> parameters) {
    String named = parameters.getOrDefault("segment", "");
    boolean known = named.matches("\\d{1,5}") && Integer.parseInt(named) < segmentCount.getAsInt();
    return known ? Integer.valueOf(named) : null;
  }

  private String noSegment(Map<String, String> parameters) {
    return "there is no segment %s: the range is 0 to %d"
        .formatted(parameters.get("segment"), segmentCount.getAsInt() - 1);
  }

  private <Q extends Quantity> Outcome told(
      @Nullable Integer segment,
      HistoryColumns<Q> columns,
      @Nullable LoadHistory<Q> history,
      Resolution step) {
    if (history == null || history.isEmpty()) {
      return new Done(
          new HistoryReport(
                  self.toHex(), segment, 0, step.stepSeconds(), List.of(), List.of(), List.of())
              .toJson());
    }
    long last = history.lastCell(step);
    long first = last - step.cells() + 1;
    while (first < last && history.observedSeconds(step, first) == 0) {
      first++;
    }
    return new Done(
        new HistoryReport(
                self.toHex(),
                segment,
                step.startMillis(first),
                step.stepSeconds(),
                columns.series(history, step, first, last),
                segment == null ? List.of() : network(segment),
                segment == null ? List.of() : events.of(segment).stream().map(Event::of).toList(),
                segment == null ? List.of() : events.rates(segment).periods())
            .toJson());
  }

  private List<NetworkShare> network(int segment) {
    return load.forecaster().networkShares(segment).entrySet().stream()
        .map(each -> new NetworkShare(each.getKey(), each.getValue()))
        .toList();
  }

  private Outcome learn(Map<String, String> parameters) {
    Integer segment = segment(parameters);
    if (segment == null) {
      return new Refused(noSegment(parameters));
    }
    try {
      byte[] history = Base64.getDecoder().decode(parameters.getOrDefault("history", ""));
      load.history().merge(new HistoryPart(segment, history), System.currentTimeMillis());
      return new Done("learned");
    } catch (IllegalArgumentException malformed) {
      return new Refused("malformed history: " + malformed.getMessage());
    }
  }
}
