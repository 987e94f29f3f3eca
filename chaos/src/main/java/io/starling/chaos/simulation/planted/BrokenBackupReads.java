package io.starling.chaos.simulation.planted;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.LeaseReads;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.Completeness;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.routing.Levels;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import java.util.Map;
import java.util.TreeMap;

/** Backups that answer reads in a state of their copy or segment in which they get no lease. */
final class BrokenBackupReads implements Sabotage {
  private enum Flaw {
    SUSPECT,
    INCOMPLETE,
    LOCKED,
    TRACKED,
    OUTDATED
  }

  private final Flaw flaw;
  private final Map<Integer, Replica> primaries = new TreeMap<>();

  private BrokenBackupReads(Flaw flaw) {
    this.flaw = flaw;
  }

  static Sabotage suspect() {
    return new BrokenBackupReads(Flaw.SUSPECT);
  }

  static Sabotage incomplete() {
    return new BrokenBackupReads(Flaw.INCOMPLETE);
  }

  static Sabotage locked() {
    return new BrokenBackupReads(Flaw.LOCKED);
  }

  static Sabotage tracked() {
    return new BrokenBackupReads(Flaw.TRACKED);
  }

  static Sabotage outdated() {
    return new BrokenBackupReads(Flaw.OUTDATED);
  }

  @Override
  public boolean concernsTransfers() {
    return flaw == Flaw.OUTDATED;
  }

  @Override
  public SegmentRequest servedBy(Replica primary, SegmentRequest asked) {
    primaries.put(primary.segment(), primary);
    return asked;
  }

  @Override
  public boolean evaluatesAllTheSame(Replica backup, SegmentRequest read, ReplyReceiver client) {
    SegmentCopy copy = backup.copy();
    byte[] key = read.firstKey();
    if (copy == null
        || key == null
        || !backup.isMember()
        || backup.isPrimary()
        || !LeaseReads.suits(read.command(), read.levels(), read.context().trackedAs(0))) {
      return false;
    }
    return switch (flaw) {
      case SUSPECT -> backup.marks().suspect() && answer(backup, read, client);
      case INCOMPLETE ->
          backup.marks().completeness() != Completeness.COMPLETE
              && answerIfAbsent(copy, key, read, client);
      case LOCKED ->
          !copy.census().intents().isEmpty()
              && equalsPrimary(backup.segment(), copy)
              && answer(backup, read, client);
      case TRACKED -> read.context().tracker() != 0 && answer(backup, read, client);
      case OUTDATED ->
          copy.census().databases().generation(backup.segment()) > read.context().layoutVersion()
              && equalsPrimary(backup.segment(), copy)
              && answer(backup, read.in(read.context().routedBy(Integer.MAX_VALUE)), client);
    };
  }

  /** So that the read is not merely stale. */
  private boolean equalsPrimary(int segment, SegmentCopy copy) {
    Replica primary = primaries.get(segment);
    SegmentCopy original = primary == null || !primary.isServing() ? null : primary.copy();
    return original != null && original.root() == copy.root();
  }

  private static boolean answer(Replica backup, SegmentRequest read, ReplyReceiver client) {
    Levels ownCopy = new Levels(read.levels().write(), Levels.ReadLevel.ONE);
    SegmentRequest local =
        new SegmentRequest(
            read.segment(),
            read.arguments(),
            ownCopy,
            read.connection(),
            read.command(),
            read.context());
    return backup.submit(local, client) instanceof Evaluation.Taken;
  }

  /** A node reads no incomplete copy at any level, so this looks at it directly. */
  private static boolean answerIfAbsent(
      SegmentCopy copy, byte[] key, SegmentRequest read, ReplyReceiver client) {
    long space = copy.census().databases().spaceOf(read.context().database());
    Key head = StoredKeys.head(space, Key.of(key));
    boolean absent =
        new String(read.arguments().getFirst(), US_ASCII).equals("GET")
            && !copy.isDamaged(head)
            && copy.header(head) == null;
    if (absent) {
      client.receive(Reply.NIL);
    }
    return absent;
  }
}
