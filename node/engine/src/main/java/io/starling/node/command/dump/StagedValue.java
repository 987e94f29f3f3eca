package io.starling.node.command.dump;

import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.dump.LoadProgress.Outcome;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbInput;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value that is being loaded in pieces, opened for one request. It and its {@link LoadProgress}
 * are two keys of the staging space. Each piece renews their deadline, so expiry frees what a
 * loader has abandoned.
 */
final class StagedValue {
  static final long LIFETIME_MILLIS = 600_000;
  private static final int ID_BYTES_MAX = 64;

  private final SegmentView view;
  private final Key valueKey;
  private final Key progressKey;
  private final LoadProgress progress;

  StagedValue(SegmentView view, byte[] id) {
    if (id.length > ID_BYTES_MAX) {
      throw new RefusedException("the id of a load has at most " + ID_BYTES_MAX + " bytes");
    }
    this.view = view;
    this.valueKey = key("load:value:", id);
    this.progressKey = key("load:progress:", id);
    Entry stored = get(progressKey);
    this.progress = stored == null ? new LoadProgress() : LoadProgress.decode(stored.value());
  }

  private static Key key(String prefix, byte[] id) {
    return Key.of(
        (prefix + new String(id, StandardCharsets.ISO_8859_1))
            .getBytes(StandardCharsets.ISO_8859_1));
  }

  Outcome outcome() {
    return progress.outcome();
  }

  void append(long position, RdbInput piece) {
    inStaging(() -> {
      if (position > progress.parts() || (progress.parts() > 0 && view.header(valueKey) == null)) {
        throw new RefusedException(
            "earlier pieces of the value are missing; they may have been evicted or flushed, or have expired");
      }
      ValueLoader loader = new ValueLoader(view, valueKey);
      progress.apply(position, piece, loader);
      RdbException.require(loader.save(deadline()), "a value is empty");
      view.set(progressKey, progress.encode(), deadline());
    });
  }

  /** Moves the head to a client's key. The pages stay. */
  void publish(Key key, long expireAtMillis) {
    progress.requireComplete();
    Entry head = Objects.requireNonNull(get(valueKey));
    inStaging(() -> view.detach(valueKey));
    view.delete(key);
    view.update(key, head.value(), expireAtMillis, head.header().valueFlags());
    close(Outcome.LOADED);
  }

  /** Keeps only the outcome, for pieces that are sent again. */
  void close(Outcome outcome) {
    progress.close(outcome);
    inStaging(() -> {
      view.delete(valueKey);
      view.set(progressKey, progress.encode(), deadline());
    });
  }

  void discard() {
    inStaging(() -> {
      view.delete(valueKey);
      view.delete(progressKey);
    });
  }

  private long deadline() {
    return view.nowMillis() + LIFETIME_MILLIS;
  }

  private @Nullable Entry get(Key key) {
    view.useStaging(true);
    try {
      return view.get(key);
    } finally {
      view.useStaging(false);
    }
  }

  private void inStaging(Runnable work) {
    view.useStaging(true);
    try {
      work.run();
    } finally {
      view.useStaging(false);
    }
  }
}
