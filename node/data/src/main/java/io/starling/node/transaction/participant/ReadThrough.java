package io.starling.node.transaction.participant;

import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.storage.entry.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets one evaluation of a read pass the lock of a transfer
 * (docs/design/transfers.md#reads-during-a-transfer). At the target, it shows the keys that are
 * still in the log as if they were applied.
 */
final class ReadThrough {
  /** A read that needs more of the log waits, since the event loop would have to copy it. */
  private static final int PREVIEW_BYTES_MAX = 256 << 10;

  private final CommandView view;

  /** Takes the changes that the view assumes. They are never written. */
  private @Nullable CommandView preview;

  private long previewBytes;
  private @Nullable Key passed;

  ReadThrough(CommandView view) {
    this.view = view;
  }

  /** Whether the view now has the value of a key whose grant admits reads. */
  boolean passes(Grant grant, Key stored) {
    passed = stored;
    LogIndex log = Objects.requireNonNull(grant.layout()).log();
    if (!log.has(stored) || view.storedEntries().header(stored) != null) {
      return true;
    }
    previewBytes += log.bytesOf(stored);
    if (previewBytes > PREVIEW_BYTES_MAX) {
      return false;
    }
    Changes change = new Staging(view, grant.id()).changeOf(stored, log);
    if (change == null) {
      return false;
    }
    if (preview == null) {
      preview = view.trial(view.nowMillis(), page -> {});
      view.storedEntries().assume(preview.changes());
    }
    Intents.applyPart(preview, new Staging(preview, grant.id()), change);
    return true;
  }

  /**
   * A locked key that the read must wait for after all, because it has changed something, as by
   * finding a key expired; null if there is none.
   */
  @Nullable Key obstacle() {
    return view.hasChanges() ? passed : null;
  }
}
