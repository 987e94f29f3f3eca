package io.starling.gossip.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.util.concurrent.Ticker;
import io.starling.gossip.lineage.LineageGate;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Peer connections over TCP. Wires acceptor, dialer and links together; the package documentation
 * says how they work. All methods may be called from any thread.
 */
public final class NettyPeerTransport implements PeerTransport, PeerConnections, AutoCloseable {
  private final IoEventLoopGroup loops;
  private final LocalPeer local;
  private final NodeId nodeId;
  private final AddressBook addresses = new AddressBook();
  private final MessageHandlers handlers = new MessageHandlers();
  private final PeerListeners listeners = new PeerListeners();
  private final TransportCounters counters = new TransportCounters();
  private final ConcurrentHashMap<NodeId, PeerLink> links = new ConcurrentHashMap<>();
  private final ConcurrentHashMap<PeerAddress, CompletableFuture<NodeId>> seeds =
      new ConcurrentHashMap<>();

  /** Who answered at addresses that are spelled otherwise than nodes tell their own. */
  private final ConcurrentHashMap<PeerAddress, NodeId> otherSpellings = new ConcurrentHashMap<>();

  private final PeerDialer dialer;
  private final LinkContext context;
  private final PeerAcceptor acceptor;
  private final Channel server;
  private volatile boolean closed;

  private NettyPeerTransport(
      IoEventLoopGroup loops, PeerIdentity identity, PeerSettings settings, SecureRandom random)
      throws IOException {
    this.loops = loops;
    this.nodeId = identity.nodeId();
    this.local = new LocalPeer(identity, settings.advertised(), settings.secret(), random);
    List<EventLoop> all = EventLoops.listOf(loops);
    local.propose(settings.mac(), all.size());
    FrameSource frames = new FrameSource(handlers, counters);
    RefusalLog refusals = new RefusalLog();
    PeerTls tls = settings.tls();
    this.dialer =
        new PeerDialer(
            loops,
            local,
            settings.handshakeTimeout(),
            tls == null ? null : tls.dialerContext(),
            refusals,
            frames);
    this.context =
        new LinkContext(
            local,
            all,
            dialer,
            addresses,
            seeds::containsKey,
            listeners,
            counters,
            settings.queueBytesMax(),
            random);
    this.acceptor =
        new PeerAcceptor(
            local,
            settings,
            tls == null ? null : tls.acceptorContext(),
            frames,
            refusals,
            listeners,
            new Arrivals());
    handlers.put(
        MessageKind.LANE,
        (kind, from, payload) -> lanesTo(from).ifPresent(to -> to.receive(payload)));
    this.server = acceptor.bind(loops, loopbackUnlessSecret(settings));
    if (settings.advertised().port() == 0) {
      local.boundTo(((InetSocketAddress) server.localAddress()).getPort());
    }
  }

  /**
   * Opens the port. Handlers are added before {@link #start}.
   *
   * @param loops run the connections; shut down by the caller, after {@link #close}
   * @param random cryptographically strong
   * @throws IllegalArgumentException if there is no secret and the address is not a loopback
   *     address
   * @throws IOException if the address cannot be bound, or a certificate cannot be read
   */
  public static NettyPeerTransport open(
      IoEventLoopGroup loops, PeerIdentity identity, PeerSettings settings, SecureRandom random)
      throws IOException {
    return new NettyPeerTransport(loops, identity, settings, random);
  }

