package io.starling.node.control.clients;

import io.starling.forecast.shed.BalanceOn;
import io.starling.forecast.shed.Move;
import io.starling.forecast.shed.NodeView;
import io.starling.forecast.shed.Past;
import io.starling.forecast.shed.PastMoves;
import io.starling.forecast.shed.Policy;
import io.starling.forecast.shed.ResourceVector;
import io.starling.forecast.shed.SegmentView;
import io.starling.forecast.shed.ShedRule;
import io.starling.forecast.shed.View;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Evens out the nodes' clients with the {@link ShedRule}, to which a client is a primary role that
 * any node can take. The rule sees only the load of clients. Moving segments does not change that,
 * so neither balancer undoes what the other has done.
 */
public final class ClientBalancer {

  /** An overload that is shorter is a burst, or is relieved by moving roles. */
  public static final Duration LASTING = Duration.ofSeconds(5);

  /** In which clients reconnect and show in the reports. It doubles with each further move. */
  static final Duration PAUSE = Duration.ofSeconds(15);

  private static final int DOUBLINGS_MAX = 8;

  /**
   * Beyond this multiple of the cluster's requests for each core, a node's own clients are the
   * cause.
   */
  private static final double UNEVEN = 1.25;

  private static final double NEARLY = 0.95;

  private final NodeId self;
  private final Policy policy;
  private @Nullable Long overSinceNanos;
  private @Nullable Long movedAtNanos;
  private long pauseNanos;

  /** What to do in a round. */
  public enum Step {
    NONE,
    /** Count each client's requests from now on. */
    COUNT,
    /** Go on counting. */
    WAIT,
    DECIDE
  }

  /**
   * @param share of this node's requests
   * @param past when it was moved, by the wall clock
   */
  public record Client(double share, PastMoves past) {}

  public ClientBalancer(NodeId self, Policy policy) {
    this.self = self;
    this.policy = policy.withBalanceOn(BalanceOn.CPU);
  }

  /**
   * @param nodes those that may take clients; without this one, it sheds none
   */
  public Step observe(List<ClientLoad> nodes, long nowNanos) {
    boolean pauses = movedAtNanos != null && nowNanos - movedAtNanos < pauseNanos;
    if (pauses || !isOverloadedByClients(nodes)) {
      overSinceNanos = null;
      return Step.NONE;
    }
    if (overSinceNanos == null) {
      overSinceNanos = nowNanos;
      return Step.COUNT;
    }
    if (nowNanos - overSinceNanos < LASTING.toNanos()) {
      return Step.WAIT;
    }
    overSinceNanos = null;
    return Step.DECIDE;
  }

  private boolean isOverloadedByClients(List<ClientLoad> nodes) {
    ClientLoad own = find(nodes, self);
    double requests = nodes.stream().mapToDouble(ClientLoad::requestsPerSecond).sum();
    double cores = nodes.stream().mapToDouble(ClientLoad::cores).sum();
    return own != null
        && own.busy() > policy.nodeThreshold()
        && own.requestsPerSecond() * cores > UNEVEN * requests * own.cores();
  }

  /**
   * Returns the target of each client that should move, by its index.
   *
   * @param servedPerSecond the commands of this node's primaries, which stay when clients go
   */
  public SortedMap<Integer, NodeId> decide(
      List<ClientLoad> nodes,
      List<Client> clients,
      double servedPerSecond,
      long nowNanos,
      long nowMillis) {
    SortedMap<Integer, NodeId> targets = new TreeMap<>();
    ClientLoad own = find(nodes, self);
    if (own == null || own.requestsPerSecond() <= 0) {
      return targets;
    }
    // Taking a request from a client is priced like executing one.
    double price = own.busy() * own.cores() / (own.requestsPerSecond() + servedPerSecond);
    View<NodeId> view =
        new View<>(
            self,
            nowMillis,
            nodes.stream().map(node -> view(node, price)).toList(),
            roles(nodes, clients, price * own.requestsPerSecond()),
            Past.NONE);
    for (Move<NodeId> move :
        new ShedRule<NodeId>(policy, NodeId::low)
            .relieve(view, node -> bearable(find(nodes, node), own, price), /* copies= */ false)
            .moves()) {
      targets.put(move.segment(), move.to());
    }
    if (!targets.isEmpty()) {
      pauseAfterMove(nowNanos);
    }
    return targets;
  }

  /**
   * A client may not follow, or may take others along: the longer pauses bound what that repeats.
   */
  private void pauseAfterMove(long nowNanos) {
    boolean again =
        movedAtNanos != null && nowNanos - movedAtNanos < pauseNanos + policy.freeze().toNanos();
    pauseNanos =
        again ? Math.min(2 * pauseNanos, PAUSE.toNanos() << DOUBLINGS_MAX) : PAUSE.toNanos();
    movedAtNanos = nowNanos;
  }

  /**
   * Its clients' load, plus its room. A node below the threshold may be filled to nearly the load
   * of this one: it has taken roles from here, which return when clients go.
   */
  private double bearable(@Nullable ClientLoad node, ClientLoad own, double price) {
    if (node == null || node.cores() <= 0 || node.busy() >= policy.nodeThreshold()) {
      return 0;
    }
    double limit = Math.max(policy.nodeThreshold(), NEARLY * own.busy());
    return price * node.requestsPerSecond() / node.cores() + limit - node.busy();
  }

  private static NodeView<NodeId> view(ClientLoad node, double price) {
    return new NodeView<>(
        node.node(),
        "",
        cpu(node.cores()),
        cpu(price * node.requestsPerSecond()),
        0,
        /* accepts= */ true,
        /* distrusted= */ false,
        0,
        0,
        0,
        0);
  }

  private List<SegmentView<NodeId>> roles(
      List<ClientLoad> nodes, List<Client> clients, double cores) {
    List<NodeId> all = List.copyOf(nodes.stream().map(ClientLoad::node).toList());
    List<SegmentView<NodeId>> roles = new ArrayList<>();
    for (Client client : clients) {
      roles.add(
          new SegmentView<>(
              roles.size(),
              self,
              all,
              all,
              cpu(cores * client.share()),
              ResourceVector.ZERO,
              0,
              0,
              client.past(),
              List.of(),
              List.of()));
    }
    return roles;
  }

  private static ResourceVector cpu(double cores) {
    return new ResourceVector(cores, 0, 0, 0, 0);
  }

  private static @Nullable ClientLoad find(List<ClientLoad> nodes, NodeId id) {
    return nodes.stream().filter(node -> node.node().equals(id)).findAny().orElse(null);
  }
}
