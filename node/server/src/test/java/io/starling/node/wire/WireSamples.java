package io.starling.node.wire;

import com.google.protobuf.ByteString;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.gossip.agreement.Accepted;
import io.starling.gossip.agreement.Ballot;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.control.migration.DeclineReason;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MigrationMessage.Declined;
import io.starling.node.control.migration.MigrationMessage.Ended;
import io.starling.node.control.migration.MigrationMessage.Granted;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationMessage.Offer;
import io.starling.node.control.migration.MigrationMessage.ShedWanted;
import io.starling.node.control.migration.MigrationMessage.TakeBack;
import io.starling.node.control.migration.MoveKind;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.LeaseMessage.LeaseAnswer;
import io.starling.node.lease.LeaseMessage.LeaseRenewal;
import io.starling.node.lease.LeaseMessage.LeaseRequest;
import io.starling.node.lease.LeaseMessage.ListUnknown;
import io.starling.node.lease.LeaseMessage.SegmentEpoch;
import io.starling.node.lease.ReadLeaseMessage;
import io.starling.node.quota.Headroom;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendRefused;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.Barrier;
import io.starling.node.replication.protocol.ReplicaMessage.BarrierReached;
import io.starling.node.replication.protocol.ReplicaMessage.ConfigurationWanted;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.replication.protocol.ReplicaMessage.Departing;
import io.starling.node.replication.protocol.ReplicaMessage.DepartureNoted;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.node.replication.protocol.ReplicaMessage.EntryWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Gather;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ReplicaMessage.NowOpen;
import io.starling.node.replication.protocol.ReplicaMessage.Release;
import io.starling.node.replication.protocol.ReplicaMessage.Stage;
import io.starling.node.replication.protocol.ReplicaMessage.Sync;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply.Word;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted.Question;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.routing.ForwardMessage.Answer;
import io.starling.node.routing.ForwardMessage.AnswerPart;
import io.starling.node.routing.ForwardMessage.Forward;
import io.starling.node.routing.ForwardMessage.NotServedHere;
import io.starling.node.routing.ForwardMessage.ReadElsewhere;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.StoreExtent;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** All that nodes may say to each other. */
final class WireSamples {
  private WireSamples() {}

  static Arbitrary<ReplicaMessage> appendsAndAnswers() {
    return Arbitraries.oneOf(
        Combinators.combine(segments(), epochs(), writes(), versions().injectNull(0.8))
            .as(Append::new),
        Combinators.combine(segments(), epochs(), epochs(), Arbitraries.of(true, false))
            .as(Appended::new),
        Combinators.combine(
                segments(),
                epochs(),
                epochs(),
                Arbitraries.bytes().array(byte[].class).ofMaxSize(300).map(ByteString::copyFrom))
            .as(ReplicaMessage.AppendDelta::new));
  }

