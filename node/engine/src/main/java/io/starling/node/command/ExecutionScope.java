package io.starling.node.command;

import io.starling.node.command.spec.Tip;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where a command is executed. */
public sealed interface ExecutionScope {
  /** By the primary of the segment that holds the keys. */
  record BySegment(SegmentCommand command, Split split) implements ExecutionScope {}

  /**
   * By the client's node, which asks every segment (or the next one, as SCAN does) with internal
   * commands.
   *
   * @param inOneSegment evaluates it in a transaction or script, where one segment holds all keys
   */
  record ByEverySegment(Sweep sweep, SegmentCommand inOneSegment) implements ExecutionScope {}

  /**
   * By the connection itself: no entry is touched.
   *
   * @param nested evaluates it in a segment, within a transaction or script; null if it needs the
   *     connection
   */
  record ByConnection(@Nullable SegmentCommand nested) implements ExecutionScope {}

  /** What a command does with the whole keyspace. */
  enum Sweep {
    SCAN,
    KEYS,
    RANDOM_KEY,
    COUNT,
    FLUSH_DATABASE,
    FLUSH_ALL,
    SWAP_DATABASES
  }

  /**
   * How a command whose keys lie in several segments is cut into one for each, and the replies
   * merged.
   */
  enum Split {
    /** Not at all: it runs as one transaction, or is refused with CROSSSLOT. */
    REFUSED,
    /** By key; the numbers replied are added up. */
    SUM,
    /** By key; the arrays replied are put back in the order of the keys. */
    IN_ORDER,
    /** By key and value; OK if all replied OK. */
    ALL_OK;

    /** The tips that tell a cluster client to do the same. */
    List<Tip> tips() {
      return switch (this) {
        case REFUSED -> List.of();
        case SUM -> List.of(Tip.TO_SHARDS_OF_KEYS, Tip.SUM_OF_REPLIES);
        case IN_ORDER -> List.of(Tip.TO_SHARDS_OF_KEYS);
        case ALL_OK -> List.of(Tip.TO_SHARDS_OF_KEYS, Tip.ALL_SUCCEEDED);
      };
    }
  }
}
