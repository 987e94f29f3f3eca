package io.starling.node.replication;

import io.starling.node.command.reply.Reply;
import io.starling.node.keyspace.CommandView;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsReply.Word;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted;
import io.starling.node.replication.protocol.ReplicaMessage.VersionsWanted.Question;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms key versions on the primary so that followers can serve reads from their own copies. The
 * counterpart of {@link ConfirmedReads}.
 *
 * <p>A confirmation has the same preconditions as a read and also waits for pending writes to its
 * keys. Versions are looked up again after those commit, because the follower has been sent the
 * newer writes and no longer holds older values. A key is refused if it is still being written
 * after a few rounds, has expired (it needs a tombstone first), is locked, or is damaged.
 */
final class FollowerReadValidator {
  /** Questions of a segment that may wait for commits; others are refused. */
  private static final int WAITING_MAX = 1_024;

  private static final int ROUNDS_MAX = 4;

  private final ReplicaState replica;
  private final ReplicaContext context;
  private final PendingWrites pending;
  private final SegmentLocks locks;
  private final BooleanSupplier serves;
  private int waiting;
  private long asked;
  private long refused;

  /**
   * @param serves whether this primary would evaluate a command now
   */
  FollowerReadValidator(
      ReplicaState replica,
      ReplicaContext context,
      PendingWrites pending,
      SegmentLocks locks,
      BooleanSupplier serves) {
    this.locks = locks;
    this.replica = replica;
    this.context = context;
    this.pending = pending;
    this.serves = serves;
  }

  /**
   * Answers what can be answered at once, all together, and the rest when it can be.
   *
   * @param inSync whether the asker is: another would be told again and again what it does not hold
   */
  void wanted(NodeId from, VersionsWanted message, boolean inSync) {
    if (!inSync) {
      refuseAll(replica, context, from, message);
      return;
    }
    asked += message.questions().size();
    List<Word> words = new ArrayList<>(message.questions().size());
    for (Question question : message.questions()) {
      Word word = answerOrAwait(from, question, 1);
      if (word != null) {
        words.add(word);
      }
    }
    if (!words.isEmpty()) {
      reply(from, words);
    }
  }

  /** The answer of a node that is not the primary, or does not serve. */
  static void refuseAll(
      ReplicaState replica, ReplicaContext context, NodeId from, VersionsWanted message) {
    List<Word> words =
        message.questions().stream().map(question -> Word.refusal(question.id())).toList();
    context
        .output()
        .send(
            from,
            new VersionsReply(message.segment(), replica.configuration().epoch(), 0, 0, words));
  }

  private @Nullable Word answerOrAwait(NodeId from, Question question, int round) {
    if (!serves.getAsBoolean() || question.keys().stream().anyMatch(locks::isLocked)) {
      return refusal(question);
    }
    Key uncommitted = uncommitted(question.keys());
    if (uncommitted != null) {
      if (round == ROUNDS_MAX || waiting == WAITING_MAX) {
        return refusal(question);
      }
      waiting++;
      Waiter waiter = new Waiter(Reply.OK, false, reply -> committed(from, question, round, reply));
      pending.awaitCommit(uncommitted, waiter);
      return null;
    }
    List<Version> versions =
        replica.damage().tryRead(FollowerReadValidator::versions, this, question.keys());
    return versions == null ? refusal(question) : new Word(question.id(), versions);
  }

  private void committed(NodeId from, Question question, int round, Reply outcome) {
    waiting--;
    Word word =
        outcome instanceof Reply.Failure
            ? refusal(question)
            : answerOrAwait(from, question, round + 1);
    if (word != null) {
      reply(from, List.of(word));
    }
  }

  private Word refusal(Question question) {
    refused++;
    return Word.refusal(question.id());
  }

  private @Nullable Key uncommitted(List<Key> keys) {
    for (Key key : keys) {
      if (pending.isUncommitted(key)) {
        return key;
      }
    }
    return null;
  }

  /** The versions that clients see now; null if a key has expired and there is no tombstone yet. */
  private @Nullable List<Version> versions(List<Key> keys) {
    long wallMillis = context.now().wallMillis();
    CommandView view = replica.view(List.of(), wallMillis, /* mayRemove= */ () -> true);
    List<Version> versions = new ArrayList<>(keys.size());
    for (Key key : keys) {
      EntryHeader header = view.storedHeader(key);
      versions.add(ConfirmedReads.versionSeen(header, wallMillis));
    }
    if (view.hasChanges()) {
      return null;
    }
    context.eviction().used(replica.segment(), view, context.nanos());
    return versions;
  }

  private void reply(NodeId from, List<Word> words) {
    context
        .output()
        .send(
            from,
            new VersionsReply(
                replica.segment(),
                replica.configuration().epoch(),
                context.now().wallMillis(),
                locks.recentChanges().quietNanos(context.nanos()),
                words));
  }

  /** Reads that others have asked about so far. */
  long asked() {
    return asked;
  }

  /** Those of them that were refused: no fault of who asked. */
  long refused() {
    return refused;
  }
}