  static Arbitrary<ReplicaMessage> replicaMessages() {
    return Arbitraries.oneOf(
        appendsAndAnswers(),
        Combinators.combine(segments(), epochs(), epochs(), Arbitraries.of(Shortage.values()))
            .as(AppendRefused::new),
        Combinators.combine(segments(), epochs()).as(ReplicaMessage.MemoryFull::new),
        Combinators.combine(segments(), epochs(), epochs()).as(ReplicaMessage.AppendWanted::new),
        Combinators.combine(segments(), epochs(), byteStrings(), byteStrings())
            .as(ReplicaMessage.KeysUsed::new),
        configurations().map(Gather::new),
        configurations().map(Departing::new),
        Combinators.combine(segments(), epochs()).as(DepartureNoted::new),
        Combinators.combine(segments(), epochs(), Arbitraries.longs().greaterOrEqual(1))
            .as(ReplicaMessage.EvictionWanted::new),
        Combinators.combine(
                segments(),
                epochs(),
                epochs(),
                Arbitraries.of(true, false),
                versions(),
                Arbitraries.longs(),
                Arbitraries.of(true, false),
                epochs())
            .flatAs((segment, epoch, base, suspect, floor, root, lost, former) ->
                Arbitraries.of(Completeness.class)
                    .map(state ->
                        new CopySummary(
                            segment,
                            epoch,
                            base,
                            suspect,
                            floor,
                            root,
                            lost,
                            former,
                            state,
                            new Version(floor.sequence(), floor.epoch())))),
        Combinators.combine(segments(), epochs(), syncMessages()).as(Sync::new),
        Combinators.combine(segments(), epochs(), epochs()).as(Barrier::new),
        Combinators.combine(segments(), epochs(), epochs()).as(BarrierReached::new),
        Combinators.combine(segments(), epochs(), epochs(), Arbitraries.of(true, false))
            .as(Stage::new),
        Combinators.combine(segments(), epochs(), epochs()).as(Release::new),
        Combinators.combine(segments(), epochs()).as(NowOpen::new),
        Combinators.combine(
                segments(), epochs(), epochs(), Arbitraries.of(LearnerReport.State.values()))
            .as(LearnerReport::new),
        Combinators.combine(segments(), epochs(), questions().list().ofMinSize(1).ofMaxSize(5))
            .as(VersionsWanted::new),
        Combinators.combine(
                segments(),
                epochs(),
                Arbitraries.longs(),
                epochs(),
                words().list().ofMinSize(1).ofMaxSize(5))
            .as(VersionsReply::new),
        Combinators.combine(segments(), epochs(), bytes().map(Key::of)).as(EntryWanted::new),
        Combinators.combine(segments(), epochs(), bytes().map(Key::of))
            .as((segment, epoch, key) -> new EntryReply(segment, epoch, key, null)),
        Combinators.combine(segments(), epochs(), versions().flatMap(WireSamples::entry))
            .as((segment, epoch, it) -> new EntryReply(segment, epoch, it.key(), it.entry())),
        Combinators.combine(segments(), epochs()).as(ConfigurationWanted::new));
  }

  private static Arbitrary<Question> questions() {
    Arbitrary<List<Key>> keys =
        bytes().map(Key::of).list().ofMinSize(1).ofMaxSize(Question.KEYS_MAX);
    return Combinators.combine(Arbitraries.longs(), keys).as(Question::new);
  }

  private static Arbitrary<Word> words() {
    Arbitrary<List<Version>> versions = versions().list().ofMaxSize(Question.KEYS_MAX);
    return Combinators.combine(Arbitraries.longs(), versions).as(Word::new);
  }

  static Arbitrary<LeaseMessage> leaseMessages() {
    Arbitrary<List<SegmentEpoch>> asked =
        Combinators.combine(segments(), epochs()).as(SegmentEpoch::new).list().ofMaxSize(300);
    Arbitrary<Integer> lists = Arbitraries.integers().between(0, LeaseRequest.LISTS_MAX - 1);
    Arbitrary<Integer> loopCounts = Arbitraries.integers().between(1, 64);
    return Arbitraries.oneOf(
        Combinators.combine(Arbitraries.longs(), lists, asked).as(LeaseRequest::new),
        Combinators.combine(Arbitraries.longs(), lists, Arbitraries.longs()).as(LeaseRenewal::new),
        Arbitraries.longs().map(ListUnknown::new),
        readLeaseMessages(),
        loopCounts.flatMap(loopCount ->
            Combinators.combine(
                    Arbitraries.longs(),
                    Arbitraries.integers().between(0, loopCount - 1),
                    segments().list().ofMaxSize(300),
                    Arbitraries.of(Shortage.values()).injectNull(0.5),
                    Arbitraries.of(
                        Headroom.UNLIMITED, new Headroom(0, 0), new Headroom(1, 1L << 40)),
                    Arbitraries.of(true, false))
                .as((nonce, loop, refused, shortage, headroom, clientsWait) ->
                    new LeaseAnswer(
                        nonce, loop, loopCount, refused, shortage, headroom, clientsWait))));
  }

