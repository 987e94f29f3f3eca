package io.starling.node.controlloop;

import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.assignment.AssignmentCodec;
import io.starling.gossip.assignment.AssignmentExchange;
import io.starling.gossip.assignment.AssignmentMap;
import io.starling.gossip.assignment.AssignmentMessage;
import io.starling.gossip.assignment.AssignmentOutput;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.gossip.status.StatusCodec;
import io.starling.gossip.status.StatusExchange;
import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerTransport;
import io.starling.node.control.placement.KnownConfigurations;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * What this node tells the others without being asked, and hears of them: configurations and
 * status, each round with one random peer.
 *
 * <p>Thread rule: everything happens in one executor; {@link #adopted} and {@link #statuses} from
 * any thread.
 */
final class ClusterGossip {
  private static final int MESSAGE_BYTES_MAX = 64 << 10;

  /** After this many rounds with the same configurations and members, there is one a second. */
  private static final int SETTLED_ROUNDS = 20;

  private final PeerTransport transport;
  private final Executor executor;
  private final AssignmentMap assignments;
  private final AssignmentExchange assignmentExchange;
  private final StatusExchange statusExchange;
  private volatile List<NodeStatus> statuses = List.of();
  private List<NodeId> lastMembers = List.of();
  private long lastDigest;
  private long unchangedRounds;

  /**
   * @param startMillis wall-clock time of this start: grows from one to the next
   * @param learned told of a configuration that came from another node, in the executor
   */
  ClusterGossip(
      NodeId self,
      long startMillis,
      KnownConfigurations configurations,
      PeerTransport transport,
      Executor executor,
      RandomGenerator random,
      Consumer<Configuration> learned) {
    this.transport = transport;
    this.executor = executor;
    this.assignments = new AssignmentMap(configurations.segmentCount());
    this.assignmentExchange =
        new AssignmentExchange(
            self,
            assignments,
            MESSAGE_BYTES_MAX,
            random,
            new AssignmentOutput() {
              @Override
              public void send(NodeId to, AssignmentMessage message) {
                PeerMessages.send(
                    transport, to, MessageKind.ASSIGNMENT, AssignmentCodec.encode(message));
              }

              @Override
              public void learned(Configuration decided) {
                learned.accept(decided);
              }
            });
    this.statusExchange =
        new StatusExchange(
            self,
            startMillis,
            MESSAGE_BYTES_MAX,
            random,
            (to, message) ->
                PeerMessages.send(transport, to, MessageKind.STATUS, StatusCodec.encode(message)));
  }

  /**
   * Takes the messages of the peers from now on.
   *
   * @param complete told, in the executor, when the last status that was missing has come
   */
  void listen(Runnable complete) {
    PeerMessages.listen(
        transport,
        MessageKind.ASSIGNMENT,
        executor,
        (from, bytes) -> assignmentExchange.onMessage(from, AssignmentCodec.decode(bytes)));
    PeerMessages.listen(
        transport, MessageKind.STATUS, executor, (from, bytes) -> status(from, bytes, complete));
  }

  private void status(NodeId from, byte[] bytes, Runnable complete) {
    boolean lacked = !statusExchange.isComplete();
    statusExchange.onMessage(System.nanoTime(), from, StatusCodec.decode(bytes));
    statuses = statusExchange.statuses();
    if (lacked && statusExchange.isComplete()) {
      executor.execute(complete);
    }
  }

  /** A loop of this node has adopted a configuration. */
  void adopted(Configuration configuration) {
    executor.execute(() -> assignments.adopt(configuration));
  }

  /**
   * Compares configurations with one peer, and asks members whose status is missing: nothing is
   * decided without it, and a newcomer waits to be filled. In the executor, some times a second.
   */
  void compare(List<NodeId> members, boolean newSecond) {
    boolean same = lastDigest == assignments.digest() && lastMembers.equals(members);
    unchangedRounds = same ? unchangedRounds + 1 : 0;
    lastDigest = assignments.digest();
    lastMembers = members;
    if (unchangedRounds < SETTLED_ROUNDS || newSecond) {
      assignmentExchange.tick(members);
    }
    if (members.stream().anyMatch(member -> statusExchange.status(member).isEmpty())) {
      statusExchange.members(members);
      statusExchange.askUnknown();
      statusExchange.tick();
    }
  }

  /** Publishes the own report and begins a round; in the executor, about once a second. */
  void exchangeStatus(List<NodeId> members, NodeReport report, long nowNanos) {
    statusExchange.members(members);
    statusExchange.publish(nowNanos, report);
    statusExchange.tick();
    statuses = statusExchange.statuses();
  }

  /** The latest that is known of each member, this node included, in the order of their ids. */
  List<NodeStatus> statuses() {
    return statuses;
  }
}
