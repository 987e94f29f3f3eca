package io.starling.node.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.forecast.history.HistoryCodec;
import io.starling.node.history.HistoryMessage;
import io.starling.node.history.HistoryMessage.HistoryReply;
import io.starling.node.history.HistoryMessage.HistoryWanted;
import io.starling.node.history.HistoryMessage.ReadsAnswered;
import io.starling.node.history.ReadCount;
import java.util.TreeMap;

/** What nodes tell each other of past load. */
public final class HistoryMessageCodec {
  /** Far above any real count, and far below one that overflows a sum. */
  private static final long COUNT_MAX = 1L << 48;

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
      case ReadsAnswered report -> proto.setReads(encodeReads(report));
    }
    return proto.build().toByteArray();
  }

  private static ReadsAnsweredProto encodeReads(ReadsAnswered report) {
    ReadsAnsweredProto.Builder proto = ReadsAnsweredProto.newBuilder();
    report
        .reads()
        .forEach((segment, reads) ->
            proto.addAnswered(ReadCountProto.newBuilder().setSegment(segment).setReads(reads)));
    report
        .unrecorded()
        .forEach((segment, count) ->
            proto.addUnrecorded(
                ReadCountProto.newBuilder()
                    .setSegment(segment)
                    .setReads(count.reads())
                    .setBytesIn(count.bytesIn())
                    .setBytesOut(count.bytesOut())
                    .setProcessorNanos(count.processorNanos())));
    return proto.build();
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
      case READS -> decodeReads(proto.getReads());
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty load history message");
    };
  }

  private static ReadsAnswered decodeReads(ReadsAnsweredProto proto) {
    ReadsAnswered report = new ReadsAnswered(new TreeMap<>(), new TreeMap<>());
    for (ReadCountProto each : proto.getAnsweredList()) {
      report.reads().put(WriteCodec.segment(each.getSegment()), count(each.getReads()));
    }
    for (ReadCountProto each : proto.getUnrecordedList()) {
      report
          .unrecorded()
          .put(
              WriteCodec.segment(each.getSegment()),
              new ReadCount(
                  count(each.getReads()),
                  count(each.getBytesIn()),
                  count(each.getBytesOut()),
                  count(each.getProcessorNanos())));
    }
    return report;
  }

  private static long count(long value) {
    if (value < 0 || value > COUNT_MAX) {
      throw new IllegalArgumentException("count of reads out of range: " + value);
    }
    return value;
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
