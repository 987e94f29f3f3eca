package io.starling.node.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.starling.antientropy.sync.MalformedSyncMessageException;
import io.starling.antientropy.sync.SyncCodec;
import io.starling.gossip.agreement.AgreementCodec;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.CopyMarks.Staged;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.AppendWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.node.replication.protocol.ReplicaMessage.BarrierReached;
import io.starling.node.replication.protocol.ReplicaMessage.ConfigurationWanted;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaMessage.EntryWanted;
import io.starling.node.replication.protocol.ReplicaMessage.EvictionWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.KeysUsed;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.MemoryFull;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceReply;
import io.starling.node.replication.protocol.ReplicaMessage.PresenceWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.replication.protocol.SegmentRecord;
import java.nio.ByteBuffer;

/** Messages of replicas, and the durable record of a segment. */
public final class ReplicaCodec {
  private ReplicaCodec() {}

  /** A message, ready to be written out. */
  public static ReplicaMessageProto toProto(ReplicaMessage message) {
    ReplicaMessageProto.Builder proto =
        ReplicaMessageProto.newBuilder().setSegment(message.segment()).setEpoch(message.epoch());
    switch (message) {
      case Append m -> {
        proto.setAppend(WriteCodec.toProto(m.write()));
        if (m.after() != null) {
          proto.setAppendAfter(WriteCodec.toProto(m.predecessor()));
        }
      }
      case AppendDelta m ->
          proto.setAppendDelta(
              AppendDeltaProto.newBuilder().setSequence(m.sequence()).setDelta(m.delta()));
      case AppendWanted m -> proto.setAppendWanted(m.sequence());
      case Appended m ->
          proto.setAppended(
              AppendedProto.newBuilder().setSequence(m.sequence()).setCounts(m.counts()));
      case AppendRefused m ->
          proto.setAppendRefused(m.sequence()).setRefusedForWantOf(toProto(m.shortage()));
      case MemoryFull m -> proto.setMemoryFull(MemoryFullProto.getDefaultInstance());
      case Gather m -> proto.setGather(AgreementCodec.toProto(m.configuration()));
      case CopySummary m -> proto.setSummary(summary(m));
      case PresenceWanted m -> proto.setPresenceWanted(m.number());
      case PresenceReply m -> proto.setPresenceTold(m.number());
      case Sync m -> proto.setSync(SyncCodec.toBytes(m.step()));
      case Barrier m -> proto.setBarrier(m.sequence());
      case BarrierReached m -> proto.setBarrierReached(m.sequence());
      case Stage m ->
          proto.setStage(StageProto.newBuilder().setTerm(m.term()).setDurably(m.durably()));
      case Release m -> proto.setRelease(m.term());
      case NowOpen m -> proto.setNowOpen(NowOpenProto.getDefaultInstance());
      case Departing m -> proto.setDeparting(AgreementCodec.toProto(m.configuration()));
      case DepartureNoted m -> proto.setDepartureNoted(DepartureNotedProto.getDefaultInstance());
      case EvictionWanted m ->
          proto
              .setDepartureNoted(DepartureNotedProto.getDefaultInstance())
              .setEvictionBytes(m.bytes());
      case KeysUsed m ->
          proto.setKeysUsed(
              KeysUsedProto.newBuilder().setReads(m.reads()).setSketchPart(m.sketchPart()));
      case LearnerReport m ->
          proto.setLearnerReport(
              LearnerReportProto.newBuilder().setTerm(m.term()).setState(toProto(m.state())));
      case VersionsWanted m -> proto.setVersionsWanted(VersionsCodec.toProto(m));
      case VersionsReply m -> proto.setVersionsTold(VersionsCodec.toProto(m));
      case EntryWanted m -> proto.setEntryWanted(WriteCodec.toProto(m.key()));
      case EntryReply m -> proto.setEntryTold(EntryCodec.toProto(m));
      case ConfigurationWanted m ->
          proto.setConfigurationWanted(ConfigurationWantedProto.getDefaultInstance());
    }
    return proto.build();
  }

  static ShortageProto toProto(Shortage shortage) {
    return switch (shortage) {
      case DISK -> ShortageProto.SHORTAGE_DISK;
      case MEMORY -> ShortageProto.SHORTAGE_MEMORY;
      case STORE -> ShortageProto.SHORTAGE_STORE;
    };
  }

