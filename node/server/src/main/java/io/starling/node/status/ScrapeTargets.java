package io.starling.node.status;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.starling.gossip.membership.Member;
import io.starling.node.admin.AdminAction;
import io.starling.node.controlloop.NodeParts;
import io.starling.node.json.Json;
import io.starling.storage.id.NodeId;
import io.starling.storage.metadata.MetadataStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's admin ports, for Prometheus HTTP service discovery.
 *
 * <p>A node that is down stays a target while it is a member of a segment, and for at least an hour
 * if it went down as one, so that Prometheus reports it as down. Gossip forgets such a node's
 * address, so the list is also stored. One thread updates it; any thread may read it.
 */
public final class ScrapeTargets implements AdminAction {
  private static final Logger LOG = LoggerFactory.getLogger(ScrapeTargets.class);
  private static final String RECORD = "scrape-targets";

  /** Copies may be replaced within a minute, which is too soon for an alert to fire. */
  private static final long RETENTION_MILLIS = Duration.ofHours(1).toMillis();

  private final String clusterId;
  private final boolean tls;
  private final Consumer<byte[]> store;
  private volatile List<Target> targets;
  private Set<String> previouslyLive = Set.of();

  /** The component names are stored in the data directory. */
  record Target(String id, String address, String zone, long keepUntilMillis) {}

  /** The format that Prometheus reads. */
  record TargetGroup(List<String> targets, Map<String, String> labels) {}

  ScrapeTargets(String clusterId, boolean tls, byte @Nullable [] stored, Consumer<byte[]> store) {
    this.clusterId = clusterId;
    this.tls = tls;
    this.store = store;
    this.targets = stored == null ? List.of() : decode(stored);
  }

  /** Loads the targets that the node knew when it last ran. */
  public static ScrapeTargets open(NodeParts parts) {
    MetadataStore metadata = parts.disk().metadata();
    EventExecutor loop = parts.eventLoops().next();
    return new ScrapeTargets(
        parts.metadata().id().toString(),
        parts.settings().security().adminTls() != null,
        metadata.get(RECORD),
        bytes ->
            parts
                .disk()
                .thread()
                .whenMetadataSynced(loop, () -> metadata.put(RECORD, bytes), () -> {}));
  }

  /** Adds the live nodes, and drops absent nodes that have expired or whose address was reused. */
  public void update(List<Member> live, Predicate<NodeId> holdsCopies, long nowMillis) {
    Set<String> liveIds =
        live.stream().map(member -> member.nodeId().toHex()).collect(Collectors.toSet());
    TreeMap<String, Target> byAddress = new TreeMap<>();
    for (Target known : targets) {
      if (liveIds.contains(known.id())) {
        continue;
      }
      boolean member = holdsCopies.test(NodeId.parse(known.id()));
      if (member && previouslyLive.contains(known.id())) {
        byAddress.put(
            known.address(),
            new Target(known.id(), known.address(), known.zone(), nowMillis + RETENTION_MILLIS));
      } else if (member || nowMillis < known.keepUntilMillis()) {
        byAddress.put(known.address(), known);
      }
    }
    previouslyLive = liveIds;
    for (Member member : live) {
      String address = NetUtil.toSocketAddressString(member.address().host(), member.adminPort());
      byAddress.put(address, new Target(member.nodeId().toHex(), address, member.zone(), 0));
    }
    List<Target> next = List.copyOf(byAddress.values());
    if (!next.equals(targets)) {
      targets = next;
      store.accept(Json.write(next).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Refuses before the first update: Prometheus keeps its targets on an error, but not on []. */
  @Override
  public AdminAction.Outcome perform(Map<String, String> parameters) {
    List<TargetGroup> groups = targets.stream().map(this::group).toList();
    return groups.isEmpty()
        ? new AdminAction.Outcome.Refused("this node is starting")
        : new AdminAction.Outcome.Done(Json.write(groups));
  }

  private TargetGroup group(Target target) {
    Map<String, String> labels = new TreeMap<>();
    labels.put("__scheme__", tls ? "https" : "http");
    labels.put("__meta_starling_cluster_id", clusterId);
    labels.put("__meta_starling_node_id", target.id());
    labels.put("__meta_starling_zone", target.zone());
    return new TargetGroup(List.of(target.address()), labels);
  }

  private static List<Target> decode(byte[] stored) {
    try {
      return Json.readList(Target.class, stored);
    } catch (IOException e) {
      LOG.warn("Ignoring the stored scrape targets: {}", e.getMessage());
      return List.of();
    }
  }
}
