package io.starling.node.control.preparation;

import io.starling.forecast.scaling.ScalingAdvice;
import io.starling.forecast.scaling.Told;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.storage.id.NodeId;
import java.util.List;

/**
 * What is expected to move ahead of an event, and whether the nodes suffice. The component names
 * are JSON keys of the admin API. Utilisations are fractions of a node's CPU.
 *
 * @param roles segments that get another primary
 * @param copies that go to another node
 * @param bytes of those copies
 * @param complete false if more would move than the estimate has followed
 * @param seconds that the moves take
 * @param noticeSeconds how long before the start they must be able to begin
 * @param nodes that take segments
 * @param nodesNeeded to stay below the threshold if the load were even
 * @param resource that decides {@code nodesNeeded}
 * @param busiestBefore the busiest node during the event if nothing moves
 * @param busiestAfter the same after the moves
 * @param heaviestSegment what the busiest segment alone takes of the largest node
 */
public record Preparation(
    int roles,
    int copies,
    long bytes,
    boolean complete,
    long seconds,
    long noticeSeconds,
    int nodes,
    int nodesNeeded,
    String resource,
    double busiestBefore,
    double busiestAfter,
    double heaviestSegment) {

  /** Until the reports show the event's load or the last step, and the next roles have passed. */
  private static final long STEP_SECONDS = 6;

  /** For a step that the model lacks, and for clients to find the new primaries. */
  private static final long ROLE_MARGIN_SECONDS = 9;

  /** The balancer starts no copy this shortly before an event. */
  private static final long COPY_MARGIN_SECONDS = 20;

  /**
   * The cluster before an event.
   *
   * @param nodes with their present loads; at least one must accept segments
   * @param copyBytesPerSecond the rate at which copies move
   */
  public record Cluster(
      Policy policy, int replicas, List<NodeView<NodeId>> nodes, double copyBytesPerSecond) {}

  /**
   * Estimates the moves for an event.
   *
   * @param changed segments whose members are all in the cluster
   * @param rise by how much the rates of all nodes together grow
   */
  public static Preparation of(Cluster cluster, List<EventSegment> changed, ResourceVector rise) {
    ModelCluster model = new ModelCluster(cluster.policy(), cluster.nodes(), changed);
    double before = model.busiest();
    boolean complete = !cluster.policy().balanceOn().counts(Resource.CPU) || model.balance();
    int roles = 0;
    int copies = 0;
    long bytes = 0;
    for (EventSegment segment : changed) {
      SegmentView<NodeId> after = model.segment(segment.segment());
      int added =
          (int) after.members().stream().filter(id -> !segment.members().contains(id)).count();
      roles += after.primary().equals(segment.primary()) ? 0 : 1;
      copies += added;
      bytes += added * segment.bytes();
    }
    long seconds =
        STEP_SECONDS * model.steps() + (long) Math.ceil(bytes / cluster.copyBytesPerSecond());
    boolean moves = roles + copies > 0;
    List<NodeView<NodeId>> staying = cluster.nodes().stream().filter(NodeView::accepts).toList();
    ScalingAdvice.Need need = need(cluster, staying, rise);
    if (need.expected() > staying.size()) {
      // New nodes first get the copies that segments lack, and with them every write.
      double copied =
          changed.stream()
              .mapToDouble(each ->
                  Math.max(0, cluster.replicas() - each.members().size()) * each.then().asBackup())
              .sum();
      need = need(cluster, staying, rise.with(Resource.CPU, rise.cpu() + copied));
    }
    return new Preparation(
        roles,
        copies,
        bytes,
        complete,
        moves ? seconds : 0,
        moves ? seconds + (copies > 0 ? COPY_MARGIN_SECONDS : ROLE_MARGIN_SECONDS) : 0,
        staying.size(),
        need.expected(),
        need.scarcest().label(),
        rounded(before),
        rounded(model.busiest()),
        rounded(heaviest(changed, staying)));
  }

  /** For the rates alone: an event says nothing of the data that it will store. */
  private static ScalingAdvice.Need need(
      Cluster cluster, List<NodeView<NodeId>> staying, ResourceVector rise) {
    ResourceVector total =
        ResourceVector.sum(cluster.nodes().stream().map(NodeView::load).toList()).plus(rise);
    ResourceVector share = ResourceVector.ZERO.withRates(rate -> total.get(rate) / staying.size());
    return ScalingAdvice.of(
            staying.stream().map(node -> new Told(node.capacity(), share, share)).toList(),
            List.of(),
            cluster.policy().nodeThreshold(),
            1)
        .needs()
        .getFirst();
  }

  private static double heaviest(List<EventSegment> changed, List<NodeView<NodeId>> nodes) {
    return changed.stream().mapToDouble(each -> each.then().asPrimary()).max().orElse(0)
        / nodes.stream().mapToDouble(node -> node.capacity().cpu()).max().orElse(1);
  }

  private static double rounded(double utilisation) {
    return Math.rint(100 * utilisation) / 100;
  }
}