  static Shortage shortage(ShortageProto proto) {
    return switch (proto) {
      case SHORTAGE_DISK -> Shortage.DISK;
      case SHORTAGE_MEMORY -> Shortage.MEMORY;
      case SHORTAGE_STORE -> Shortage.STORE;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown resource shortage");
    };
  }

  private static LearnerStateProto toProto(LearnerReport.State state) {
    return switch (state) {
      case EMPTY -> LearnerStateProto.LEARNER_STATE_EMPTY;
      case LOADING -> LearnerStateProto.LEARNER_STATE_LOADING;
      case EQUAL -> LearnerStateProto.LEARNER_STATE_EQUAL;
      case STAGED -> LearnerStateProto.LEARNER_STATE_STAGED;
    };
  }

  private static LearnerReport.State state(LearnerStateProto proto) {
    return switch (proto) {
      case LEARNER_STATE_EMPTY -> LearnerReport.State.EMPTY;
      case LEARNER_STATE_LOADING -> LearnerReport.State.LOADING;
      case LEARNER_STATE_EQUAL -> LearnerReport.State.EQUAL;
      case LEARNER_STATE_STAGED -> LearnerReport.State.STAGED;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown learner state");
    };
  }

  private static CompletenessProto toProto(Completeness completeness) {
    return switch (completeness) {
      case COMPLETE -> CompletenessProto.COMPLETENESS_COMPLETE;
      case CATCHING_UP -> CompletenessProto.COMPLETENESS_CATCHING_UP;
      case PARTIAL -> CompletenessProto.COMPLETENESS_PARTIAL;
    };
  }

  private static Completeness completeness(CompletenessProto proto) {
    return switch (proto) {
      case COMPLETENESS_COMPLETE -> Completeness.COMPLETE;
      case COMPLETENESS_CATCHING_UP -> Completeness.CATCHING_UP;
      case COMPLETENESS_PARTIAL -> Completeness.PARTIAL;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown completeness");
    };
  }

  private static CopySummaryProto summary(CopySummary message) {
    return CopySummaryProto.newBuilder()
        .setBase(message.base())
        .setSuspect(message.suspect())
        .setFloor(WriteCodec.toProto(message.floor()))
        .setRoot(message.root())
        .setLost(message.lost())
        .setFormerBase(message.formerBase())
        .setCompleteness(toProto(message.completeness()))
        .setHighest(WriteCodec.toProto(message.highest()))
        .build();
  }

  /**
   * The message in these bytes.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static ReplicaMessage decode(ByteBuffer bytes) {
    ReplicaMessage usual = AppendCodec.decode(bytes);
    return usual != null ? usual : parse(bytes);
  }

  /** The same without the short cut. */
  static ReplicaMessage parse(ByteBuffer bytes) {
    try {
      return fromProto(InPlace.parse(ReplicaMessageProto.parser(), bytes));
    } catch (InvalidProtocolBufferException | MalformedSyncMessageException malformed) {
      throw new IllegalArgumentException("malformed replication message", malformed);
    }
  }

