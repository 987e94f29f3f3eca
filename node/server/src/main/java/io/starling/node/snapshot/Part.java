package io.starling.node.snapshot;

import io.starling.antientropy.copy.CopySnapshot;
import io.starling.node.command.SegmentCut;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write.KeyedEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One segment's snapshot, read from outside its event loop. It joins the copy and the old images.
 */
final class Part {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  private final int number;
  private final Executor loop;
  private final long wallMillis;
  private final Source source;
  private final OldImages images;
  private final Keeper keeper;
  private final CopySnapshot snapshot;
  private volatile boolean closed;

  private record Keeper(Source source, int part, int segment) implements CopySnapshot.Keeper {
    @Override
    public void keep(Key key, Entry original) {
      source.images().add(part, key, original);
    }

    @Override
    public boolean isBacklogged() {
      return source.images().isBacklogged();
    }

    @Override
    public void failed(String reason) {
      source.fail("segment " + segment + ": " + reason);
    }
  }

  /** Begins the snapshot; in the event loop. */
  Part(Source source, int number, SegmentCut cut, Executor loop) {
    this.source = source;
    this.number = number;
    this.loop = loop;
    this.wallMillis = cut.wallMillis();
    this.images = source.images();
    this.keeper = new Keeper(source, number, cut.segment());
    this.snapshot = cut.copy().snapshot(keeper);
  }

  int number() {
    return number;
  }

  int segment() {
    return keeper.segment();
  }

  int databaseOf(Key head) {
    return snapshot.databaseOf(head);
  }

  /** Visits the heads that had not expired at the cut. */
  void forEachHead(Consumer<KeyedEntry> visitor) {
    Consumer<KeyedEntry> ifVisible =
        head -> {
          if (head.entry().header().isVisibleAt(wallMillis)) {
            visitor.accept(head);
          }
        };
    for (Optional<List<KeyedEntry>> step = nextHeads(); step.isPresent(); step = nextHeads()) {
      step.get().forEach(ifVisible);
    }
    drainImages();
    long offset = images.lastHead(number);
    while (offset != SpillFile.NONE) {
      SpillFile.Link link = images.head(offset);
      ifVisible.accept(new KeyedEntry(link.key(), link.entry()));
      offset = link.previous();
    }
  }

  private Optional<List<KeyedEntry>> nextHeads() {
    return inLoop(() -> Optional.ofNullable(snapshot.nextHeads()));
  }

  /** Visits those of the pages that existed. */
  void forEachPage(List<Key> keys, BiConsumer<Key, Entry> visitor) {
    int done = 0;
    while (done < keys.size()) {
      List<Key> rest = keys.subList(done, keys.size());
      List<@Nullable Entry> originals = inLoop(() -> snapshot.pages(rest));
      drainImages();
      for (Entry original : originals) {
        Key key = keys.get(done++);
        Entry page = original != null ? original : images.page(number, key);
        if (page != null) {
          visitor.accept(key, page);
        }
      }
    }
  }

  private void drainImages() {
    images.drain();
    source.requireSound();
  }

  private <T> T inLoop(Supplier<T> step) {
    T result =
        SnapshotException.await(
            CompletableFuture.supplyAsync(step, loop), STEP_TIMEOUT, "an event loop");
    source.requireSound();
    if (closed) {
      throw new SnapshotException("a later cut has replaced this one");
    }
    return result;
  }

  void fail(String reason) {
    keeper.failed(reason);
  }

  void close() {
    closed = true;
    loop.execute(snapshot::close);
  }
}
