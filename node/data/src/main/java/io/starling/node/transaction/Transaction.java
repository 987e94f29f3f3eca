package io.starling.node.transaction;

import io.starling.node.command.ClientContext;
import io.starling.node.command.spec.Trait;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request whose keys may be in any segments.
 *
 * @param arguments a command, a script, or a {@code TransactionRequests.exec} without a token
 * @param level raised to {@code quorum} if it is {@code one}
 * @param watches the tokens of WATCH registrations by segment; the caller ends them afterwards
 * @param segment the only one that it may use, or {@link #ANY_SEGMENT}
 * @param atomic false for an MSET that holds all its locks at once, but commits in each segment
 *     alone
 */
public record Transaction(
    List<byte[]> arguments,
    ClientContext context,
    WriteLevel level,
    SortedMap<Integer, String> watches,
    int segment,
    boolean atomic) {
  public static final int ANY_SEGMENT = -1;

  public Transaction {
    level = level == WriteLevel.ONE ? WriteLevel.QUORUM : level;
  }

  public Transaction(
      List<byte[]> arguments,
      ClientContext context,
      WriteLevel level,
      SortedMap<Integer, String> watches) {
    this(arguments, context, level, watches, ANY_SEGMENT, /* atomic= */ true);
  }

  public Transaction(List<byte[]> arguments, ClientContext context, WriteLevel level) {
    this(arguments, context, level, Collections.emptySortedMap());
  }

  /** The same as a request for one segment. */
  public static Transaction of(SegmentRequest request) {
    List<byte[]> arguments = request.arguments();
    SortedMap<Integer, String> watches = new TreeMap<>();
    if (Objects.requireNonNull(request.command()).has(Trait.CARRIES_TRANSACTION)
        && !TransactionRequests.tokenOf(arguments).equals(TransactionRequests.NO_TOKEN)) {
      watches.put(request.segment(), TransactionRequests.tokenOf(arguments));
      arguments = new ArrayList<>(arguments);
      arguments.set(1, new byte[0]);
    }
    return new Transaction(
        arguments,
        request.context(),
        request.levels().write(),
        watches,
        request.context().roams() ? ANY_SEGMENT : request.segment(),
        /* atomic= */ true);
  }

  public Transaction isolatedOnly() {
    return new Transaction(arguments, context, level, watches, segment, /* atomic= */ false);
  }

  /** It is no longer confined to a segment that has gained or lost keys since it was routed. */
  public Transaction under(SegmentLayout layout) {
    return segment != ANY_SEGMENT && layout.generation(segment) > context.layoutVersion()
        ? new Transaction(arguments, context, level, watches)
        : this;
  }
}
