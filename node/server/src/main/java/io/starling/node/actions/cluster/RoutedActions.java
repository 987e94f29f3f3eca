package io.starling.node.actions.cluster;

import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.admin.AdminAction.Outcome.Done;
import io.starling.node.admin.AdminAction.Outcome.Refused;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.CallResult.Status;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Sends an operator's change to the nodes that must perform it, once, and waits for the outcome.
 */
record RoutedActions(ClusterCalls calls, Targets targets) {
  Outcome move(Map<String, String> parameters) {
    return onOne(
        () -> targets.segment(parameters.getOrDefault("segment", "")).primary(),
        PeerAction.MOVE,
        parameters);
  }

  Outcome drain(Map<String, String> parameters) {
    return onOne(
        () -> targets.node(parameters.getOrDefault("node", "")), PeerAction.DRAIN, parameters);
  }

  private Outcome onOne(
      Supplier<NodeId> target, PeerAction action, Map<String, String> parameters) {
    NodeId node;
    try {
      node = target.get();
    } catch (IllegalArgumentException invalid) {
      return new Refused("invalid request: " + invalid.getMessage());
    }
    CallResult result = await(calls.call(node, action, parameters), action);
    return result.isDone()
        ? new Done("node " + node + ": " + result.text())
        : new Refused(failure(node, result));
  }

  /** Succeeds only if every node does. The nodes that did succeed keep the change. */
  Outcome onAll(PeerAction action) {
    SortedMap<NodeId, CompletableFuture<CallResult>> started = new TreeMap<>();
    calls.nodes().forEach(node -> started.put(node, calls.call(node, action, Map.of())));
    List<String> failures = new ArrayList<>();
    Set<String> answers = new TreeSet<>();
    started.forEach((node, call) -> {
      CallResult result = await(call, action);
      if (result.isDone()) {
        answers.add(result.text());
      } else {
        failures.add(failure(node, result));
      }
    });
    String count =
        "applied on " + (started.size() - failures.size()) + " of " + started.size() + " nodes: ";
    return failures.isEmpty()
        ? new Done(count + String.join("; ", answers))
        : new Refused(count + String.join("; ", failures));
  }

  private static String failure(NodeId node, CallResult result) {
    return "node "
        + node
        + " "
        + ClusterCalls.failure(result)
        + (result.status() == Status.UNKNOWN ? ", so the outcome is unknown" : "");
  }

  private static CallResult await(CompletableFuture<CallResult> call, PeerAction action) {
    try {
      return call.get(action.timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return CallResult.NO_RESPONSE;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CallResult.NO_RESPONSE;
    }
  }
}
