package io.starling.node.importing.file;

import io.starling.node.command.LimitExceededException;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.dump.ValueLoader;
import io.starling.node.keyspace.CommandView;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.rdb.ValuePart;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stores keys of the snapshot in the {@link ScratchKeyspace}, a large value in several writes. */
final class BaseLoader implements RdbVisitor {
  private static final int PARTS_MAX = 1_000;
  private static final long WEIGHT_MAX = 256 << 10;

  private final ScratchKeyspace keyspace;
  private final RefusalMarks marks;
  private final Consumer<String> warnings;
  private final List<ValuePart> parts = new ArrayList<>();
  private @Nullable RdbKey current;
  private long weight;

  BaseLoader(ScratchKeyspace keyspace, RefusalMarks marks, Consumer<String> warnings) {
    this.keyspace = keyspace;
    this.marks = marks;
    this.warnings = warnings;
  }

  @Override
  public int elementBytesMax() {
    return keyspace.limits().elementBytesMax();
  }

  @Override
  public void begin(RdbKey key) {
    current = key;
  }

  @Override
  public void part(ValuePart part) {
    if (parts.size() >= PARTS_MAX || weight >= WEIGHT_MAX) {
      store(/* last= */ false);
    }
    parts.add(part);
    weight += part.weight();
  }

  @Override
  public void warning(RdbKey key, String text) {
    warnings.accept("Warning: " + key + ": " + text);
  }

  @Override
  public void end() {
    store(/* last= */ true);
  }

  @Override
  public void unsupported(RdbKey key, String reason) {
    current = null;
    parts.clear();
    weight = 0;
    marks.mark(key.database(), key.name(), reason);
  }

  private void store(boolean last) {
    RdbKey key = current;
    if (key != null) {
      try {
        CommandView view = keyspace.view(key.database(), ScratchKeyspace.HELD_MILLIS);
        ValueLoader loader = new ValueLoader(view, Key.of(key.name()));
        parts.forEach(loader);
        loader.save(last ? key.expireAtMillis() : EntryHeader.NEVER);
        keyspace.commit(view);
      } catch (RdbException | RefusedException | LimitExceededException refused) {
        unsupported(key, String.valueOf(refused.getMessage()));
      }
    }
    parts.clear();
    weight = 0;
  }
}
