package io.starling.node.status;

import io.starling.node.metrics.NodeMetrics;

/** What is measured by looking at the node when somebody asks. */
public final class NodeGauges {
  private NodeGauges() {}

  public static void register(NodeMetrics metrics, ClusterPicture picture, NodeFacts facts) {
    metrics.gauge(
        "segments.open",
        "Segments of the cluster that have a serving primary.",
        () -> picture.totals().open());
    metrics.gauge(
        "segments.without.primary",
        "Segments of the cluster that have no serving primary.",
        () -> picture.totals().withoutPrimary());
    metrics.gauge(
        "segments.under.replicated",
        "Segments of the cluster with too few live replicas.",
        () -> picture.totals().underReplicated());
    metrics.gauge(
        "segments.in.too.few.zones",
        "Segments of the cluster with two copies in one zone and none in another.",
        () -> picture.totals().crowded());
    metrics.gauge(
        "backups.out.of.sync",
        "Live backups of this node's primaries that have fallen behind.",
        picture::backupsOutOfSync);
    metrics.gauge(
        "segments.unverified",
        "Local copies that do not yet count in a majority.",
        () -> picture.totals().unverified());
    metrics.gauge("segments.primary", "Segments that this node leads.", picture::primaries);
    metrics.gauge("copies", "Segments of which this node is a member.", picture::copies);
    metrics.gauge(
        "copies.keys",
        "Entries in all local copies, including incoming ones.",
        picture::keysOfCopies);
    metrics.gauge(
        "nodes.present", "Nodes that this node sees, including itself.", picture::presentCount);
    metrics.gauge("keys", "Keys in the segments that this node leads.", () -> facts.keys().count());
    metrics.gauge(
        "memory.used.bytes",
        "Size of the entries in local copies.",
        () -> facts.memory().usedBytes());
    metrics.gauge(
        "memory.limit.bytes", "The maxmemory setting.", () -> facts.memory().limitBytes());
    metrics.gauge(
        "reserve.used.bytes",
        "Size of incoming copies and copies on probation.",
        facts::reservedBytes);
    metrics.gauge(
        "process.resident.memory.bytes",
        "Resident memory of the process.",
        () -> facts.memory().residentBytes());
  }
}
