package io.starling.gossip.lineage;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.gossip.lineage.wire.LineageProto;
import io.starling.gossip.lineage.wire.LineageRecordProto;
import io.starling.gossip.lineage.wire.LineageTableProto;
import io.starling.gossip.lineage.wire.NodeLineageProto;
import io.starling.gossip.lineage.wire.RunProto;
import io.starling.storage.id.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;

/** Lineages as Protobuf. Malformed input throws {@link IllegalArgumentException}. */
public final class LineageCodec {
  private LineageCodec() {}

  public static byte[] encode(Map<NodeId, Lineage> table) {
    return toProto(table).toByteArray();
  }

  public static byte[] encode(LineageRecord record) {
    return LineageRecordProto.newBuilder()
        .setOwn(toProto(record.own()))
        .setWitnessed(toProto(record.witnessed()))
        .setRepairing(record.repairing())
        .build()
        .toByteArray();
  }

  public static Map<NodeId, Lineage> decodeTable(byte[] bytes) {
    try {
      return fromProto(LineageTableProto.parseFrom(bytes));
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed lineages", malformed);
    }
  }

  public static LineageRecord decodeRecord(byte[] bytes) {
    try {
      LineageRecordProto proto = LineageRecordProto.parseFrom(bytes);
      return new LineageRecord(
          fromProto(proto.getOwn()), fromProto(proto.getWitnessed()), proto.getRepairing());
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed lineage record", malformed);
    }
  }

  public static LineageProto toProto(Lineage lineage) {
    LineageProto.Builder proto = LineageProto.newBuilder().setGeneration(lineage.generation());
    for (Lineage.Run run : lineage.runs()) {
      proto.addRuns(
          RunProto.newBuilder()
              .setId(run.id())
              .setProgress(run.progress())
              .setRepairs(run.repairs()));
    }
    return proto.build();
  }

  private static LineageTableProto toProto(Map<NodeId, Lineage> table) {
    LineageTableProto.Builder proto = LineageTableProto.newBuilder();
    table.forEach(
        (node, lineage) ->
            proto.addNodes(
                NodeLineageProto.newBuilder()
                    .setNodeHigh(node.high())
                    .setNodeLow(node.low())
                    .setLineage(toProto(lineage))));
    return proto.build();
  }

  public static Lineage fromProto(LineageProto proto) {
    return new Lineage(
        proto.getGeneration(),
        proto.getRunsList().stream()
            .map(run -> new Lineage.Run(run.getId(), run.getProgress(), run.getRepairs()))
            .toList());
  }

  private static Map<NodeId, Lineage> fromProto(LineageTableProto proto) {
    Map<NodeId, Lineage> table = new LinkedHashMap<>();
    for (NodeLineageProto node : proto.getNodesList()) {
      table.put(new NodeId(node.getNodeHigh(), node.getNodeLow()), fromProto(node.getLineage()));
    }
    return table;
  }
}
