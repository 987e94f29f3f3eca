package io.starling.node.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.routing.Levels;
import io.starling.node.wire.ClusterFactsProto;
import io.starling.node.wire.LevelCodec;
import io.starling.storage.id.ClusterId;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * The parameters of a cluster that are fixed at bootstrap.
 *
 * @param id of the cluster
 * @param layout how its slots are cut into segments
 * @param lease length of a lease
 * @param replicas copies of every segment, for nodes that are not told otherwise
 * @param levels of writes and reads, likewise
 */
public record ClusterMetadata(
    ClusterId id, SegmentLayout layout, Duration lease, int replicas, Levels levels) {
  /** Of a cluster that was founded before the number was noted. */
  private static final int REPLICAS_UNNOTED = 3;

  public ClusterMetadata {
    if (lease.toMillis() < 1) {
      throw new IllegalArgumentException("invalid lease duration: " + lease);
    }
  }

  /** As it is stored. */
  public byte[] encode() {
    return encode(FeatureLevel.STRINGS);
  }

  /** As a seed at this feature level sends it to a node that joins. */
  public byte[] encode(int featureLevel) {
    return toProto().setFeatureLevel(FeatureLevel.toWire(featureLevel)).build().toByteArray();
  }

  /** As the founder stores it until it has created all segments. */
  public byte[] encodeForFounding(int foundingCopies) {
    return toProto().setFoundingCopies(foundingCopies).build().toByteArray();
  }

  private ClusterFactsProto.Builder toProto() {
    return ClusterFactsProto.newBuilder()
        .setIdHigh(id.high())
        .setIdLow(id.low())
        .setSegments(layout.segmentCount())
        .setLeaseMillis(lease.toMillis())
        .setReplicas(replicas)
        .setWriteLevel(LevelCodec.toProto(levels.write()))
        .setReadLevel(LevelCodec.toProto(levels.read()));
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if these bytes are something else
   */
  public static ClusterMetadata decode(ByteBuffer bytes) {
    ClusterFactsProto proto = parse(bytes);
    return new ClusterMetadata(
        new ClusterId(proto.getIdHigh(), proto.getIdLow()),
        new SegmentLayout(proto.getSegments()),
        Duration.ofMillis(proto.getLeaseMillis()),
        proto.getReplicas() == 0 ? REPLICAS_UNNOTED : proto.getReplicas(),
        new Levels(
            LevelCodec.fromProto(proto.getWriteLevel()),
            LevelCodec.fromProto(proto.getReadLevel())));
  }

  /** The feature level that was given to {@link #encode(int)}. */
  public static int featureLevelIn(ByteBuffer bytes) {
    return FeatureLevel.fromWire(parse(bytes).getFeatureLevel());
  }

  /** The number that was given to {@link #encodeForFounding}. */
  public static int foundingCopiesIn(ByteBuffer bytes) {
    return parse(bytes).getFoundingCopies();
  }

  private static ClusterFactsProto parse(ByteBuffer bytes) {
    try {
      return ClusterFactsProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed cluster metadata", malformed);
    }
  }
}
