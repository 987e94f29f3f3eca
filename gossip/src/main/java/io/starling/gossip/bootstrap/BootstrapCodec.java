package io.starling.gossip.bootstrap;

import io.starling.gossip.bootstrap.wire.BootstrapWire;
import io.starling.gossip.transport.PeerAddress;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.util.List;

/**
 * The encoding of polls, replies and stored claimants. Decoders throw {@link IOException} for
 * malformed input.
 */
public final class BootstrapCodec {
  private BootstrapCodec() {}

  public static byte[] encodePoll(boolean claim) {
    return BootstrapWire.Poll.newBuilder().setClaim(claim).build().toByteArray();
  }

  public static boolean isClaim(byte[] poll) throws IOException {
    return BootstrapWire.Poll.parseFrom(poll).getClaim();
  }

  public static byte[] encodeReply(PollReply reply) {
    return BootstrapWire.Reply.newBuilder()
        .setExpected(reply.expected())
        .setContacts(toWire(reply.contacts()))
        .setClaimants(toWire(reply.claimants()))
        .build()
        .toByteArray();
  }

  public static PollReply decodeReply(Candidate from, byte[] bytes) throws IOException {
    BootstrapWire.Reply wire = BootstrapWire.Reply.parseFrom(bytes);
    return new PollReply(
        from, wire.getExpected(), fromWire(wire.getContacts()), fromWire(wire.getClaimants()));
  }

  public static byte[] encodeClaimants(List<Candidate> claimants) {
    return toWire(claimants).toByteArray();
  }

  public static List<Candidate> decodeClaimants(byte[] bytes) throws IOException {
    return fromWire(BootstrapWire.Nodes.parseFrom(bytes));
  }

  private static BootstrapWire.Nodes toWire(List<Candidate> candidates) {
    BootstrapWire.Nodes.Builder wire = BootstrapWire.Nodes.newBuilder();
    for (Candidate each : candidates) {
      wire.addNodes(
          BootstrapWire.Node.newBuilder()
              .setIdHigh(each.id().high())
              .setIdLow(each.id().low())
              .setHost(each.address().host())
              .setPort(each.address().port()));
    }
    return wire.build();
  }

  private static List<Candidate> fromWire(BootstrapWire.Nodes wire) throws IOException {
    try {
      return wire.getNodesList().stream()
          .map(node ->
              new Candidate(
                  new NodeId(node.getIdHigh(), node.getIdLow()),
                  new PeerAddress(node.getHost(), node.getPort())))
          .toList();
    } catch (IllegalArgumentException e) {
      throw new IOException("malformed candidate address", e);
    }
  }
}
