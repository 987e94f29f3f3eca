package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.Limits;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.ReplyEstimate;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionRecord;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.StoreFailedException;
import java.util.List;

/** What admission control needs to know about a replica before a request is evaluated. */
public final class ReplicaLoad {
  /** Of one transaction; estimates are outside the work limit. */
  private static final int ESTIMATED_COMMANDS_MAX = 256;

  private ReplicaLoad() {}

  /** Whether the replica serves as primary and this request should wait for earlier writes. */
  public static boolean isBacklogged(Replica replica, SegmentRequest request, boolean large) {
    Leader leader = request.is(CommandFlag.WRITE) ? replica.leader().orElse(null) : null;
    return leader != null && leader.execution().isBacklogged(request, large) && replica.isServing();
  }

  /** Whether a record is the intent of a large request, at its primary. */
  public static boolean isLargeIntent(Replica replica, TransactionRecord record) {
    return record.kind() == TransactionRecord.Kind.INTENT
        && replica.leader().filter(it -> it.execution().locks().isOfLarge(record)).isPresent();
  }

  /** Bytes of the values that a request's keys hold here; 0 if all values here are small. */
  public static long valueBytes(Replica replica, SegmentRequest request) {
    SegmentCopy copy = replica.copy();
    Command command = request.command();
    if (copy == null
        || copy.holdsOnlySmallValues()
        || command == null
        || !command.accepts(request.arguments().size())) {
      return 0;
    }
    long space = copy.census().databases().spaceOf(request.context().database());
    long bytes = 0;
    try {
      for (byte[] key : command.keys().keysOf(request.arguments())) {
        Key head = StoredKeys.head(space, Key.of(key));
        EntryHeader stored = copy.header(head);
        bytes += stored == null ? 0 : copy.expandedLength(head, stored);
      }
    } catch (DamagedEntryException | StoreFailedException damaged) {
      // Evaluating the request reports the damage and starts the repair.
    }
    return bytes;
  }

  /** See {@link ReplyEstimate}; 0 if it is small for certain. */
  public static long pagedReplyBytes(Replica replica, SegmentRequest request) {
    Command command = request.command();
    if (command == null || !command.has(Trait.CARRIES_TRANSACTION)) {
      return pagedReplyBytesOfOne(replica, request);
    }
    long bytes =
        TransactionRequests.commandsOf(request.arguments()).orElse(List.of()).stream()
            .limit(ESTIMATED_COMMANDS_MAX)
            .map(inner ->
                new SegmentRequest(request.segment(), inner, request.levels())
                    .in(request.context()))
            .mapToLong(inner -> pagedReplyBytesOfOne(replica, inner))
            .sum();
    return Math.min(bytes, Limits.REPLY_BYTES_MAX);
  }

  private static long pagedReplyBytesOfOne(Replica replica, SegmentRequest request) {
    SegmentCopy copy = replica.copy();
    Command command = request.command();
    if (copy == null
        || command == null
        || !ReplyEstimate.mayBeLarge(copy, command, request.arguments())) {
      return 0;
    }
    // At time 0 nothing has expired.
    CommandView view = replica.state().view(List.of(), /* wallMillis= */ 0, () -> false);
    view.setContext(request.context());
    try {
      return ReplyEstimate.bytes(view, command, request.arguments());
    } catch (DamagedEntryException | StoreFailedException | RefusedException reportedAtEvaluation) {
      return 0;
    }
  }
}