  private static InetSocketAddress loopbackUnlessSecret(PeerSettings settings) throws IOException {
    InetAddress bind = InetAddress.getByName(settings.bind().host());
    if (settings.secret().isEmpty() && !bind.isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "without a shared secret, any host that can reach "
              + settings.bind()
              + " could join: set the same secret on all nodes, or bind a loopback address"
              + " such as 127.0.0.1");
    }
    return new InetSocketAddress(bind, settings.bind().port());
  }

  /** Accepts connections from now on. May be called again. */
  public void start() {
    PeerAcceptor.start(server);
  }

  /** Where other nodes reach this one. */
  @Override
  public PeerAddress address() {
    return local.address();
  }

  /** The addresses by which peers are dialed. */
  public AddressBook addresses() {
    return addresses;
  }

  /** The cluster this node belongs to; empty until the first seed answered. */
  public Optional<ClusterId> clusterId() {
    return Optional.ofNullable(local.clusterId());
  }

  /** Sets the cluster id of a node that had none and has founded a cluster. */
  public void founded(ClusterId cluster) {
    local.founded(cluster);
  }

  /**
   * Has every handshake compare lineages. Call it before the first connection.
   *
   * @param sinceAnsweredPing the time since this node sent the last ping that a node answered
   */
  public void checkLineages(LineageGate lineages, Function<NodeId, Duration> sinceAnsweredPing) {
    Ticker ticker = loops.ticker();
    long sinceNanos = ticker.nanoTime();
    local.checkLineages(
        lineages,
        new TwinEvidence(() -> ticker.nanoTime() - sinceNanos, sinceAnsweredPing),
        peer -> acceptor.knowsTwin(peer, ticker.nanoTime()));
  }

  /** The peers that can be sent to now. */
  public List<NodeId> connectedPeers() {
    return links.keySet().stream().filter(this::isConnected).toList();
  }

  /** Answers probes for as long as this node has no cluster. */
  public void onProbe(ProbeHandler handler) {
    local.onProbe(handler);
  }

  /**
   * Sends a query of at most 512 bytes to the node at an address, without joining its cluster.
   * Fails like {@link #connect}.
   */
  public CompletionStage<ProbeResult> probe(PeerAddress address, byte[] query) {
    return dialer.probe(address, query, loops.next());
  }

  /** Disconnects nodes permanently: no further message is sent to them or dispatched from them. */
  public void refuse(Collection<NodeId> removed) {
    local.removed().addAll(removed);
    removed.forEach(this::drop);
    acceptor.close(removed);
  }

  /**
   * Sets the listener that is told, on an event loop, each time a peer refuses this node as
   * removed.
   */
  public void onRemoved(Consumer<NodeId> refusedBy) {
    local.removed().onOwnRemoval(refusedBy);
  }

  /** Disconnects the peers that do not support a feature level, and refuses them from now on. */
  public void requireLevel(int level) {
    local.requireLevel(level);
    acceptor.closeBelow(level);
    links.values().stream()
        .flatMap(link -> link.session().stream())
        .filter(session -> session.peer().levels().supported() < level)
        .forEach(session -> session.channel().close());
  }

  /** The highest feature level that an authenticated member has required in a handshake. */
  public int levelOfPeers() {
    return local.peersLevel();
  }

  /** The highest feature level that a peer supports; empty unless it is connected. */
  public Optional<Integer> levelSupportedBy(NodeId peer) {
    return Optional.ofNullable(links.get(peer))
        .flatMap(PeerLink::session)
        .map(session -> session.peer().levels().supported());
  }

  /** What went over the wire. */
  public TransportCounters counters() {
    return counters;
  }

  @Override
  public boolean send(NodeId to, int kind, ByteBuf payload) {
    PeerLink link = linkTo(to);
    if (link == null || payload.readableBytes() > MESSAGE_BYTES_MAX) {
      int size = payload.readableBytes();
      payload.release();
      Batch.checkSize(size);
      return false;
    }
    return link.writer().send(kind, payload);
  }

  @Override
  public boolean send(NodeId to, int kind, PayloadWriter writer) {
    PeerLink link = linkTo(to);
    return link != null && link.writer().send(kind, writer);
  }

  @Override
  public PeerTransport forLoop(int loop) {
    return new LoopTransport(this, loop);
  }

  /** The number of two-way connections to a peer that are in use. */
  public int openLanes(NodeId peer) {
    return lanesTo(peer).map(Lanes::openCount).orElse(0);
  }

  private Optional<Lanes> lanesTo(NodeId peer) {
    return Optional.ofNullable(links.get(peer)).flatMap(PeerLink::lanes);
  }

  @Override
  public boolean isConnected(NodeId to) {
    PeerLink link = links.get(to);
    return link != null && link.isConnected();
  }

  @Override
  public boolean isUncongested(NodeId to) {
    PeerLink link = links.get(to);
    return link != null && link.isUncongested();
  }

  @Override
  public void onMessage(int kind, PeerMessageHandler handler) {
    RemovedNodes removed = local.removed();
    handlers.put(
        kind,
        (received, from, payload) -> {
          if (!removed.contains(from)) {
            handler.onMessage(received, from, payload);
          }
        });
  }

  @Override
  public void addListener(PeerListener listener) {
    listeners.add(listener);
  }

  @Override
  public CompletionStage<NodeId> connect(PeerAddress address) {
    Optional<NodeId> told = addresses.nodeAt(address);
    NodeId known = told.orElseGet(() -> otherSpellings.get(address));
    PeerLink link = known == null ? null : linkTo(known);
    if (link == null || seeds.containsKey(address)) {
      return connectToSeed(address);
    }
    return link.whenConnected()
        .exceptionallyCompose(failure ->
            told.isEmpty() || isOtherNode(failure)
                ? connectToSeed(address)
                : CompletableFuture.failedStage(failure));
  }

  @Override
  public CompletionStage<List<PeerAddress>> resolve(PeerAddress address) {
    return HostResolver.resolve(address.host())
        .thenApply(found ->
            found.size() == 1
                ? List.of(address)
                : found.stream()
                    .map(ip -> new PeerAddress(ip.getHostAddress(), address.port()))
                    .toList());
  }

  private static boolean isOtherNode(Throwable failure) {
    return failure instanceof JoinRefused refused
        && refused.reason() == JoinRefused.Reason.OTHER_NODE;
  }

  private CompletionStage<NodeId> connectToSeed(PeerAddress address) {
    CompletableFuture<NodeId> outcome = new CompletableFuture<>();
    CompletableFuture<NodeId> earlier = seeds.putIfAbsent(address, outcome);
    if (earlier != null) {
      return earlier.minimalCompletionStage();
    }
    dialSeed(address, outcome);
    return outcome.minimalCompletionStage();
  }

  @Override
  public void locate(NodeId node, PeerAddress address) {
    if (!local.removed().contains(node)) {
      addresses.put(node, address);
    }
  }

  /**
   * Closes the connection to a process that is gone for good and forgets where it was; nothing
   * happens if the node has come back as another process.
   */
  @Override
  public void forget(NodeId node, long incarnation) {
    if (!acceptor.knowsOtherProcess(node, incarnation)) {
      drop(node);
    }
  }

  private void drop(NodeId node) {
    addresses.remove(node);
    otherSpellings.values().removeIf(node::equals);
    close(node);
  }

  private void close(NodeId node) {
    PeerLink link = links.remove(node);
    if (link != null) {
      link.loop().execute(link::close);
    }
  }

  /** Closes the port and all connections. */
  @Override
  public void close() {
    closed = true;
    server.close().awaitUninterruptibly();
    acceptor.close();
    links.keySet().forEach(this::close);
  }

  @Nullable PeerLink linkTo(NodeId to) {
    if (local.removed().contains(to)) {
      return null;
    }
    PeerLink link = links.get(to);
    if (link != null) {
      return link;
    }
    if (closed || to.equals(nodeId) || addresses.find(to).isEmpty()) {
      return null;
    }
    return links.computeIfAbsent(to, this::openLink);
  }

  private PeerLink openLink(NodeId to) {
    PeerLink link = new PeerLink(to, loops.next(), context);
    link.loop().execute(link::dial);
    return link;
  }

  private void dialSeed(PeerAddress address, CompletableFuture<NodeId> outcome) {
    EventLoop loop = loops.next();
    AtomicReference<@Nullable NodeId> connected = new AtomicReference<>();
    dialer
        .dial(address, peer -> declineIfConnected(peer, connected), loop)
        .whenCompleteAsync(
            (session, failure) -> {
              seeds.remove(address, outcome);
              CompletableFuture<NodeId> found =
                  session == null
                      ? reuse(address, connected.get(), failure)
                      : adopt(address, session, loop);
              found.whenComplete((node, lost) -> {
                boolean _ =
                    lost == null ? outcome.complete(node) : outcome.completeExceptionally(lost);
              });
            },
            loop);
  }

  /**
   * A seed address may lead to a node that is connected under another address. Completing the
   * handshake would replace that connection and lose the messages in flight. The acceptor does not
   * log a refusal with reason {@code SAME_NODE}.
   */
  private void declineIfConnected(Greeting peer, AtomicReference<@Nullable NodeId> connected)
      throws JoinRefused {
    PeerLink link = links.get(peer.nodeId());
    if (link != null && link.isConnectedTo(peer.incarnation())) {
      connected.set(peer.nodeId());
      throw new JoinRefused(JoinRefused.Reason.SAME_NODE, "the nodes are already connected");
    }
  }

  private CompletableFuture<NodeId> reuse(
      PeerAddress dialed, @Nullable NodeId connected, Throwable failure) {
    if (connected == null) {
      return CompletableFuture.failedFuture(failure);
    }
    otherSpellings.put(dialed, connected);
    return CompletableFuture.completedFuture(connected);
  }

  /**
   * Makes the connection to a seed the link to the node found there. Runs on the connection's loop.
   */
  private CompletableFuture<NodeId> adopt(PeerAddress dialed, Session session, EventLoop loop) {
    if (closed) {
      session.channel().close();
      return CompletableFuture.failedFuture(new IOException("the transport is closed"));
    }
    NodeId node = session.peer().nodeId();
    if (local.removed().contains(node)) {
      session.channel().close();
      return CompletableFuture.failedFuture(new IOException(RemovedNodes.describe(node)));
    }
    addresses.put(node, session.peer().address());
    if (!dialed.equals(session.peer().address())) {
      // A second connection would end the first one, and what is under way on it.
      otherSpellings.put(dialed, node);
    }
    PeerLink link = links.computeIfAbsent(node, id -> new PeerLink(id, loop, context));
    if (link.loop().inEventLoop()) {
      link.connected(session);
    } else {
      // A link keeps to its loop: it dials for itself.
      session.channel().close();
      link.loop().execute(link::heardOf);
    }
    return link.whenConnected();
  }

  private final class Arrivals implements PeerAcceptor.Arrivals {
    @Override
    public void arrived(Greeting greeting) {
      if (local.removed().contains(greeting.nodeId())) {
        // Removed while its handshake was completing.
        acceptor.close(List.of(greeting.nodeId()));
        return;
      }
      // They are of the peer's last session, and nothing on them may follow what comes now.
      lanesTo(greeting.nodeId()).ifPresent(Lanes::closeAll);
      addresses.put(greeting.nodeId(), greeting.address());
      PeerLink link = links.get(greeting.nodeId());
      if (link != null) {
        link.loop().execute(link::heardOf);
      }
    }

    @Override
    public void dialBack(PeerAddress address) {
      var _ = connectToSeed(address);
    }

    @Override
    public boolean attach(ConnectionTerms.LaneName lane, Session connection) {
      return lanesTo(connection.peer().nodeId())
          .map(lanes -> lanes.attach(lane, connection))
          .isPresent();
    }
  }
}
