package io.starling.gossip.membership;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.scalecube.cluster.metadata.MetadataFields;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import io.starling.gossip.membership.wire.Envelope;
import io.starling.gossip.transport.MessageKind;
import io.starling.gossip.transport.PeerAddress;
import io.starling.gossip.transport.PeerConnections;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.BufferOverflowStrategy;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * What ScaleCube takes for its network: our peer connections. Its addresses are those of our peer
 * ports. A message that does not decode is dropped.
 */
final class PeerMessageTransport implements Transport {
  private static final Logger LOG = LoggerFactory.getLogger(PeerMessageTransport.class);

  /**
   * Messages that wait for one component of ScaleCube; beyond that they are lost, as on any
   * network.
   */
  private static final int WAITING_MAX = 4096;

  /** With which a node tells another whom it takes for members, every few seconds. */
  private static final String SYNC = "sc/membership/sync";

  /** No host has a slash. */
  private static final String SEED = "seed/";

  private final PeerConnections peers;
  private final LostMembers lost;
  private final Consumer<byte[]> periodicSync;
  private final Function<String, Optional<byte[]>> knownMetadata;
  private final Sinks.Many<Message> received = Sinks.many().multicast().directBestEffort();
  private volatile boolean stopped;

  /**
   * @param lost are told as well whom this node takes for members, one at a time
   * @param periodicSync receives each encoded membership table but the initial one
   * @param knownMetadata of the current members, by process id
   */
  PeerMessageTransport(
      PeerConnections peers,
      LostMembers lost,
      Consumer<byte[]> periodicSync,
      Function<String, Optional<byte[]>> knownMetadata) {
    this.knownMetadata = knownMetadata;
    this.periodicSync = periodicSync;
    this.peers = peers;
    this.lost = lost;
    peers.onMessage(MessageKind.MEMBERSHIP, (kind, from, payload) -> receive(from, payload));
  }

  /**
   * A seed in the form to give to ScaleCube. It drops a plain address that has this node's port and
   * the machine's name or address, although that can be another node's.
   */
  static String seed(PeerAddress address) {
    return SEED + address;
  }

  private static PeerAddress parse(String address) {
    return PeerAddress.parse(address.startsWith(SEED) ? address.substring(SEED.length()) : address);
  }

  @Override
  public String address() {
    return peers.address().toString();
  }

  @Override
  public Mono<Transport> start() {
    return Mono.just(this);
  }

  @Override
  public Mono<Void> stop() {
    return Mono.fromRunnable(() -> {
      stopped = true;
      synchronized (received) {
        received.tryEmitComplete();
      }
    });
  }

  @Override
  public boolean isStopped() {
    return stopped;
  }

  @Override
  public Mono<Void> send(String address, Message message) {
    return Mono.defer(() -> {
      byte[] bytes = EnvelopeCodec.encode(message).toByteArray();
      if (SYNC.equals(message.qualifier())) {
        lost.next().ifPresent(where -> sendIfThere(where, bytes));
        if (message.correlationId() == null) {
          periodicSync.accept(bytes);
        }
      }
      // Whoever asks may lose interest: the connection is for others as well, and a failure
      // that nobody waits for any more must not be logged as an error.
      boolean suppressCancel = true;
      CompletionStage<Mono<Void>> outcome =
          peers.connect(parse(address)).handle((node, failure) -> sent(node, failure, bytes));
      return Mono.fromFuture(outcome.toCompletableFuture(), suppressCancel)
          .flatMap(Function.identity());
    });
  }

  private void sendIfThere(PeerAddress address, byte[] bytes) {
    var _ =
        peers
            .connect(address)
            .thenAccept(node -> {
              boolean ignored =
                  peers.send(node, MessageKind.MEMBERSHIP, Unpooled.wrappedBuffer(bytes));
            });
  }

  private Mono<Void> sent(NodeId node, @Nullable Throwable failure, byte[] bytes) {
    return failure != null ? Mono.error(failure) : Mono.defer(() -> send(node, bytes));
  }

  private Mono<Void> send(NodeId node, byte[] bytes) {
    boolean sent = peers.send(node, MessageKind.MEMBERSHIP, Unpooled.wrappedBuffer(bytes));
    return sent ? Mono.empty() : Mono.error(new IOException("node " + node + " is unreachable"));
  }

  @Override
  public Mono<Message> requestResponse(String address, Message request) {
    return knownAnswer(request).map(Mono::just).orElseGet(() -> ask(address, request));
  }

  /**
   * ScaleCube fetches a member's metadata again whenever that member refutes a suspicion, and drops
   * the refutation if the reply is late. A slow node would be flooded by all others and then
   * removed. The metadata of a process never changes, so it is asked only once.
   */
  private Optional<Message> knownAnswer(Message request) {
    if (!MetadataFields.isIn(request.data())) {
      return Optional.empty();
    }
    var member = MetadataFields.of(request.data()).member();
    return knownMetadata
        .apply(member.id())
        .map(
            bytes -> Message.fromData(new MetadataFields(member, ByteBuffer.wrap(bytes)).toData()));
  }

  private Mono<Message> ask(String address, Message request) {
    return Mono.create(answer -> {
      Disposable awaited =
          listen()
              .filter(message -> request.correlationId().equals(message.correlationId()))
              .take(1)
              .subscribe(answer::success, answer::error, answer::success);
      Disposable sent = send(address, request).subscribe(nothing -> {}, answer::error);
      answer.onDispose(Disposables.composite(awaited, sent));
    });
  }

  @Override
  public Flux<Message> listen() {
    return received.asFlux().onBackpressureBuffer(WAITING_MAX, BufferOverflowStrategy.DROP_LATEST);
  }

  private void receive(NodeId from, ByteBuf payload) {
    if (payload.readableBytes() > EnvelopeCodec.BYTES_MAX) {
      LOG.debug(
          "Dropped an oversized membership message from node {} ({} bytes)",
          from,
          payload.readableBytes());
      return;
    }
    try {
      Envelope envelope = Envelope.parseFrom(ByteBufUtil.getBytes(payload));
      emit(EnvelopeCodec.decode(envelope));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      LOG.debug("Dropped a malformed membership message from node {}: {}", from, e.toString());
    }
  }

  private void emit(Message message) {
    synchronized (received) {
      received.tryEmitNext(message);
    }
  }
}
