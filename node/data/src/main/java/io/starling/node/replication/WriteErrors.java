package io.starling.node.replication;

import io.starling.antientropy.copy.BatchTooLargeException;
import io.starling.antientropy.copy.OutcomeUnknownException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.storage.segment.DamagedEntryException;
import io.starling.storage.segment.StoreFailedException;
import io.starling.storage.segment.StoreFullException;
import io.starling.storage.segment.StoreUnavailableException;

/** Turns the storage errors of a primary's write into replies. */
final class WriteErrors {
  private WriteErrors() {}

  /** Records any damage, and returns the reply for the writer. Rethrows any other exception. */
  static Reply handle(RuntimeException error, CopyDamage damage) {
    return switch (error) {
      case BatchTooLargeException tooLarge ->
          Reply.failure(ErrorCode.ERR, String.valueOf(tooLarge.getMessage()));
      case StoreUnavailableException unavailable ->
          Reply.failure(ErrorCode.BUSY, String.valueOf(unavailable.getMessage()));
      case StoreFullException full ->
          Reply.failure(ErrorCode.DISKFULL, "out of disk space: " + full.getMessage());
      case OutcomeUnknownException full ->
          Reply.failure(ErrorCode.UNKNOWN, "out of disk space: " + full.getMessage());
      case DamagedEntryException damaged -> {
        damage.found(damaged.key());
        yield Reply.failure(ErrorCode.TRYAGAIN, "a damaged entry is being repaired");
      }
      case StoreFailedException failed -> {
        // The journal holds the write, so it may be back after a restart.
        damage.storeFailed(failed);
        yield Reply.failure(ErrorCode.UNKNOWN, "the store failed: " + failed.getMessage());
      }
      default -> throw error;
    };
  }
}
