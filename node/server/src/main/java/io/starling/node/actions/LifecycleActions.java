package io.starling.node.actions;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.admin.AdminAction;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.admin.ControlTurn;
import io.starling.node.control.Controller;
import io.starling.node.control.placement.PeerFreeCapacity;
import io.starling.node.control.placement.PlacementReconciler;
import io.starling.node.controlloop.OperatorOverrides;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.shard.SegmentSnapshot;
import io.starling.storage.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;

/** The {@code drain} and {@code forget} admin actions. Both run on the control thread. */
public final class LifecycleActions {
  private final NodeId self;
  private final int replicas;
  private final Controller controller;
  private final PlacementReconciler reconciler;
  private final ControlTurn turn;
  private final OperatorOverrides overrides;

  /**
   * @param overrides persists a drain across restarts
   */
  public LifecycleActions(
      NodeId self,
      int replicas,
      Controller controller,
      ExecutorService control,
      OperatorOverrides overrides) {
    this.self = self;
    this.replicas = replicas;
    this.controller = controller;
    this.reconciler = controller.placement();
    this.turn = new ControlTurn(control);
    this.overrides = overrides;
  }

  /** The actions, by name. */
  public SortedMap<String, AdminAction> byName() {
    TreeMap<String, AdminAction> actions = new TreeMap<>();
    actions.put("drain", overrides.durably(turn.of(this::drain)));
    actions.put("forget", turn.of(this::forget));
    return actions;
  }

  private Outcome drain(Map<String, String> parameters) {
    if (parameters.getOrDefault("undo", "false").equals("true")) {
      leave(NodeLifecycle.STAYS);
      return new Done(
          reconciler.isInMaintenance()
              ? "the node stays out of service until its maintenance event ends or is removed"
              : "drain cancelled: the node accepts copies again");
    }
    OtherNodes known = others();
    int others = known.stayers().size();
    if (others == 0) {
      return new Refused(
          ("no other node can take the copies%s. Start another node first, or cancel another"
                  + " drain (drain NODE --undo)")
              .formatted(known.exceptions()));
    }
    boolean force = parameters.getOrDefault("force", "false").equals("true");
    if (others < replicas && !force) {
      return new Refused(
          ("only %d other nodes are available%s, but each segment needs %d copies: start"
                  + " another node first, or accept fewer copies with --force")
              .formatted(others, known.exceptions(), replicas));
    }
    MemoryLimit limit = controller.input().memoryLimit();
    boolean limited = limit.bytes() > 0 && others >= replicas;
    int unplaced = limited ? copiesThatDoNotFit(known.stayers()) : 0;
    Optional<String> refusal = force ? Optional.empty() : refusal(unplaced, limit);
    if (refusal.isPresent()) {
      return new Refused(refusal.get());
    }
    leave(force ? NodeLifecycle.EVACUATES : NodeLifecycle.DRAINS);
    return new Done(
        "draining: copies move to the other nodes" + consequence(others, unplaced, limit));
  }

  /**
   * Why a node is not drained without force; empty if it is.
   *
   * @param unplaced copies that do not fit into the memory of others
   * @param limit of that memory
   */
  public static Optional<String> refusal(int unplaced, MemoryLimit limit) {
    return unplaced == 0 || !limit.refuses()
        ? Optional.empty()
        : Optional.of(
            ("%d copies do not fit into the maxmemory of the other nodes, which would refuse"
                    + " writes: raise their limit (CONFIG SET maxmemory), start another node first, or"
                    + " use --force")
                .formatted(unplaced));
  }

  /** What is worse from then on; empty if nothing is. */
  private String consequence(int others, int unplaced, MemoryLimit limit) {
    if (others < replicas) {
      return ", and segments continue with "
          + (others < 3 ? "ONE copy: the next node failure loses data" : "fewer copies");
    }
    if (unplaced == 0) {
      return "";
    }
    return limit.refuses()
        ? ", which will REFUSE WRITES: raise their maxmemory"
        : ", which will evict keys: %d copies do not fit into their maxmemory".formatted(unplaced);
  }

  private OtherNodes others() {
    return OtherNodes.of(
        controller.input().members().stream()
            .map(Member::nodeId)
            .filter(node -> !node.equals(self))
            .toList(),
        reconciler.away().keySet(),
        reconciler::leaveOf);
  }

  private void leave(NodeLifecycle how) {
    reconciler.leave(how);
    overrides.leave(how);
  }

  private Outcome forget(Map<String, String> parameters) {
    String named = parameters.getOrDefault("node", "");
    List<NodeId> present = controller.input().members().stream().map(Member::nodeId).toList();
    if (!NodeNames.called(named, present).isEmpty()) {
      return new Refused("node " + named + " is still running: drain it, then stop it");
    }
    List<NodeId> found = NodeNames.called(named, reconciler.away().keySet());
    if (found.size() > 1) {
      return new Refused(found.size() + " nodes match " + named + ": give more digits");
    }
    if (found.isEmpty()) {
      return new Done("nothing to forget: no segment has a member with this id");
    }
    List<Integer> only = onlyCopiesOf(found.get(0), present);
    if (!only.isEmpty()) {
      return new Refused(
          "the node has the only copies of %d segments (%d, ...): restart it, or that data is lost"
              .formatted(only.size(), only.get(0)));
    }
    reconciler.forget(found.get(0), System.nanoTime());
    return new Done("node %s is replacing the copies where possible".formatted(self));
  }

  private int copiesThatDoNotFit(List<NodeId> targets) {
    return new PeerFreeCapacity(targets, controller.input().statuses())
        .lacksFor(controller.input().segments().stream().filter(SegmentSnapshot::member).toList());
  }

  /** The segments of a node that have no live member. */
  private List<Integer> onlyCopiesOf(NodeId node, List<NodeId> live) {
    return controller.input().configurations().all().stream()
        .filter(each -> each.hasMember(node) && Collections.disjoint(each.members(), live))
        .map(Configuration::segment)
        .toList();
  }
}