  private static Arbitrary<ReadLeaseMessage> readLeaseMessages() {
    Arbitrary<Long> numbers = Arbitraries.longs();
    Arbitrary<ReadLeaseMessage.Want> wants =
        Combinators.combine(segments(), epochs(), Arbitraries.integers().greaterOrEqual(0))
            .as(ReadLeaseMessage.Want::new);
    Arbitrary<ReadLeaseMessage.Grant> grants =
        Combinators.combine(segments(), epochs(), numbers, versions(), epochs())
            .as(ReadLeaseMessage.Grant::new);
    return Arbitraries.oneOf(
        Combinators.combine(numbers, wants.list().ofMaxSize(9)).as(ReadLeaseMessage.Wanted::new),
        Combinators.combine(numbers, numbers, grants.list().ofMaxSize(9))
            .as(ReadLeaseMessage.Granted::new),
        Combinators.combine(numbers, segments()).as(ReadLeaseMessage.Recalled::new),
        Combinators.combine(numbers, segments()).as(ReadLeaseMessage.Returned::new));
  }

  static Arbitrary<MigrationMessage> migrationMessages() {
    Arbitrary<Long> numbers = Arbitraries.longs();
    return Arbitraries.oneOf(
        Combinators.combine(
                numbers,
                segments(),
                epochs(),
                Arbitraries.of(MoveKind.values()),
                Arbitraries.longs().greaterOrEqual(0))
            .as(Offer::new),
        Combinators.combine(numbers, Arbitraries.of(true, false)).as(Granted::new),
        Combinators.combine(numbers, Arbitraries.of(DeclineReason.values())).as(Declined::new),
        numbers.map(Ended::new),
        Combinators.combine(segments(), epochs()).as(Moved::new),
        Combinators.combine(segments(), epochs()).as(TakeBack::new),
        Combinators.combine(segments(), epochs(), nodes()).as(ShedWanted::new));
  }

  static Arbitrary<ForwardMessage> forwardMessages() {
    Arbitrary<Levels> levels =
        Combinators.combine(
                Arbitraries.of(Levels.WriteLevel.values()),
                Arbitraries.of(Levels.ReadLevel.values()),
                Arbitraries.of(Levels.FollowerRead.values()))
            .as(Levels::new);
    Arbitrary<SegmentRequest> requests =
        Combinators.combine(
                segments(), bytes().list().ofMinSize(1).ofMaxSize(5), levels, Arbitraries.longs())
            .as(SegmentRequest::new);
    return Arbitraries.oneOf(
        Combinators.combine(Arbitraries.longs(), requests, Arbitraries.of(true, false))
            .as(Forward::new),
        Combinators.combine(Arbitraries.longs(), replies(2)).as(Answer::new),
        Combinators.combine(Arbitraries.longs(), replies(2), segments(), versions())
            .as(ForwardMessage.EarlyAnswer::new),
        Combinators.combine(
                Arbitraries.longs(),
                replies(1).list().ofMaxSize(3),
                Arbitraries.of(true, false),
                Arbitraries.of(true, false))
            .as(AnswerPart::new),
        Arbitraries.longs().map(id -> new NotServedHere(id, id % 2 == 0)),
        Combinators.combine(Arbitraries.longs(), nodes()).as(ReadElsewhere::new));
  }

  private static Arbitrary<Reply> replies(int depth) {
    Arbitrary<String> texts = Arbitraries.strings().ofMaxLength(20);
    Arbitrary<Reply> flat =
        Arbitraries.oneOf(
            texts.map(Reply.Status::new),
            Combinators.combine(Arbitraries.of(ErrorCode.values()), texts).as(Reply.Failure::new),
            Arbitraries.longs().map(Reply.Number::new),
            bytes().map(Reply.Bulk::new),
            Arbitraries.just(Reply.NIL));
    if (depth == 0) {
      return flat;
    }
    Arbitrary<List<Reply>> nested = replies(depth - 1).list().ofMaxSize(4);
    return Arbitraries.oneOf(flat, nested.map(Reply.Array::new), nested.map(Reply.Pairs::new));
  }

  static Arbitrary<SegmentRecord> records() {
    Arbitrary<Ballot> ballots = Combinators.combine(Arbitraries.longs(), nodes()).as(Ballot::new);
    Arbitrary<Accepted> accepted = Combinators.combine(ballots, configurations()).as(Accepted::new);
    Arbitrary<ChainState> chains =
        Combinators.combine(configurations(), ballots.injectNull(0.3), accepted.injectNull(0.3))
            .as(ChainState::new);
    Arbitrary<CopyMarks> marks =
        Combinators.combine(
                epochs(),
                Arbitraries.of(true, false),
                versions(),
                Combinators.combine(epochs(), epochs()).as(CopyMarks.Staged::new),
                versions(),
                Arbitraries.of(true, false),
                epochs(),
                Arbitraries.of(Completeness.class))
            .as(CopyMarks::new);
    return Combinators.combine(chains, marks).as(SegmentRecord::new);
  }

