package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.chains.CoAccessExchange;
import io.starling.node.chains.SegmentPair;
import java.util.List;

/** Encodes the reports of {@link CoAccessExchange}. */
public final class CoAccessCodec {
  /** A pair takes up to 15 bytes; the rest is room for later fields. */
  private static final int MESSAGE_BYTES_MAX = 64 * CoAccessExchange.PAIRS_MAX;

  private CoAccessCodec() {}

  public static byte[] encode(List<SegmentPair> pairs) {
    CoAccessReportProto.Builder report = CoAccessReportProto.newBuilder();
    for (SegmentPair pair : pairs) {
      report.addPairs(
          SegmentPairProto.newBuilder()
              .setFirst(pair.first())
              .setSecond(pair.second())
              .setPerSecond(pair.perSecond()));
    }
    return report.build().toByteArray();
  }

  /**
   * Reads what {@link #encode} wrote, up to {@link CoAccessExchange#PAIRS_MAX} pairs.
   *
   * @throws IllegalArgumentException if the message is malformed or too large
   */
  public static List<SegmentPair> decode(byte[] bytes) {
    if (bytes.length > MESSAGE_BYTES_MAX) {
      throw new IllegalArgumentException("co-access report too large: " + bytes.length + " bytes");
    }
    try {
      return CoAccessReportProto.parseFrom(bytes).getPairsList().stream()
          .limit(CoAccessExchange.PAIRS_MAX)
          .map(pair -> new SegmentPair(pair.getFirst(), pair.getSecond(), pair.getPerSecond()))
          .toList();
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed co-access report", malformed);
    }
  }
}
