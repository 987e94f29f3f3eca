package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.Section;
import io.starling.node.catalog.sync.CatalogEntry;
import io.starling.node.catalog.sync.CatalogMessage;
import io.starling.node.catalog.sync.CatalogMessage.Delta;
import io.starling.node.catalog.sync.CatalogMessage.Probe;
import io.starling.node.catalog.sync.CatalogMessage.ProbeReply;
import io.starling.node.catalog.sync.CatalogMessage.Summary;
import io.starling.node.catalog.sync.VersionVector;
import io.starling.node.catalog.sync.WriteStamp;
import java.util.List;

/** Encodes the messages of the catalog. Its file holds a delta from the empty state. */
public final class CatalogCodec {
  /** Leaves the logical clock room to advance. */
  private static final long MICROS_MAX = Long.MAX_VALUE / 2;

  private static final List<Section> SECTIONS = List.of(Section.values());

  private CatalogCodec() {}

  public static byte[] encode(CatalogMessage message) {
    CatalogMessageProto.Builder proto = CatalogMessageProto.newBuilder();
    switch (message) {
      case Summary summary ->
          proto.setSummary(
              CatalogSummaryProto.newBuilder()
                  .addAllStored(toProtos(summary.stored().stamps()))
                  .setHasCatalog(summary.hasCatalog())
                  .setWantsReply(summary.wantsReply()));
      case Probe probe -> proto.setProbeRound(probe.round());
      case ProbeReply reply ->
          proto.setProbeReply(
              CatalogProbeReplyProto.newBuilder()
                  .setRound(reply.round())
                  .addAllStored(toProtos(reply.stored().stamps())));
      case Delta delta ->
          proto.setDelta(
              CatalogDeltaProto.newBuilder()
                  .addAllBase(toProtos(delta.base().stamps()))
                  .addAllSeen(toProtos(delta.seen().stamps()))
                  .addAllRetained(toProtos(delta.retained()))
                  .addAllAdded(delta.added().stream().map(CatalogCodec::toProto).toList()));
    }
    return proto.build().toByteArray();
  }

  /**
   * @throws IllegalArgumentException if the bytes are malformed
   */
  public static CatalogMessage decode(byte[] bytes) {
    CatalogMessageProto proto;
    try {
      proto = CatalogMessageProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed catalog message", malformed);
    }
    return switch (proto.getBodyCase()) {
      case SUMMARY ->
          new Summary(
              vector(proto.getSummary().getStoredList()),
              proto.getSummary().getHasCatalog(),
              proto.getSummary().getWantsReply());
      case DELTA -> delta(proto.getDelta());
      case PROBE_ROUND -> new Probe(proto.getProbeRound());
      case PROBE_REPLY ->
          new ProbeReply(
              proto.getProbeReply().getRound(), vector(proto.getProbeReply().getStoredList()));
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty catalog message");
    };
  }

  private static List<CatalogStampProto> toProtos(List<WriteStamp> stamps) {
    return stamps.stream().map(CatalogCodec::toProto).toList();
  }

  private static CatalogStampProto toProto(WriteStamp stamp) {
    return CatalogStampProto.newBuilder()
        .setMicros(stamp.micros())
        .setWriter(stamp.writer())
        .build();
  }

  private static CatalogEntryProto toProto(CatalogEntry entry) {
    CatalogEntryProto.Builder proto =
        CatalogEntryProto.newBuilder()
            .setStamp(toProto(entry.stamp()))
            .setSection(SECTIONS.indexOf(entry.section()))
            .setName(entry.name());
    byte[] value = entry.value();
    if (value != null) {
      proto.setValue(UnsafeByteOperations.unsafeWrap(value));
    }
    return proto.build();
  }

  private static Delta delta(CatalogDeltaProto proto) {
    VersionVector seen = vector(proto.getSeenList());
    List<CatalogEntry> added = proto.getAddedList().stream().map(CatalogCodec::entry).toList();
    if (!added.stream().map(CatalogEntry::stamp).allMatch(seen::covers)) {
      throw new IllegalArgumentException("a catalog entry is newer than its version vector");
    }
    return new Delta(
        vector(proto.getBaseList()),
        seen,
        proto.getRetainedList().stream().map(CatalogCodec::stamp).toList(),
        added);
  }

  private static CatalogEntry entry(CatalogEntryProto proto) {
    if (proto.getSection() < 0 || proto.getSection() >= SECTIONS.size()) {
      throw new IllegalArgumentException("unknown catalog section " + proto.getSection());
    }
    if (proto.getName().length() > CatalogChange.NAME_LENGTH_MAX
        || proto.getValue().size() > CatalogChange.VALUE_BYTES_MAX) {
      throw new IllegalArgumentException("a catalog entry is too large");
    }
    return new CatalogEntry(
        stamp(proto.getStamp()),
        SECTIONS.get(proto.getSection()),
        proto.getName(),
        proto.hasValue() ? proto.getValue().toByteArray() : null);
  }

  private static VersionVector vector(List<CatalogStampProto> protos) {
    return VersionVector.EMPTY.with(protos.stream().map(CatalogCodec::stamp).toList());
  }

  private static WriteStamp stamp(CatalogStampProto proto) {
    if (proto.getMicros() <= 0 || proto.getMicros() > MICROS_MAX) {
      throw new IllegalArgumentException("invalid catalog time " + proto.getMicros());
    }
    return new WriteStamp(proto.getMicros(), proto.getWriter());
  }
}
