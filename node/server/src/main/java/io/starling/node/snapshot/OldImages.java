package io.starling.node.snapshot;

import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a source that changed before they were read. Event loops only add them to a
 * bounded queue; the synchronized methods use the disk.
 */
final class OldImages {
  private static final int BACKLOG_BYTES = 8 << 20;
  private static final int QUEUED_BYTES_MAX = 64 << 20;
  private static final int WRITE_BYTES = 256 << 10;
  private static final int OVERHEAD_BYTES = 200;

  private record Image(int part, Key key, Entry entry) {
    long bytes() {
      return (long) OVERHEAD_BYTES + key.length() + entry.value().length;
    }
  }

  private final Queue<Image> queue = new ConcurrentLinkedQueue<>();
  private final AtomicLong queuedBytes = new AtomicLong();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Map<Integer, Long> lastHeads = new TreeMap<>();
  private final SpillFile file;
  private final Executor writer;
  private final Consumer<String> onFailure;
  private volatile boolean closed;

  OldImages(SpillFile.Location location, Executor writer, Consumer<String> onFailure) {
    this.file = new SpillFile(location);
    this.writer = writer;
    this.onFailure = onFailure;
  }

  void add(int part, Key key, Entry entry) {
    Image image = new Image(part, key, entry);
    long bytes = queuedBytes.addAndGet(image.bytes());
    if (bytes > QUEUED_BYTES_MAX) {
      onFailure.accept(
          "more than "
              + (QUEUED_BYTES_MAX >> 20)
              + " MiB of replaced values were waiting for the disk");
      return;
    }
    queue.add(image);
    if (bytes >= WRITE_BYTES && !scheduled.getAndSet(true)) {
      writer.execute(() -> {
        scheduled.set(false);
        drain();
      });
    }
  }

  boolean isBacklogged() {
    return queuedBytes.get() > BACKLOG_BYTES;
  }

  /** Makes all that was added before this call readable, or reports a failure. */
  synchronized void drain() {
    try {
      long left = queuedBytes.get();
      while (left > 0 && !closed && !queue.isEmpty()) {
        Image image = queue.remove();
        store(image);
        queuedBytes.addAndGet(-image.bytes());
        left -= image.bytes();
      }
    } catch (RuntimeException e) {
      onFailure.accept(SnapshotException.reasonOf(e));
    }
  }

  private void store(Image image) {
    if (image.entry().header().isHead()) {
      lastHeads.put(
          image.part(),
          file.append(
              new SpillFile.Link(
                  lastHead(image.part()), image.part(), image.key(), image.entry())));
    } else {
      file.put(image.part(), image.key(), image.entry());
    }
  }

  /** The start of the chain of a part's heads. */
  synchronized long lastHead(int part) {
    return lastHeads.getOrDefault(part, SpillFile.NONE);
  }

  synchronized SpillFile.Link head(long offset) {
    return file.read(offset);
  }

  synchronized @Nullable Entry page(int part, Key key) {
    return file.find(part, key);
  }

  /** Does not block. */
  void close() {
    closed = true;
    writer.execute(this::free);
  }

  private synchronized void free() {
    queue.clear();
    file.close();
  }
}
