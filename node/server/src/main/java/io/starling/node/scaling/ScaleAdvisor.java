package io.starling.node.scaling;

import io.starling.forecast.scaling.DemandHistory;
import io.starling.forecast.scaling.RequestHistory;
import io.starling.forecast.scaling.ScalingInput;
import io.starling.forecast.scaling.ScalingPlan;
import io.starling.forecast.scaling.ScalingPlanner;
import io.starling.forecast.scaling.ScalingRule;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.Resources;
import io.starling.node.admin.ScaleReport;
import io.starling.node.events.RateSchedule;
import io.starling.node.load.LoadView;
import io.starling.node.load.RequestPrices;
import io.starling.node.load.RequestRate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records the cluster's demand and runs the {@link ScalingPlanner} on it. */
public final class ScaleAdvisor {
  /** A longer pause between samples is a gap in the history. */
  private static final long SAMPLE_MILLIS_MAX = 10_000;

  /** Another history must cover this much more to be worth a transfer. */
  private static final long GAIN_MILLIS_MIN = 15_000;

  /** The lead time follows changes above this share of it, since each retrains the models. */
  private static final double LEAD_TOLERANCE = 0.1;

  /** As configured. The planner's rule has the fill time added to its lead. */
  private final ScalingRule rule;

  private final RecentLoad recent;
  private final ScaleInFloor floor;
  private final ZoneFloor zoneFloor;
  private final Overhead cpuOverhead = new Overhead(Resources::cpu);
  private final Overhead networkOverhead = new Overhead(Resources::network);
  private DemandHistory history = new DemandHistory();
  private ScalingPlanner planner;
  private long coveredMillis;
  private long sampledMillis;
  private boolean wasStarting;
  private volatile double usableCpuShare = 1;
  private @Nullable Import imported;

  private record Import(RequestHistory requests, RequestCost cost) {}

  /**
   * The membership as this node sees it.
   *
   * @param absent nodes that are down and still hold copies
   * @param maintenance ids of the live nodes that are in maintenance or soon will be
   * @param starting whether this node may still lack members, events or history
   */
  public record Members(int live, int absent, List<String> maintenance, boolean starting) {}

  private record Size(int nodes, String reason, String explanation) {
    Size atLeast(Size other) {
      return other.nodes > nodes ? other : this;
    }
  }

  public ScaleAdvisor(ScalingRule rule) {
    this.rule = rule;
    this.floor = new ScaleInFloor(rule);
    this.zoneFloor = new ZoneFloor(rule);
    this.recent = new RecentLoad(rule.lead());
    this.planner = new ScalingPlanner(rule, history);
  }

  /** Takes a sample. While a part of the cluster is unknown, the advice is never to shrink. */
  public ScaleReport advise(ClusterDemand demand, Members members, long nowMillis) {
    return advise(demand, RateSchedule.NONE, RequestPrices.TYPICAL, members, nowMillis);
  }

  /** The same, with the reads and writes that events add to the cluster. */
  public ScaleReport advise(
      ClusterDemand demand,
      RateSchedule rates,
      RequestPrices prices,
      Members members,
      long nowMillis) {
    boolean complete = demand.reports().size() >= members.live() && !members.starting();
    if (complete && members.absent() < members.live()) {
      history.record(nowMillis, demand.load());
      coveredMillis += Math.clamp(nowMillis - sampledMillis, 0, SAMPLE_MILLIS_MAX);
      sampledMillis = nowMillis;
      convertImport(demand);
    }
    if (wasStarting && !members.starting()) {
      // A new planner holds the size that it sees first, which is only now reliable.
      planner = new ScalingPlanner(planner.rule(), history);
    }
    wasStarting = members.starting();
    int size = members.live() + members.absent();
    ResourceVector capacity = usableCapacity(demand);
    double cores = demand.meanCapacity().cpu();
    usableCpuShare = cores > 0 ? capacity.cpu() / cores : 1;
    Duration lead = updateLead(demand);
    double leadSeconds = (double) lead.toSeconds();
    ScalingInput input =
        new ScalingInput(
            size,
            members.maintenance().size(),
            capacity,
            recent.smooth(demand.withWaiting(usableCpuShare)),
            demand.growthWithin(leadSeconds).times(1 / leadSeconds),
            demand.events(nowMillis));
    ScalingPlan plan =
        planner.plan(
            nowMillis,
            input,
            time -> {
              RequestRate added = rates.highest(nowMillis, nowMillis + time.toMillis());
              return LoadView.vector(prices.total(added, rule.nodesMin()), 0);
            });
    Size advised =
        new Size(
                plan.wanted(),
                plan.reason().name().toLowerCase(Locale.ROOT),
                explain(plan, members))
            .atLeast(
                new Size(
                    floor.update(demand, input, plan, nowMillis),
                    "unequal_nodes",
                    "the smaller nodes alone would not suffice"));
    ZoneFloor.Need zones = ZoneFloor.Need.NONE;
    if (!complete || members.absent() > 0) {
      advised = advised.atLeast(new Size(size, "incomplete", "a node is down or has just started"));
    } else {
      zones = zoneFloor.update(demand, leadSeconds, nowMillis);
    }
    Resource scarcest = zones.nodes() > advised.nodes() ? zones.resource() : plan.resource();
    advised =
        advised.atLeast(new Size(zones.nodes(), "storage", "each zone holds a copy of all data"));
    return new ScaleReport(
        members.live(),
        advised.nodes(),
        Math.max(plan.needed(), zones.nodes()),
        advised.reason(),
        advised.explanation(),
        scarcest.label(),
        rule.nodesMin(),
        lead.toSeconds(),
        lead.minus(rule.lead()).toSeconds(),
        rule.scaleInDelay().toSeconds(),
        members.maintenance(),
        demand.full(rule.nodesMin()).orElse(null),
        demand.outlook(rule));
  }

