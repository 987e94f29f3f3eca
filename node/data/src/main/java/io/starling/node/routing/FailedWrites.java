package io.starling.node.routing;

import io.starling.node.command.Command;
import io.starling.node.command.Misrouted;
import io.starling.node.command.Outgrown;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The writes of a connection's current pipeline that the cluster has failed, and which later ones
 * must therefore not be applied (docs/design/request-path.md#failed-writes). Belongs to the
 * connection's event loop.
 */
public final class FailedWrites {
  public static final Reply REFUSAL =
      Reply.failure(
          ErrorCode.TRYAGAIN, "an earlier write of this pipeline has failed; nothing was changed");

  private final BitSet segments = new BitSet(0);
  private final Set<Integer> kinds = new TreeSet<>();
  private boolean any;
  private boolean stopsAll;
  private boolean fresh;
  private int widenings;

  /**
   * For the whole life of the connection. It is replaced on a change, so that requests share it.
   */
  private Map<Integer, Integer> countBySegment = Collections.emptyMap();

  /** Whether this reply to a write is the cluster's failure, and no verdict on the command. */
  public static boolean isLoss(Reply reply) {
    if (!(reply instanceof Reply.Failure failure)) {
      return false;
    }
    return switch (failure.code()) {
      case UNKNOWN, CLUSTERDOWN, BUSY -> true;
      case TRYAGAIN -> !Outgrown.is(reply) && !Misrouted.isStale(reply) && !LargeLock.is(reply);
      default -> false;
    };
  }

  public boolean any() {
    return any;
  }

  public boolean isFresh() {
    return fresh;
  }

  /** Whether a write was lost since the last call. Refusals do not count. */
  public boolean takeFresh() {
    boolean was = fresh;
    fresh = false;
    return was;
  }

  /** The requests from now on belong to another pipeline. */
  public void clear() {
    segments.clear();
    kinds.clear();
    any = false;
    stopsAll = false;
  }

  /** Grows whenever more is stopped than before. */
  int widenings() {
    return widenings;
  }

  void add(int segment, int kind, Reply reply) {
    fresh |= !any || !reply.equals(REFUSAL);
    any = true;
    if ((kinds.add(kind) || !segments.get(segment)) && !stopsAll) {
      widenings++;
    }
    segments.set(segment);
  }

  /** A new write is refused because it {@linkplain #stops(Command, int) is stopped}. */
  public void addRefused(Command command, int segment) {
    add(segment, RequestKinds.of(command, List.of()), REFUSAL);
  }

  /** Every later write has waited for the lost one. */
  void stopAll(Reply reply) {
    fresh |= !any || !reply.equals(REFUSAL);
    any = true;
    if (!stopsAll) {
      widenings++;
    }
    stopsAll = true;
  }

  /** Whether a later request would have waited for one of them. */
  boolean stops(Unfinished later, boolean irregular) {
    return any
        && later.isClientWrite
        && (irregular || later.isInAny(segments) || stopsAnywhere(later.kind));
  }

  /** The same for a new write. */
  public boolean stops(Command command, int segment) {
    return any && (segments.get(segment) || stopsAnywhere(RequestKinds.of(command, List.of())));
  }

  private boolean stopsAnywhere(int kind) {
    return stopsAll
        || (RequestKinds.handsOverWork(kind) && (kinds.size() > 1 || !kinds.contains(kind)));
  }

  /** See {@link SegmentRouter.ReplyReceiver#lossesKnown}. */
  Map<Integer, Integer> counts() {
    return countBySegment;
  }

  /** A write that was submitted when the segment had this count is lost. */
  void countAfter(int segment, int known) {
    if (countBySegment.getOrDefault(segment, 0) == known) {
      countBySegment = new TreeMap<>(countBySegment);
      countBySegment.put(segment, known + 1);
    }
  }
}
