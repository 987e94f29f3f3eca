package io.starling.node.client.cluster;

import io.starling.node.client.cluster.ClusterNode.Health;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Replies of CLUSTER SLOTS, SHARDS, NODES and INFO (redis.io, command reference). A node that is a
 * backup of a range is listed as its replica, so that clients which read from replicas find it.
 *
 * <p>A node that is cut off says so instead of telling clients where to go. Redis tells them what
 * it knew last; but Jedis believes the first node that it asks, and would be led astray for as long
 * as a partition lasts. Told an error it asks the next one, and so does Lettuce.
 */
public final class ClusterTopology {
  private static final Reply CUT_OFF = Reply.failure(ErrorCode.CLUSTERDOWN, "The cluster is down");

  private final ClusterView view;
  private final Map<NodeId, ClusterNode> nodes;
  private final List<SlotRange> ranges;

  private ClusterTopology(ClusterView view) {
    this.view = view;
    this.nodes = new LinkedHashMap<>();
    for (ClusterNode node : view.nodes()) {
      nodes.put(node.id(), node);
    }
    this.ranges = SlotRange.all(view);
  }

  /** The topology at this moment. */
  public static ClusterTopology of(ClusterView view) {
    return new ClusterTopology(view);
  }

  /**
   * Reply of CLUSTER SLOTS: a row a range, its primary first. redis-py and node-redis take a node
   * for what it is in the first row that names it, and send FLUSHALL, DBSIZE or SCAN only to those
   * that they take for primaries. So each primary has a first row, of one slot, to itself.
   *
   * @param withReplicas whether the other members follow the primary
   */
  public Reply slots(boolean withReplicas) {
    if (isCutOff()) {
      return CUT_OFF;
    }
    TreeSet<NodeId> introduced = new TreeSet<>();
    List<Reply> introductions = new ArrayList<>();
    List<Reply> rows = new ArrayList<>();
    for (SlotRange range : ranges) {
      NodeId primary = range.placement().primary();
      int first = range.first();
      if (nodes.containsKey(primary) && introduced.add(primary)) {
        introductions.add(slotsRow(first, first, List.of(primary)));
        first++;
      }
      if (first <= range.last()) {
        SegmentPlacement placement = range.placement();
        List<NodeId> listed = withReplicas ? primaryFirst(placement) : List.of(contact(placement));
        rows.add(slotsRow(first, range.last(), listed));
      }
    }
    introductions.addAll(rows);
    return new Reply.Array(introductions);
  }

  /** Whether most of the nodes that hold copies are out of reach: others may know better. */
  private boolean isCutOff() {
    TreeSet<NodeId> holders = new TreeSet<>();
    ranges.forEach(range -> holders.addAll(range.placement().members()));
    return 2 * holders.stream().filter(this::isReachable).count() < holders.size();
  }

  private boolean isReachable(NodeId id) {
    ClusterNode node = nodes.get(id);
    return node != null && node.health() != Health.FAILED;
  }

  private Reply slotsRow(int first, int last, List<NodeId> holders) {
    List<Reply> row = new ArrayList<>();
    row.add(Reply.number(first));
    row.add(Reply.number(last));
    for (NodeId member : holders) {
      ClusterNode node = nodes.get(member);
      if (node != null) {
        row.add(slotsNode(node));
      }
    }
    // No holder is known yet: this node takes the request to whoever it is.
    if (row.size() == 2) {
      row.add(slotsNode(self()));
    }
    return new Reply.Array(row);
  }

  private ClusterNode self() {
    ClusterNode self = nodes.get(view.self());
    if (self == null) {
      throw new IllegalStateException("node " + view.self() + " is not among " + nodes.keySet());
    }
    return self;
  }

  private static Reply slotsNode(ClusterNode node) {
    return new Reply.Array(
        List.of(
            Reply.Bulk.of(node.host()),
            Reply.number(node.ports().cluster()),
            Reply.Bulk.of(node.redisId()),
            new Reply.Pairs(List.of())));
  }

  /**
   * Reply of CLUSTER SHARDS: for each node the slots it is primary of, and who backs all of them
   * up.
   *
   * @param tls whether the port is also reported as {@code tls-port}
   */
  public Reply shards(boolean tls) {
    if (isCutOff()) {
      return CUT_OFF;
    }
    List<Reply> shards = new ArrayList<>();
    for (ClusterNode node : nodes.values()) {
      List<Reply> bounds = new ArrayList<>();
      for (SlotRange range : rangesOf(node)) {
        bounds.add(Reply.number(range.first()));
        bounds.add(Reply.number(range.last()));
      }
      List<Reply> members = new ArrayList<>();
      members.add(shardsNode(node, "master", tls));
      backupsOf(node.id()).forEach(backup -> members.add(shardsNode(backup, "replica", tls)));
      shards.add(
          new Reply.Pairs(
              List.of(
                  Reply.Bulk.of("slots"),
                  new Reply.Array(bounds),
                  Reply.Bulk.of("nodes"),
                  new Reply.Array(members))));
    }
    return new Reply.Array(shards);
  }