  private static ReplicaMessage fromProto(ReplicaMessageProto proto)
      throws MalformedSyncMessageException {
    int segment = WriteCodec.segment(proto.getSegment());
    long epoch = proto.getEpoch();
    return switch (proto.getBodyCase()) {
      case APPEND ->
          new Append(
              segment,
              epoch,
              WriteCodec.fromProto(proto.getAppend()),
              proto.hasAppendAfter() ? WriteCodec.fromProto(proto.getAppendAfter()) : null);
      case APPEND_DELTA -> {
        AppendDeltaProto m = proto.getAppendDelta();
        ByteString delta = ByteString.copyFrom(m.getDelta().asReadOnlyByteBuffer());
        yield WriteCodec.delta(segment, epoch, m.getSequence(), delta);
      }
      case APPEND_WANTED -> new AppendWanted(segment, epoch, proto.getAppendWanted());
      case APPENDED -> {
        AppendedProto m = proto.getAppended();
        yield new Appended(segment, epoch, m.getSequence(), m.getCounts());
      }
      case APPEND_REFUSED ->
          new AppendRefused(
              segment, epoch, proto.getAppendRefused(), shortage(proto.getRefusedForWantOf()));
      case MEMORY_FULL -> new MemoryFull(segment, epoch);
      case GATHER -> new Gather(AgreementCodec.fromProto(proto.getGather()));
      case SUMMARY -> {
        CopySummaryProto m = proto.getSummary();
        yield new CopySummary(
            segment,
            epoch,
            m.getBase(),
            m.getSuspect(),
            WriteCodec.fromProto(m.getFloor()),
            m.getRoot(),
            m.getLost(),
            m.getFormerBase(),
            completeness(m.getCompleteness()),
            WriteCodec.fromProto(m.getHighest()));
      }
      case PRESENCE_WANTED -> new PresenceWanted(segment, epoch, proto.getPresenceWanted());
      case PRESENCE_TOLD -> new PresenceReply(segment, epoch, proto.getPresenceTold());
      case SYNC -> new Sync(segment, epoch, SyncCodec.decode(proto.getSync()));
      case BARRIER -> new Barrier(segment, epoch, proto.getBarrier());
      case BARRIER_REACHED -> new BarrierReached(segment, epoch, proto.getBarrierReached());
      case STAGE ->
          new Stage(segment, epoch, proto.getStage().getTerm(), proto.getStage().getDurably());
      case RELEASE -> new Release(segment, epoch, proto.getRelease());
      case NOW_OPEN -> new NowOpen(segment, epoch);
      case DEPARTING -> new Departing(AgreementCodec.fromProto(proto.getDeparting()));
      case DEPARTURE_NOTED ->
          proto.getEvictionBytes() == 0
              ? new DepartureNoted(segment, epoch)
              : new EvictionWanted(segment, epoch, proto.getEvictionBytes());
      case KEYS_USED ->
          new KeysUsed(
              segment,
              epoch,
              ByteString.copyFrom(proto.getKeysUsed().getReads().asReadOnlyByteBuffer()),
              ByteString.copyFrom(proto.getKeysUsed().getSketchPart().asReadOnlyByteBuffer()));
      case LEARNER_REPORT -> {
        LearnerReportProto m = proto.getLearnerReport();
        yield new LearnerReport(segment, epoch, m.getTerm(), state(m.getState()));
      }
      case VERSIONS_WANTED -> VersionsCodec.wanted(segment, epoch, proto.getVersionsWanted());
      case VERSIONS_TOLD -> VersionsCodec.told(segment, epoch, proto.getVersionsTold());
      case ENTRY_WANTED -> new EntryWanted(segment, epoch, WriteCodec.key(proto.getEntryWanted()));
      case ENTRY_TOLD -> EntryCodec.told(segment, epoch, proto.getEntryTold());
      case CONFIGURATION_WANTED -> new ConfigurationWanted(segment, epoch);
      case BODY_NOT_SET -> throw new IllegalArgumentException("empty replication message");
    };
  }

  /** A record for the disk. */
  public static byte[] encode(SegmentRecord segment) {
    CopyMarks marks = segment.marks();
    return SegmentRecordProto.newBuilder()
        .setChain(AgreementCodec.toProto(segment.chain()))
        .setMarks(
            CopyMarksProto.newBuilder()
                .setBase(marks.base())
                .setSuspect(marks.suspect())
                .setLost(marks.lost())
                .setFormerBase(marks.formerBase())
                .setCompleteness(toProto(marks.completeness()))
                .setFloor(WriteCodec.toProto(marks.floor()))
                .setStagedEpoch(marks.staged().epoch())
                .setStagedTerm(marks.staged().term())
                .setUndone(WriteCodec.toProto(marks.undone())))
        .build()
        .toByteArray();
  }

  /**
   * The record in these bytes.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static SegmentRecord decodeRecord(byte[] bytes) {
    try {
      SegmentRecordProto proto = SegmentRecordProto.parseFrom(bytes);
      CopyMarksProto marks = proto.getMarks();
      return new SegmentRecord(
          AgreementCodec.fromProto(proto.getChain()),
          new CopyMarks(
              marks.getBase(),
              marks.getSuspect(),
              WriteCodec.fromProto(marks.getFloor()),
              new Staged(marks.getStagedEpoch(), marks.getStagedTerm()),
              WriteCodec.fromProto(marks.getUndone()),
              marks.getLost(),
              marks.getFormerBase(),
              completeness(marks.getCompleteness())));
    } catch (InvalidProtocolBufferException malformed) {
      throw new IllegalArgumentException("malformed segment record", malformed);
    }
  }
}
