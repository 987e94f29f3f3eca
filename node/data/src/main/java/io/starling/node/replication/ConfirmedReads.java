package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.replication.protocol.ReadReceiver;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply.Word;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted.Question;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable reads that a holder of a copy answers itself, on its primary's word
 * (docs/design/replication.md#reads). It asks which versions the keys have, and answers if its own
 * are the same.
 *
 * <p>Why that is right: the primary tells all versions of a read as they are at one moment, under
 * its leases, and says so once they are committed; that moment is later than the read began. No two
 * entries share a version, so equal versions are equal entries, and the command sees what it would
 * have seen at the primary at that moment, the wall clock included. A head stands for its pages,
 * because only a complete copy answers. What is deleted, flushed or was never there is one and the
 * same: no version.
 *
 * <p>A read that cannot be answered so is given back, and goes to the primary: if another version
 * is held here, if the primary refuses, if it says nothing in time, or if the epoch ends.
 *
 * <p>Bounds: {@link #READS_MAX} reads wait, others are refused at once. What is asked in one turn
 * of the loop goes in one message, up to {@link VersionsWanted#READS_MAX} reads or {@link
 * #MESSAGE_BYTES_MAX}.
 */
final class ConfirmedReads {
  /** Reads of one segment that wait for the primary's word. */
  private static final int READS_MAX = 1_024;

  /** Bytes of keys in one message, but for a single read of more. */
  private static final int MESSAGE_BYTES_MAX = 64 << 10;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final NodeId primary;

  /** In the order in which they were asked, so that the first is the first to be late. */
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  private List<Question> unsent = new ArrayList<>();

  /** Of the questions that are not sent yet, which one asks about these keys. */
  private final Map<List<Key>, Waiting> askable = new LinkedHashMap<>();

  private int reads;

  /** Reads of the same keys that wait for the primary's word: of a hot key there are many. */
  private record Waiting(List<Key> keys, List<Reader> readers, long lateAtNanos) {}

  private record Reader(SegmentRequest request, ReadReceiver receiver) {}

  ConfirmedReads(ReplicaState replica, ReplicaContext context) {
    this.replica = replica;
    this.context = context;
    this.primary = replica.configuration().primary();
  }

  /**
   * Takes a read; it is asked about at the end of the loop's turn.
   *
   * @return false if it cannot be answered here; the receiver then hears nothing
   */
  boolean take(SegmentRequest request, ReadReceiver receiver) {
    Command command = request.command();
    if (reads >= READS_MAX
        || command == null
        || !command.is(CommandFlag.READONLY)
        || !command.accepts(request.arguments().size())) {
      return false;
    }
    List<Key> keys =
        storedKeys(request.context().database(), command.keys().keysOf(request.arguments()));
    if (keys.isEmpty()
        || keys.size() > Question.KEYS_MAX
        || keys.stream().anyMatch(key -> key.length() > Key.LENGTH_MAX)) {
      return false;
    }
    reads++;
    askable.computeIfAbsent(keys, this::question).readers.add(new Reader(request, receiver));
    return true;
  }

  /** The entries that a read depends on; none if it cannot be answered here. */
  private List<Key> storedKeys(int database, List<byte[]> clientKeys) {
    Stream<Key> keys = clientKeys.stream().map(Key::of).distinct();
    if (replica.configuration().featureLevel() < FeatureLevel.DATA_TYPES) {
      return database == 0 ? keys.toList() : List.of();
    }
    SegmentCopy copy = replica.copy();
    if (copy == null || clientKeys.isEmpty()) {
      return List.of();
    }
    // A flush or swap that this copy has missed shows only in the version of the map.
    long space = copy.census().databases().spaceOf(database);
    return Stream.concat(
            keys.map(key -> StoredKeys.head(space, key)), Stream.of(StoredKeys.DATABASES))
        .toList();
  }

  private Waiting question(List<Key> keys) {
    long id = context.nextId();
    long late = context.nanos() + context.settings().ramp().answerMax().toNanos();
    Waiting asked = new Waiting(keys, new ArrayList<>(), late);
    waiting.put(id, asked);
    if (unsent.isEmpty()) {
      context.atEndOfTurn(this::ask);
    }
    unsent.add(new Question(id, keys));
    return asked;
  }

  /** Asks the primary about all that was taken in this turn. */
  private void ask() {
    List<Question> all = unsent;
    unsent = new ArrayList<>();
    askable.clear();
    List<Question> together = new ArrayList<>();
    long bytes = 0;
    for (Question each : all) {
      if (together.size() == VersionsWanted.READS_MAX || bytes > MESSAGE_BYTES_MAX) {
        send(together);
        together = new ArrayList<>();
        bytes = 0;
      }
      together.add(each);
      for (Key key : each.keys()) {
        bytes += key.length();
      }
    }
    if (!together.isEmpty()) {
      send(together);
    }
  }

  private void send(List<Question> questions) {
    long epoch = replica.configuration().epoch();
    context.output().send(primary, new VersionsWanted(replica.segment(), epoch, questions));
  }

  /** The primary has given its word. */
  void told(VersionsReply answer) {
    for (Word word : answer.words()) {
      Waiting asked = waiting.remove(word.id());
      if (asked != null) {
        reads -= asked.readers.size();
        asked.readers.forEach(reader -> answerIfEqual(asked.keys, reader, word.versions(), answer));
      }
    }
  }

  private void answerIfEqual(
      List<Key> keys, Reader read, List<Version> versions, VersionsReply answer) {
    SegmentCopy copy = replica.copy();
    Reply reply =
        copy == null || replica.order().isIncomplete()
            ? null
            : replica
                .damage()
                .tryRead(
                    (own, request) -> evaluateIfEqual(own, keys, request, versions, answer),
                    copy,
                    read.request);
    if (reply != null) {
      replica.demand().served(read.request.arguments(), reply, false);
      read.receiver.receive(reply);
    } else {
      read.receiver.notConfirmed();
    }
  }

  private @Nullable Reply evaluateIfEqual(
      SegmentCopy copy,
      List<Key> keys,
      SegmentRequest request,
      List<Version> versions,
      VersionsReply answer) {
    long wallMillis = answer.wallMillis();
    if (versions.size() != keys.size()) {
      return null;
    }
    for (int i = 0; i < versions.size(); i++) {
      EntryHeader header = copy.header(keys.get(i));
      if (!versionSeen(header, wallMillis).equals(versions.get(i))) {
        return null;
      }
    }
    CommandView view = replica.view(List.of(), wallMillis, /* mayRemove= */ () -> false);
    view.confirmQuiet(answer.quietNanos());
    Reply reply = replica.evaluateAside(request, view);
    boolean sawMore = view.sawWhole() || !keys.containsAll(view.touched());
    if (reply == null || sawMore) {
      return null;
    }
    context.keyspace().countLookups(view);
    return reply;
  }

  /** The version of what a client sees; {@link Version#ZERO} if that is nothing. */
  static Version versionSeen(@Nullable EntryHeader header, long wall) {
    return header != null && header.isVisibleAt(wall) ? header.version() : Version.ZERO;
  }

  /** Gives back what the primary has said nothing about for too long. */
  void tick() {
    while (!waiting.isEmpty()) {
      Map.Entry<Long, Waiting> oldest = waiting.entrySet().iterator().next();
      if (context.nanos() - oldest.getValue().lateAtNanos < 0) {
        return;
      }
      waiting.remove(oldest.getKey());
      // A read that comes before this turn ends must not join those that nobody waits for any more.
      askable.remove(oldest.getValue().keys(), oldest.getValue());
      giveBack(oldest.getValue());
    }
  }

  boolean hasWork() {
    return !waiting.isEmpty();
  }

  /** The epoch is over. */
  void end() {
    List<Waiting> all = List.copyOf(waiting.values());
    waiting.clear();
    unsent.clear();
    askable.clear();
    all.forEach(this::giveBack);
  }

  private void giveBack(Waiting unconfirmed) {
    reads -= unconfirmed.readers.size();
    unconfirmed.readers.forEach(reader -> reader.receiver.notConfirmed());
  }
}