  /**
   * What clients are to ask a node for: all that it is primary of, and what it holds of a primary
   * that is gone, as long as there is no other. Clients that find a slot nowhere give up.
   */
  private List<SlotRange> rangesOf(ClusterNode node) {
    return SlotRange.joined(ranges, range -> contact(range.placement()).equals(node.id()));
  }

  private NodeId contact(SegmentPlacement placement) {
    return primaryFirst(placement).stream()
        .filter(nodes::containsKey)
        .findFirst()
        .orElse(view.self());
  }

  /** The nodes that hold a copy of all that a node is primary of. */
  private List<ClusterNode> backupsOf(NodeId primary) {
    List<SlotRange> led =
        ranges.stream().filter(range -> range.placement().primary().equals(primary)).toList();
    return nodes.values().stream()
        .filter(node -> !led.isEmpty() && !node.id().equals(primary))
        .filter(
            node -> led.stream().allMatch(each -> each.placement().members().contains(node.id())))
        .toList();
  }

  private static Reply shardsNode(ClusterNode node, String role, boolean tls) {
    List<Reply> fields =
        new ArrayList<>(
            List.of(
                Reply.Bulk.of("id"),
                Reply.Bulk.of(node.redisId()),
                Reply.Bulk.of("port"),
                Reply.number(node.ports().cluster()),
                Reply.Bulk.of("ip"),
                Reply.Bulk.of(node.host()),
                Reply.Bulk.of("endpoint"),
                Reply.Bulk.of(node.host()),
                Reply.Bulk.of("role"),
                Reply.Bulk.of(role),
                Reply.Bulk.of("replication-offset"),
                Reply.number(0),
                Reply.Bulk.of("health"),
                Reply.Bulk.of(node.health().inShards())));
    if (tls) {
      fields.add(Reply.Bulk.of("tls-port"));
      fields.add(Reply.number(node.ports().cluster()));
    }
    return new Reply.Pairs(fields);
  }

  /** Reply of CLUSTER NODES: a line a node. */
  public Reply nodes() {
    if (isCutOff()) {
      return CUT_OFF;
    }
    StringBuilder lines = new StringBuilder();
    for (ClusterNode node : nodes.values()) {
      appendLine(node, lines);
    }
    return Reply.Bulk.of(lines.toString());
  }

  private void appendLine(ClusterNode node, StringBuilder lines) {
    String myself = node.id().equals(view.self()) ? "myself," : "";
    lines
        .append(node.redisId())
        .append(' ')
        .append("%s:%d@%d".formatted(node.host(), node.ports().cluster(), node.ports().peer()))
        .append(' ')
        .append(myself)
        .append("master")
        .append(node.health().flag())
        .append(" - 0 0 ")
        .append(epochOf(node.id()))
        .append(' ')
        .append(node.health().link());
    for (SlotRange range : rangesOf(node)) {
      lines.append(' ').append(range);
    }
    lines.append('\n');
  }

  /** Redis has one epoch a node; the highest of the segments it serves rises with every change. */
  private long epochOf(NodeId primary) {
    long epoch = 0;
    for (SlotRange range : ranges) {
      if (range.placement().primary().equals(primary)) {
        epoch = Math.max(epoch, range.placement().epoch());
      }
    }
    return epoch;
  }

  /** Reply of CLUSTER INFO; the state is ok if every primary is believed to be up. */
  public Reply info() {
    int served = 0;
    long epoch = 0;
    for (SlotRange range : ranges) {
      if (isReachable(range.placement().primary())) {
        served += range.last() - range.first() + 1;
      }
      epoch = Math.max(epoch, range.placement().epoch());
    }
    long serving = ranges.stream().map(range -> range.placement().primary()).distinct().count();
    return Reply.Bulk.of(
        """
        cluster_state:%s
        cluster_slots_assigned:%d
        cluster_slots_ok:%d
        cluster_slots_pfail:0
        cluster_slots_fail:%d
        cluster_known_nodes:%d
        cluster_size:%d
        cluster_current_epoch:%d
        cluster_my_epoch:%d
        cluster_stats_messages_sent:0
        cluster_stats_messages_received:0
        total_cluster_links_buffer_limit_exceeded:0
        """
            .formatted(
                served == HashSlot.COUNT ? "ok" : "fail",
                HashSlot.COUNT,
                served,
                HashSlot.COUNT - served,
                nodes.size(),
                serving,
                epoch,
                epochOf(view.self()))
            .replace("\n", "\r\n"));
  }

  private static List<NodeId> primaryFirst(SegmentPlacement placement) {
    List<NodeId> ordered = new ArrayList<>(placement.members());
    ordered.remove(placement.primary());
    ordered.addFirst(placement.primary());
    return ordered;
  }
}