  private Duration updateLead(ClusterDemand demand) {
    Duration wanted = rule.withLead(rule.lead().plus(demand.fillTime(rule.nodesMin()))).lead();
    Duration current = planner.rule().lead();
    if (wanted.minus(current).abs().toMillis() > LEAD_TOLERANCE * current.toMillis()) {
      planner.setLead(wanted);
    }
    return planner.rule().lead();
  }

  private void convertImport(ClusterDemand demand) {
    Import open = imported;
    if (open == null) {
      return;
    }
    open.cost()
        .observe(demand)
        .ifPresent(cost -> {
          coveredMillis += open.requests().writeTo(history, cost);
          planner.retrain();
        });
    if (open.cost().isFinal()) {
      imported = null;
    }
  }

  /** Adds past request rates. They count once the cost of a request has been measured. */
  public void importRates(RequestRates rates, long nowMillis) {
    RequestHistory requests = openImport().orElseGet(RequestHistory::new);
    long millis = rates.fromMillis();
    for (float rate : rates.perSecond()) {
      if (millis + rates.grid().stepMillis() <= nowMillis) {
        requests.add(rates.grid(), millis, rate, history);
      }
      millis += rates.grid().stepMillis();
    }
    resumeImport(requests);
  }

  /** The imported rates, until their conversion to demand is final. */
  public Optional<RequestHistory> openImport() {
    return Optional.ofNullable(imported).map(Import::requests);
  }

  /** Continues with a saved {@link #openImport}. */
  public void resumeImport(RequestHistory requests) {
    imported = new Import(requests, new RequestCost(requests.meanRate(), rule.lead()));
  }

  private ResourceVector usableCapacity(ClusterDemand demand) {
    ResourceVector mean = demand.meanCapacity();
    int nodes = demand.reports().size();
    for (Resource stored : List.of(Resource.MEMORY, Resource.DISK)) {
      mean = mean.with(stored, demand.capacityOfSmallest(nodes, stored, rule.nodesMin()) / nodes);
    }
    return mean.with(Resource.CPU, mean.cpu() / cpuOverhead.observe(demand.reports()))
        .with(Resource.NETWORK, mean.network() / networkOverhead.observe(demand.reports()));
  }

  private String explain(ScalingPlan plan, Members members) {
    int spares = members.maintenance().size();
    return plan.reason().description()
        + (spares == 0 ? "" : ", plus " + spares + " for maintenance")
        + (imported == null || imported.cost().isKnown()
            ? ""
            : "; imported history counts after similar load has been measured");
  }

  /** The share of a node's CPU that lasting overhead leaves to its segments. Thread-safe. */
  public double usableCpuShare() {
    return usableCpuShare;
  }

  /** The time that has been recorded in this history, on whichever nodes. */
  public long coveredMillis() {
    return coveredMillis;
  }

  /** Whether a node whose history covers the given time should take this one. */
  public boolean knowsMoreThan(long otherMillis) {
    return coveredMillis - GAIN_MILLIS_MIN > otherMillis;
  }

  /** The history as text, for the disk and for peers: the covered time, a space, and Base64. */
  public String export() {
    return coveredMillis + " " + Base64.getEncoder().encodeToString(history.encode());
  }

  /**
   * Continues with an exported history if it covers more than the present one.
   *
   * @throws IllegalArgumentException if the text is damaged
   */
  public void adopt(String exported) {
    int space = Math.max(0, exported.indexOf(' '));
    DemandHistory other =
        DemandHistory.decode(Base64.getDecoder().decode(exported.substring(space).strip()));
    long covered = Long.parseLong(exported.substring(0, space));
    if (covered > coveredMillis) {
      history = other;
      coveredMillis = covered;
      planner = new ScalingPlanner(planner.rule(), history);
    }
  }
}
