package io.starling.node.keyspace;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.EventClass;
import io.starling.node.command.spec.HitRule;
import io.starling.storage.entry.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Emits {@code keymiss} for one command. Every lookup of a read counts. A write looks keys up for
 * other reasons too, so there only a lookup counts that it reports as a keyspace miss.
 */
final class MissEvents {
  private final Heads heads;
  private final boolean reads;
  private @Nullable Key latest;

  MissEvents(Heads heads, Command command) {
    this.heads = heads;
    // A write that returns the old value has its misses counted from the reply.
    this.reads = command.is(CommandFlag.READONLY) || command.hitRule() == HitRule.VALUE;
  }

  void missed(Key stored) {
    if (reads && !Objects.equals(stored, latest)) {
      heads.announce(EventClass.KEY_MISS, "keymiss", stored);
    }
    latest = stored;
  }

  /** The command counts its latest lookup as a miss. */
  void counted() {
    if (!reads && latest != null) {
      heads.announce(EventClass.KEY_MISS, "keymiss", latest);
    }
  }
}
