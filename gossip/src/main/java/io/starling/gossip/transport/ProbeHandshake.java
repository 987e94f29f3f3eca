package io.starling.gossip.transport;

import com.google.protobuf.ByteString;
import io.netty.channel.ChannelHandlerContext;
import io.starling.gossip.transport.wire.Handshake;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The dialer's side of a handshake that carries one query and its answer, and then closes. */
final class ProbeHandshake extends HandshakeHandler {
  private static final int ANSWER_BYTES_MAX = 0xffff;

  private final LocalPeer local;
  private final Greeting dialer;
  private final CompletableFuture<ProbeResult> outcome;
  private @Nullable Greeting acceptor;

  ProbeHandshake(
      LocalPeer local, byte[] query, Duration timeout, CompletableFuture<ProbeResult> outcome) {
    super(timeout);
    this.local = local;
    this.dialer = local.greet(query);
    this.outcome = outcome;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    send(ctx, dialer.asSent());
    ctx.fireChannelActive();
  }

  @Override
  int stepBytesMax() {
    return acceptor == null ? super.stepBytesMax() : ANSWER_BYTES_MAX;
  }

  @Override
  void step(ChannelHandlerContext ctx, Handshake step, byte[] asSent) throws JoinRefused {
    if (acceptor == null) {
      acceptor = Greeting.read(step, asSent);
      local.refuseSelf(acceptor);
      send(ctx, local.keys(dialer, acceptor).dialerProofStep());
    } else {
      ProbeResult result = verify(acceptor, step);
      succeeded();
      ctx.close();
      outcome.complete(result);
    }
  }

  private ProbeResult verify(Greeting peer, Handshake step) throws JoinRefused {
    if (!step.hasProof()) {
      throw malformed();
    }
    SessionKeys keys = local.keys(dialer, peer);
    ByteString answer = step.getProof().getAnswer();
    boolean joined = peer.clusterId() != null;
    Function<SessionKeys, byte[]> expected =
        each -> joined ? each.acceptorProof() : each.answerProof(answer.toByteArray());
    if (keys.matching(step.getProof().getMac(), expected) == null) {
      throw otherSecret();
    }
    return joined
        ? new ProbeResult.InCluster()
        : new ProbeResult.Answered(peer.nodeId(), peer.address(), answer);
  }

  @Override
  void failed(ChannelHandlerContext ctx, IOException cause) {
    outcome.completeExceptionally(cause);
  }
}
