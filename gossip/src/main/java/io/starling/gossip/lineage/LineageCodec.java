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
import java.util.Set;
import java.util.TreeSet;

/** Lineages as Protobuf. Malformed input throws {@link IllegalArgumentException}. */
public final class LineageCodec {
  private LineageCodec() {}

  public static byte[] encode(LineageTable table) {
    return toProto(table).toByteArray();
  }

  public static byte[] encode(LineageRecord record) {
    return LineageRecordProto.newBuilder()
        .setOwn(toProto(record.own()))
        .setWitnessed(toProto(LineageTable.confirmed(record.witnessed())))
        .setRepairing(record.repairing())
        .setStoredAtMillis(record.storedAtMillis())
        .build()
        .toByteArray();
  }

  public static LineageTable decodeTable(byte[] bytes) {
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
          fromProto(proto.getOwn()),
          fromProto(proto.getWitnessed()).lineages(),
          proto.getRepairing(),
          proto.getStoredAtMillis());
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
              .setRepairs(run.repairs())
              .setRestoredAtMillis(run.restoredAtMillis()));
    }
    return proto.build();
  }

  private static LineageTableProto toProto(LineageTable table) {
    LineageTableProto.Builder proto = LineageTableProto.newBuilder().setSettled(table.settled());
    table
        .lineages()
        .forEach((node, lineage) ->
            proto.addNodes(
                NodeLineageProto.newBuilder()
                    .setNodeHigh(node.high())
                    .setNodeLow(node.low())
                    .setLineage(toProto(lineage))
                    .setUnconfirmed(table.unconfirmed().contains(node))));
    return proto.build();
  }

  public static Lineage fromProto(LineageProto proto) {
    return new Lineage(
        proto.getGeneration(),
        proto.getRunsList().stream()
            .map(run ->
                new Lineage.Run(
                    run.getId(), run.getProgress(), run.getRepairs(), run.getRestoredAtMillis()))
            .toList());
  }

  private static LineageTable fromProto(LineageTableProto proto) {
    Map<NodeId, Lineage> lineages = new LinkedHashMap<>();
    Set<NodeId> unconfirmed = new TreeSet<>();
    for (NodeLineageProto each : proto.getNodesList()) {
      NodeId node = new NodeId(each.getNodeHigh(), each.getNodeLow());
      lineages.put(node, fromProto(each.getLineage()));
      if (each.getUnconfirmed()) {
        unconfirmed.add(node);
      }
    }
    return new LineageTable(lineages, unconfirmed, proto.getSettled());
  }
}
