package io.starling.chaos.harness.traffic;

import io.starling.chaos.harness.process.Address;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the primaries, which it learns from redirections. Each node has its own queue,
 * so an overloaded one delays no request for another. A request that is still queued a second after
 * it was due fails; that also bounds the queues and the redirections. Errors are not retried.
 */
public final class PipelinedClient implements AutoCloseable {
  static final long QUEUED_NANOS_MAX = 1_000_000_000;
  static final String NOT_SENT = "(not sent within 1 s)";
  static final String NODE_DOWN = "(node down)";

  private static final int CONNECTIONS_PER_NODE = 4;
  static final int IN_FLIGHT_PER_NODE = CONNECTIONS_PER_NODE * Pipeline.IN_FLIGHT_MAX;

  /** Gets exactly one call for each submitted request. */
  interface Listener {
    /**
     * @param failure null if the request was answered
     */
    void ended(Request request, long nowNanos, @Nullable String failure);
  }

  private final VersionedKeys keys;
  private final Selector selector;
  private final List<Node> nodes = new ArrayList<>();
  private final Node[] primaries = new Node[HashSlot.COUNT];
  private final ReplyHandler replies = new ReplyHandler();
  private final Set<Address> abandoned = ConcurrentHashMap.newKeySet();

  /** Writes that wait for a free key in their slot, during one pass over a queue. */
  private final ArrayDeque<Request> held = new ArrayDeque<>();

  private Listener listener = (request, nowNanos, failure) -> {};
  private int pending;
  private long nowNanos;

  /**
   * @param seed the cluster port of any node
   */
  public PipelinedClient(Address seed, VersionedKeys keys) throws IOException {
    this(List.of(seed), keys);
  }

  /**
   * @param seeds share the slots evenly until they redirect, which plain ports never do
   */
  public PipelinedClient(List<Address> seeds, VersionedKeys keys) throws IOException {
    this.keys = keys;
    selector = Selector.open();
    seeds.forEach(seed -> nodes.add(new Node(seed)));
    Arrays.setAll(primaries, slot -> nodes.get(slot % nodes.size()));
  }

  /**
   * Says that a node is gone for good, from any thread. Requests that are routed to it then fail,
   * and the following ones ask the first seed, which must stay.
   */
  public void abandon(Address node) {
    abandoned.add(node);
  }

  public VersionedKeys keys() {
    return keys;
  }

  /** Requests that have been submitted and have not ended. */
  int pending() {
    return pending;
  }

  void submit(Request request) {
    pending++;
    primaryOf(request).queue.addLast(request);
  }

  /**
   * Sends what it can, and waits for replies.
   *
   * @param waitMillis at least 1
   * @throws IOException if a node refuses a connection or breaks the protocol
   */
  void poll(long waitMillis, Listener current) throws IOException {
    listener = current;
    nowNanos = System.nanoTime();
    for (Node node : nodes) {
      node.send();
    }
    selector.select(waitMillis);
    nowNanos = System.nanoTime();
    for (SelectionKey ready : selector.selectedKeys()) {
      ((Pipeline) ready.attachment()).receive();
    }
    selector.selectedKeys().clear();
  }

  private Node primaryOf(Request request) {
    return primaries[keys.slot(request.key)];
  }

  private Node nodeNamedIn(String redirection) {
    int colon = redirection.lastIndexOf(':');
    Address address =
        new Address(
            redirection.substring(redirection.lastIndexOf(' ') + 1, colon),
            Integer.parseInt(redirection.substring(colon + 1)));
    for (Node node : nodes) {
      if (node.address.equals(address)) {
        return node;
      }
    }
    nodes.add(new Node(address));
    return nodes.getLast();
  }

  private void end(Request request, @Nullable String failure) {
    pending--;
    listener.ended(request, nowNanos, failure);
  }

  @Override
  public void close() throws IOException {
    try (selector) {
      for (Node node : nodes) {
        for (Pipeline connection : node.connections) {
          connection.close();
        }
      }
    }
  }

  private final class ReplyHandler implements Pipeline.Replies {
    @Override
    public void value(Request request, int version) {
      keys.answered(request, version);
      end(request, null);
    }

    @Override
    public void error(Request request, String text) {
      request.asking = text.startsWith("ASK ");
      if (request.asking || text.startsWith("MOVED ")) {
        keys.redirected(request);
        Node target = nodeNamedIn(text);
        if (!request.asking) {
          primaries[keys.slot(request.key)] = target;
        }
        target.queue.addLast(request);
      } else {
        keys.failed(request);
        end(request, text.split(" ", 2)[0]);
      }
    }
  }

  /** The queue and the connections of one node. */
  private final class Node {
    final Address address;
    final ArrayDeque<Request> queue = new ArrayDeque<>();
    final ArrayDeque<Pipeline> connections = new ArrayDeque<>();

    Node(Address address) {
      this.address = address;
    }

    void send() throws IOException {
      if (!queue.isEmpty() && abandoned.contains(address)) {
        failQueue();
      } else if (!queue.isEmpty()) {
        connect();
        drainQueue();
      }
      for (Pipeline connection : connections) {
        connection.flush(nowNanos);
      }
    }

    private void failQueue() {
      Arrays.setAll(
          primaries, slot -> primaries[slot].equals(this) ? nodes.getFirst() : primaries[slot]);
      while (!queue.isEmpty()) {
        end(queue.removeFirst(), NODE_DOWN);
      }
    }

    private void connect() throws IOException {
      connections.removeIf(connection -> !connection.isOpen());
      while (connections.size() < CONNECTIONS_PER_NODE) {
        connections.addLast(new Pipeline(address, selector, keys, replies));
      }
    }

    private void drainQueue() {
      Pipeline connection = nextWithRoom();
      while (!queue.isEmpty()) {
        Request request = queue.removeFirst();
        if (nowNanos - request.dueNanos > QUEUED_NANOS_MAX) {
          end(request, NOT_SENT);
        } else if (!request.asking && !primaryOf(request).equals(this)) {
          primaryOf(request).queue.addLast(request);
        } else if (connection == null) {
          queue.addFirst(request);
          break;
        } else if (request.write && !keys.findFreeKey(request)) {
          held.addLast(request);
        } else {
          keys.sending(request);
          connection.add(request);
          connection = connection.hasRoom() ? connection : nextWithRoom();
        }
      }
      while (!held.isEmpty()) {
        queue.addFirst(held.removeLast());
      }
    }

    /** Connections take turns by the batch, since one write to a socket is cheaper than several. */
    private @Nullable Pipeline nextWithRoom() {
      for (int tried = 0; tried < CONNECTIONS_PER_NODE; tried++) {
        connections.addLast(connections.removeFirst());
        if (connections.getLast().hasRoom()) {
          return connections.getLast();
        }
      }
      return null;
    }
  }
}
