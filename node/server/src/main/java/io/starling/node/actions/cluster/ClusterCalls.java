package io.starling.node.actions.cluster;

import io.starling.gossip.membership.Member;
import io.starling.node.json.Json;
import io.starling.node.rpc.CallResult;
import io.starling.node.rpc.CallResult.Status;
import io.starling.node.rpc.PeerAction;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Calls several nodes at once and collects the answers that arrive in time. Thread-safe. */
final class ClusterCalls {
  private static final long WAIT_MILLIS = 700;

  /** A node that missed its last read is still asked, but holds up a report only this long. */
  private static final long SILENT_WAIT_MILLIS = 100;

  private final Caller caller;
  private final Supplier<List<Member>> members;
  private final Supplier<Set<NodeId>> away;
  private final Executor worker;
  private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();

  /** Makes one call. */
  @FunctionalInterface
  interface Caller {
    CompletableFuture<CallResult> call(
        Member target, PeerAction action, Map<String, String> parameters);
  }

  /** A node whose part of a report is absent. */
  public record Missing(String node, String reason) {}

  /** The parts of a report, by node. */
  record Replies<T>(SortedMap<NodeId, T> parts, List<Missing> missing) {}

  /**
   * @param away the segment members that are down
   * @param worker parses and merges the answers
   */
  ClusterCalls(
      Caller caller, Supplier<List<Member>> members, Supplier<Set<NodeId>> away, Executor worker) {
    this.caller = caller;
    this.members = members;
    this.away = away;
    this.worker = worker;
  }

  /** The live nodes, and those that are down but still hold copies. */
  SortedSet<NodeId> nodes() {
    TreeSet<NodeId> nodes = new TreeSet<>(away.get());
    members.get().forEach(member -> nodes.add(member.nodeId()));
    return nodes;
  }

  CompletableFuture<CallResult> call(
      NodeId node, PeerAction action, Map<String, String> parameters) {
    return members.get().stream()
        .filter(member -> member.nodeId().equals(node))
        .findFirst()
        .map(member -> caller.call(member, action, parameters))
        .orElseGet(
            () -> CompletableFuture.completedFuture(new CallResult(Status.NOT_SENT, "is down")));
  }

  /** Reads one part from each of the nodes. */
  <T> CompletableFuture<Replies<T>> gather(
      Collection<NodeId> targets,
      PeerAction action,
      Map<String, String> parameters,
      Class<T> type) {
    silent.retainAll(nodes());
    SortedMap<NodeId, CompletableFuture<CallResult>> calls = new TreeMap<>();
    targets.forEach(node -> calls.put(node, call(node, action, parameters)));
    CompletableFuture<?>[] waits =
        calls.entrySet().stream()
            .map(call -> waitFor(call.getKey(), call.getValue()))
            .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(waits).thenApplyAsync(_ -> collect(calls, type), worker);
  }

  private CompletableFuture<CallResult> waitFor(NodeId node, CompletableFuture<CallResult> call) {
    long millis = silent.contains(node) ? SILENT_WAIT_MILLIS : WAIT_MILLIS;
    var _ =
        call.thenAccept(result -> {
          if (result.isDone()) {
            silent.remove(node);
          }
        });
    return call.copy().completeOnTimeout(CallResult.NO_RESPONSE, millis, TimeUnit.MILLISECONDS);
  }

  private <T> Replies<T> collect(
      SortedMap<NodeId, CompletableFuture<CallResult>> calls, Class<T> type) {
    SortedMap<NodeId, T> parts = new TreeMap<>();
    List<Missing> missing = new ArrayList<>();
    calls.forEach((node, call) -> {
      CallResult result = call.getNow(CallResult.NO_RESPONSE);
      if (result.status() == Status.UNKNOWN) {
        silent.add(node);
      }
      if (!result.isDone()) {
        missing.add(new Missing(node.toHex(), failure(result)));
        return;
      }
      try {
        parts.put(node, Json.read(type, result.text()));
      } catch (IOException malformed) {
        missing.add(new Missing(node.toHex(), "sent an unreadable answer"));
      }
    });
    return new Replies<>(parts, missing);
  }

  /** Why a call failed, worded to follow the node's name. */
  static String failure(CallResult result) {
    return (result.status() == Status.REFUSED ? "refused: " : "") + result.text();
  }
}
