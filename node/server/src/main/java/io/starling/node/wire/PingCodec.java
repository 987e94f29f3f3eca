package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.ping.PingMessage;
import io.starling.node.ping.PingMessage.Ping;
import io.starling.node.ping.PingMessage.Pong;
import io.starling.node.ping.PingMessage.Trust;
import io.starling.node.ping.Vitals;

/** Pings as Protobuf. */
public final class PingCodec {
  private PingCodec() {}

  public static byte[] encode(PingMessage message) {
    PingEnvelope.Builder envelope = PingEnvelope.newBuilder();
    switch (message) {
      case Ping ping ->
          envelope
              .setSentNanos(ping.sentNanos())
              .setPing(
                  PingProto.newBuilder()
                      .setCores(ping.vitals().cores())
                      .setNetworkBytes(ping.vitals().networkBytes())
                      .setSyncMillis(ping.vitals().syncMillis())
                      .setYourMillis(ping.yourMillis())
                      .setOthersMillis(ping.othersMillis()));
      case Pong pong -> envelope.setSentNanos(pong.sentNanos()).setPong(encodePong(pong));
    }
    return envelope.build().toByteArray();
  }

  private static PongProto encodePong(Pong pong) {
    PongProto.Builder proto =
        PongProto.newBuilder()
            .setWallMillis(pong.wallMillis())
            .setBacked(pong.backed())
            .setErrorMillis(pong.errorMillis());
    if (pong.trust() != Trust.UNKNOWN) {
      proto.setTrusted(pong.trust() == Trust.TRUSTED);
    }
    return proto.build();
  }

  private static Trust trust(PongProto pong) {
    if (!pong.hasTrusted()) {
      return Trust.UNKNOWN;
    }
    return pong.getTrusted() ? Trust.TRUSTED : Trust.DISTRUSTED;
  }

  /**
   * @throws IllegalArgumentException if the bytes are no such message
   */
  public static PingMessage decode(byte[] bytes) {
    try {
      PingEnvelope envelope = PingEnvelope.parseFrom(bytes);
      PingProto ping = envelope.getPing();
      PongProto pong = envelope.getPong();
      return switch (envelope.getBodyCase()) {
        case PING ->
            new Ping(
                envelope.getSentNanos(),
                new Vitals(ping.getCores(), ping.getNetworkBytes(), ping.getSyncMillis()),
                ping.getYourMillis(),
                ping.getOthersMillis());
        case PONG ->
            new Pong(
                envelope.getSentNanos(),
                pong.getWallMillis(),
                pong.getBacked(),
                trust(pong),
                pong.getErrorMillis());
        case BODY_NOT_SET -> throw new IllegalArgumentException("empty ping message");
      };
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed ping message", malformed);
    }
  }
}
