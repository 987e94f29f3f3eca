package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.rpc.CallMessage;
import io.starling.node.rpc.CallMessage.Request;
import io.starling.node.rpc.CallMessage.Response;
import java.util.TreeMap;

/** Encodes the admin calls between nodes. */
public final class CallCodec {
  /** The longest text at three bytes per character, and the other fields. */
  public static final int MESSAGE_BYTES_MAX = 3 * CallMessage.TEXT_LENGTH_MAX + 64;

  private CallCodec() {}

  public static byte[] encode(CallMessage message) {
    CallMessageProto.Builder proto =
        CallMessageProto.newBuilder()
            .setCallerIncarnation(message.callerIncarnation())
            .setNumber(message.number());
    switch (message) {
      case Request request ->
          proto.setRequest(
              CallRequestProto.newBuilder()
                  .setTargetIncarnation(request.targetIncarnation())
                  .setAction(request.action())
                  .putAllParameters(request.parameters()));
      case Response response ->
          proto.setResponse(
              CallResponseProto.newBuilder().setDone(response.done()).setText(response.text()));
    }
    return proto.build().toByteArray();
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if the message is malformed or too large
   */
  public static CallMessage decode(byte[] bytes) {
    CallMessageProto proto;
    try {
      proto = CallMessageProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed call message", malformed);
    }
    return switch (proto.getBodyCase()) {
      case REQUEST ->
          new Request(
              proto.getCallerIncarnation(),
              proto.getNumber(),
              proto.getRequest().getTargetIncarnation(),
              proto.getRequest().getAction(),
              new TreeMap<>(proto.getRequest().getParametersMap()));
      case RESPONSE ->
          new Response(
              proto.getCallerIncarnation(),
              proto.getNumber(),
              proto.getResponse().getDone(),
              proto.getResponse().getText());
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty call message");
    };
  }
}
