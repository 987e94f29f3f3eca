package io.starling.node.client.keys;

import io.starling.node.command.Misrouted;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import org.jspecify.annotations.Nullable;

/**
 * What to answer when only some segments did their part. A write of which a part was, or may have
 * been, applied is not "certainly not applied" as a whole.
 */
final class PartFailures {
  private Reply.@Nullable Failure first;
  private boolean unknown;
  private boolean stale;
  private boolean succeeded;

  void add(Reply.Failure failure) {
    stale = (first == null || stale) && Misrouted.isStale(failure);
    first = first == null ? failure : first;
    unknown |= failure.code() == ErrorCode.UNKNOWN;
  }

  /** Whether a transfer was the only obstacle. */
  boolean areStale() {
    return stale;
  }

  void addSuccess() {
    succeeded = true;
  }

  boolean any() {
    return first != null;
  }

  /** The reply for all; there must have been a failure. */
  Reply merged(boolean write) {
    Reply.Failure failure = first;
    if (failure == null) {
      throw new IllegalStateException("no part has failed");
    }
    return write && (succeeded || unknown) ? partial(failure) : failure;
  }

  static Reply partial(Reply.Failure cause) {
    return Reply.failure(
        ErrorCode.UNKNOWN,
        "command may be partially applied across segments: " + cause.code() + ' ' + cause.text());
  }
}
