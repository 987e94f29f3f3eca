package io.starling.node.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.forecast.history.HistoryCodec;
import io.starling.node.history.HistoryMessage;
import io.starling.node.history.HistoryMessage.HistoryReply;
import io.starling.node.history.HistoryMessage.HistoryWanted;

/** What nodes tell each other of past load. */
public final class HistoryMessageCodec {
  private HistoryMessageCodec() {}

  /** A message, as it is sent. */
  public static byte[] encode(HistoryMessage message) {
    HistoryMessageProto.Builder proto = HistoryMessageProto.newBuilder();
    switch (message) {
      case HistoryWanted wanted ->
          proto.setWanted(
              HistoryWantedProto.newBuilder()
                  .setSegment(wanted.segment())
                  .setSinceMillis(wanted.sinceMillis())
                  .setHoursBefore(wanted.hoursBefore()));
      case HistoryReply told ->
          proto.setTold(
              HistoryToldProto.newBuilder()
                  .setSegment(told.segment())
                  .setHistory(ByteString.copyFrom(told.history())));
    }
    return proto.build().toByteArray();
  }

  /**
   * Reads what {@link #encode} wrote. The history itself is read by who takes it.
   *
   * @throws IllegalArgumentException if these bytes are something else
   */
  public static HistoryMessage decode(byte[] bytes) {
    HistoryMessageProto proto;
    try {
      proto = HistoryMessageProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed load history message", malformed);
    }
    return switch (proto.getBodyCase()) {
      case WANTED ->
          new HistoryWanted(
              WriteCodec.segment(proto.getWanted().getSegment()),
              since(proto.getWanted()),
              proto.getWanted().getHoursBefore());
      case TOLD ->
          new HistoryReply(
              WriteCodec.segment(proto.getTold().getSegment()),
              bounded(proto.getTold().getHistory()).toByteArray());
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty load history message");
    };
  }

  private static long since(HistoryWantedProto wanted) {
    if (wanted.getSinceMillis() < 0) {
      throw new IllegalArgumentException(
          "negative load history start time: " + wanted.getSinceMillis());
    }
    return wanted.getSinceMillis();
  }

  private static ByteString bounded(ByteString history) {
    if (history.size() > HistoryCodec.BYTES_MAX) {
      throw new IllegalArgumentException("load history too large: " + history.size() + " bytes");
    }
    return history;
  }
}
