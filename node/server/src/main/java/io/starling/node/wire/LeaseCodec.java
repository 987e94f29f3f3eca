package io.starling.node.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.lease.LeaseMessage.LeaseRenewal;
import io.starling.node.lease.LeaseMessage.LeaseRequest;
import io.starling.node.lease.LeaseMessage.ListUnknown;
import io.starling.node.lease.LeaseMessage.SegmentEpoch;
import io.starling.node.lease.ReadLeaseMessage;
import io.starling.node.quota.Headroom;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Heartbeats and their answers. */
public final class LeaseCodec {
  private LeaseCodec() {}

  /** A message, ready to be written out. */
  public static LeaseMessageProto toProto(LeaseMessage message) {
    LeaseMessageProto.Builder proto = LeaseMessageProto.newBuilder();
    switch (message) {
      case LeaseRequest request -> proto.setRequest(request(request));
      case LeaseRenewal renewal ->
          proto.setRenewal(
              LeaseRenewalProto.newBuilder()
                  .setNonce(renewal.nonce())
                  .setList(renewal.list())
                  .setSameAs(renewal.sameAs())
                  .setHalf(renewal.half()));
      case ListUnknown unknown -> proto.setListUnknown(unknown.nonce());
      case LeaseAnswer answer -> proto.setAnswer(answer(answer));
      case ReadLeaseMessage reads -> ReadLeaseCodec.write(reads, proto);
    }
    return proto.build();
  }

  private static LeaseAnswerProto answer(LeaseAnswer answer) {
    LeaseAnswerProto.Builder proto =
        LeaseAnswerProto.newBuilder()
            .setNonce(answer.nonce())
            .setLoop(answer.loop())
            .setLoopCount(answer.loopCount())
            .addAllRefused(answer.refused())
            .setClientsWait(answer.clientsWait());
    if (answer.shortage() != null) {
      proto.setShortage(ReplicaCodec.toProto(answer.shortage()));
    }
    if (!answer.headroom().equals(Headroom.UNLIMITED)) {
      proto
          .getHeadroomBuilder()
          .setLastingBytes(answer.headroom().lastingBytes())
          .setBriefBytes(answer.headroom().briefBytes());
    }
    return proto.build();
  }

  private static LeaseRequestProto request(LeaseRequest request) {
    LeaseRequestProto.Builder proto =
        LeaseRequestProto.newBuilder().setNonce(request.nonce()).setList(request.list());
    for (SegmentEpoch asked : request.asked()) {
      proto.addSegments(asked.segment()).addEpochs(asked.epoch());
    }
    return proto.build();
  }

  /**
   * The message in these bytes.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static LeaseMessage decode(ByteBuffer bytes) {
    try {
      LeaseMessageProto proto = LeaseMessageProto.parseFrom(bytes);
      return switch (proto.getBodyCase()) {
        case REQUEST -> request(proto.getRequest());
        case RENEWAL -> renewal(proto.getRenewal());
        case LIST_UNKNOWN -> new ListUnknown(proto.getListUnknown());
        case ANSWER -> answer(proto.getAnswer());
        case READS_WANTED -> ReadLeaseCodec.wanted(proto.getReadsWanted());
        case READS_GRANTED -> ReadLeaseCodec.granted(proto.getReadsGranted());
        case READS_RECALLED -> ReadLeaseCodec.recalled(proto.getReadsRecalled());
        case READS_RETURNED -> ReadLeaseCodec.returned(proto.getReadsReturned());
        case BODY_NOT_SET -> throw new IllegalArgumentException("empty lease message");
      };
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed lease message", malformed);
    }
  }

  private static LeaseRequest request(LeaseRequestProto proto) {
    if (proto.getSegmentsCount() != proto.getEpochsCount()
        || proto.getSegmentsCount() > LeaseRequest.SEGMENTS_MAX) {
      throw new IllegalArgumentException(
          "invalid lease list: "
              + proto.getSegmentsCount()
              + " segments with "
              + proto.getEpochsCount()
              + " epochs");
    }
    List<SegmentEpoch> asked = new ArrayList<>(proto.getSegmentsCount());
    for (int i = 0; i < proto.getSegmentsCount(); i++) {
      asked.add(new SegmentEpoch(WriteCodec.segment(proto.getSegments(i)), proto.getEpochs(i)));
    }
    return new LeaseRequest(proto.getNonce(), list(proto.getList()), asked);
  }

  private static LeaseRenewal renewal(LeaseRenewalProto proto) {
    return new LeaseRenewal(
        proto.getNonce(), list(proto.getList()), proto.getSameAs(), proto.getHalf());
  }

  private static int list(int number) {
    if (number < 0 || number >= LeaseRequest.LISTS_MAX) {
      throw new IllegalArgumentException("lease list number out of range: " + number);
    }
    return number;
  }

  private static LeaseAnswer answer(LeaseAnswerProto proto) {
    if (proto.getLoopCount() < 1
        || proto.getLoop() < 0
        || proto.getLoop() >= proto.getLoopCount()) {
      throw new IllegalArgumentException(
          "invalid event loop index " + proto.getLoop() + " of " + proto.getLoopCount());
    }
    return new LeaseAnswer(
        proto.getNonce(),
        proto.getLoop(),
        proto.getLoopCount(),
        proto.getRefusedList(),
        proto.hasShortage() ? ReplicaCodec.shortage(proto.getShortage()) : null,
        proto.hasHeadroom()
            ? new Headroom(
                proto.getHeadroom().getLastingBytes(), proto.getHeadroom().getBriefBytes())
            : Headroom.UNLIMITED,
        proto.getClientsWait());
  }
}
