package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.gossip.agreement.wire.NodeIdProto;
import io.starling.storage.id.NodeId;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;

/** Lists of removed nodes and of lost segments as Protobuf. */
public final class RecoveryCodec {
  private RecoveryCodec() {}

  /** Writes a list of removed nodes. */
  public static byte[] encodeNodes(Collection<NodeId> nodes) {
    RemovedNodesProto.Builder proto = RemovedNodesProto.newBuilder();
    nodes.forEach(
        node -> proto.addNodes(NodeIdProto.newBuilder().setHigh(node.high()).setLow(node.low())));
    return proto.build().toByteArray();
  }

  /**
   * Reads a list of removed nodes.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static List<NodeId> decodeNodes(ByteBuffer bytes) {
    try {
      return RemovedNodesProto.parseFrom(bytes).getNodesList().stream()
          .map(node -> new NodeId(node.getHigh(), node.getLow()))
          .toList();
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed list of removed nodes", malformed);
    }
  }

  /** Writes a list of lost segments. */
  public static byte[] encodeSegments(Collection<Integer> segments) {
    return LostSegmentsProto.newBuilder().addAllSegments(segments).build().toByteArray();
  }

  /**
   * Reads a list of lost segments.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static List<Integer> decodeSegments(ByteBuffer bytes) {
    try {
      return LostSegmentsProto.parseFrom(bytes).getSegmentsList().stream()
          .map(WriteCodec::segment)
          .toList();
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed list of lost segments", malformed);
    }
  }
}
