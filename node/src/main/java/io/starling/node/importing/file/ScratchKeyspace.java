package io.starling.node.importing.file;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.ClientContext;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Pages;
import io.starling.node.command.SegmentView;
import io.starling.node.importing.TargetLimits;
import io.starling.node.keyspace.CommandView;
import io.starling.node.keyspace.ViewSource;
import io.starling.node.rdb.RdbKey;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.journal.WriteAheadLog;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * One private segment in temporary files, on which Starling's own commands run without a node. It
 * has no journal, and nothing expires or is evicted.
 */
final class ScratchKeyspace implements AutoCloseable {
  /** The time at which every deadline is still ahead. */
  static final long HELD_MILLIS = 1;

  private static final int WRITES_BETWEEN_SWEEPS = 32;
  private static final int SCANNED_KEYS = 1_000;
  private static final long DISK_RESERVE_BYTES = 64L << 20;

  private final Path directory;
  private final TargetLimits limits;
  private final StoreCatalogue stores;
  private final SegmentCopy copy;
  private final ViewSource source;
  private final Thread onSignal = new Thread(this::deleteFiles, "import-cleanup");
  private long writes;

  private ScratchKeyspace(Path directory, TargetLimits limits) {
    this.limits = limits;
    this.directory = directory;
    Runtime.getRuntime().addShutdownHook(onSignal);
    this.stores =
        StoreCatalogue.open(
            directory,
            PreviousStop.NONE,
            DiskSpace.of(directory, DISK_RESERVE_BYTES),
            (segment, key) -> {
              throw new UncheckedIOException(new IOException("a temporary file is damaged"));
            });
    this.copy = SegmentCopy.open(0, stores.create(0), new NoJournal(), Version.ZERO);
    CommandServices services =
        new CommandServices() {
          @Override
          public boolean isClockHeld() {
            return true;
          }

          @Override
          public boolean isOffline() {
            return limits.largeRequests();
          }
        };
    this.source =
        new ViewSource(
            copy,
            List.of(),
            limits.largeRequests() ? FeatureLevel.ELASTIC : FeatureLevel.DATA_TYPES,
            services,
            new SplittableRandom(0));
  }

  static ScratchKeyspace create(Path parent, TargetLimits limits) throws IOException {
    if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
      throw new IOException("--spool-dir " + parent + " is not a writable directory");
    }
    return new ScratchKeyspace(Files.createTempDirectory(parent, "starling-import"), limits);
  }

  TargetLimits limits() {
    return limits;
  }

  static boolean canHold(long database, byte[] name) {
    return database < ClientContext.DATABASES && name.length <= Key.LENGTH_MAX;
  }

  /** Its changes count only after {@link #commit}. */
  CommandView view(long database, long nowMillis) {
    CommandView view = new CommandView(source, nowMillis, () -> true);
    view.setContext(ClientContext.DEFAULT.withDatabase((int) database));

    return view;
  }

  void commit(CommandView view) {
    write(view);
    if (writes % WRITES_BETWEEN_SWEEPS == 0) {
      for (CommandView sweep = view(0, HELD_MILLIS);
          sweep.maintenance().freePages() > 0;
          sweep = view(0, HELD_MILLIS)) {
        write(sweep);
      }
    }
  }

  private void write(CommandView view) {
    view.finish();
    if (!view.hasChanges()) {
      return;
    }
    Write write = view.toWrite(new Version(1, ++writes));
    long _ = copy.apply(write);
    if (write instanceof Write.Put put) {
      // No other copy needs to learn of a removal.
      put.entries().stream()
          .filter(each -> each.entry().header().isTombstone())
          .forEach(each -> copy.forget(each.key()));
    } else {
      copy.finishPurge();
    }
  }

  /** Receives a key, and the pages of its value. */
  interface KeyVisitor {
    void visit(RdbKey key, Entry head, Pages pages);
  }

  void forEachKey(KeyVisitor visitor) {
    for (int database = 0; database < ClientContext.DATABASES; database++) {
      long cursor = 0;
      do {
        SegmentView.ScanStep step =
            view(database, HELD_MILLIS).scan(cursor, SCANNED_KEYS, (key, type) -> true);
        for (Key key : step.keys()) {
          CommandView view = view(database, HELD_MILLIS);
          Entry head = Objects.requireNonNull(view.get(key));
          visitor.visit(
              new RdbKey(database, key.bytes(), head.header().expireAtMillis()),
              head,
              view.pages());
        }
        cursor = step.nextCursor();
      } while (cursor != 0);
    }
  }

  @Override
  public void close() {
    stores.drop(0, Runnable::run);
    stores.close();
    deleteFiles();
    try {
      Runtime.getRuntime().removeShutdownHook(onSignal);
    } catch (IllegalStateException ignored) {
      // The signal has come, and the hook is running.
    }
  }

  private void deleteFiles() {
    File[] files = directory.toFile().listFiles();
    for (File file : files == null ? new File[0] : files) {
      boolean _ = file.delete();
    }
    boolean _ = directory.toFile().delete();
  }

  private static final class NoJournal implements WriteAheadLog {
    private long position;

    @Override
    public long append(int segment, Write write) {
      return ++position;
    }

    @Override
    public long appendRemoval(int segment, Key key) {
      return ++position;
    }

    @Override
    public long appendReset(int segment) {
      return ++position;
    }
  }
}