  private static Arbitrary<Write> writes() {
    return Arbitraries.oneOf(
        versions().flatMap(version -> entries(version).map(all -> new Write.Put(version, all))),
        versions().map(Write.Floor::new),
        Combinators.combine(versions(), versions()).as(Write.Purge::new));
  }

  private static Arbitrary<List<KeyedEntry>> entries(Version version) {
    return entry(version).list().ofMinSize(1).ofMaxSize(5);
  }

  private static Arbitrary<KeyedEntry> entry(Version version) {
    Arbitrary<Integer> flags = Arbitraries.of(0, EntryHeader.BATCH);
    Arbitrary<Entry> values =
        Combinators.combine(Arbitraries.longs().greaterOrEqual(0), flags, bytes())
            .as((deadline, flag, value) -> Entry.of(version, deadline, flag, value));
    Arbitrary<Entry> tombstones = flags.map(flag -> Entry.tombstone(version, flag));
    return Combinators.combine(bytes().map(Key::of), Arbitraries.oneOf(values, tombstones))
        .as(KeyedEntry::new);
  }

  private static Arbitrary<StoreExtent> extents() {
    Arbitrary<Long> amounts = Arbitraries.longs().greaterOrEqual(0);
    return Combinators.combine(amounts, amounts).as(StoreExtent::new);
  }

  private static Arbitrary<SyncMessage> syncMessages() {
    Arbitrary<Long> ids = Arbitraries.longs();
    Arbitrary<Integer> counts = Arbitraries.integers().between(0, Integer.MAX_VALUE - 1);
    return Arbitraries.oneOf(
        ids.map(SyncMessage.PullRequest::new),
        Combinators.combine(
                ids,
                counts,
                counts,
                versions(),
                Arbitraries.longs(),
                versions(),
                extents(),
                Arbitraries.of(true, false))
            .as(SyncMessage.SyncOffer::new),
        Combinators.combine(ids, counts).as(SyncMessage.SyncEqual::new),
        Combinators.combine(
                ids, counts, Arbitraries.longs().array(long[].class).ofSize(ScanOrder.LEAF_COUNT))
            .as(SyncMessage.SyncLeaves::new),
        Combinators.combine(ids, counts, bytes()).as(SyncMessage.SyncFrame::new),
        Combinators.combine(ids, counts).as(SyncMessage.SyncFrameReceived::new),
        Combinators.combine(ids, counts).as(SyncMessage.SyncEnd::new),
        Combinators.combine(ids, Arbitraries.of(SyncFailure.values()))
            .as(SyncMessage.SyncAbort::new));
  }

  private static Arbitrary<Configuration> configurations() {
    return Combinators.combine(
            segments(),
            Arbitraries.longs().greaterOrEqual(1),
            nodes().list().ofMinSize(1).ofMaxSize(Configuration.MEMBERS_MAX))
        .as((segment, epoch, all) -> new Configuration(segment, epoch, all.get(0), all));
  }

  private static Arbitrary<NodeId> nodes() {
    return Combinators.combine(Arbitraries.longs(), Arbitraries.longs()).as(NodeId::new);
  }

  private static Arbitrary<Version> versions() {
    return Combinators.combine(epochs(), epochs()).as(Version::new);
  }

  private static Arbitrary<Long> epochs() {
    return Arbitraries.longs().greaterOrEqual(0);
  }

  private static Arbitrary<Integer> segments() {
    return Arbitraries.integers().greaterOrEqual(0);
  }

  private static Arbitrary<byte[]> bytes() {
    return Arbitraries.bytes().array(byte[].class).ofMaxSize(40);
  }

  private static Arbitrary<ByteString> byteStrings() {
    return Arbitraries.bytes().array(byte[].class).ofMaxSize(40).map(ByteString::copyFrom);
  }
}
