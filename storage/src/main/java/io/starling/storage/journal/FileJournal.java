package io.starling.storage.journal;

import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.journal.WritesUnderWay.Piece;
import io.starling.storage.segment.StoreFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The journal in preallocated files. A record survives the process once it is written, and the
 * machine once {@link #sync} has returned. Event loops append through a {@link JournalBuffer} each;
 * the methods here write at once.
 *
 * <p>Positions count bytes since the journal was founded and never go back; the position of a
 * record is that of its end. Files begin where the length of the one before ends.
 *
 * <p>Thread rule: any thread may append; {@link #sync} and {@link #cutBefore} belong to one disk
 * thread, and hold up appending only for some microseconds. Records are written outside the lock
 * ({@link WritesUnderWay}). Only the change to the next file, which all appenders need, is under
 * it.
 */
public final class FileJournal implements WriteAheadLog, RecordedChanges, AutoCloseable {
  private static final long UNREAD = -1;

  /** Longest record, in bytes: a batch above it is refused. */
  public static final int RECORD_LENGTH_MAX = 1 << 29;

  private final Path directory;

  /** Kept open so that a sync needs no free descriptor. */
  private final FileChannel directoryChannel;

  private final JournalFileSupply supply;
  private final IntSupplier featureLevel;
  private final WritesUnderWay underWay = new WritesUnderWay();
  private final Object unbufferedLock = new Object();
  private @Nullable JournalBuffer unbuffered;

  /** Files of the processes before, as they were found. */
  private final List<JournalFile> inherited;

  /** Files that are full, or inherited, from the oldest on; not the active one. */
  private final ArrayDeque<JournalFile> finished = new ArrayDeque<>();

  private final List<JournalFile> unsynced = new ArrayList<>();

  private @Nullable JournalFile active;
  private long nextBase;

  /** Bytes behind the end of the active file that buffers have reserved. */
  private long reserved;

  private volatile long lastEnd;
  private volatile long syncedPosition;
  private boolean namesChanged = true;

  /** Of a write or a sync. */
  private volatile @Nullable IOException failure;

  private FileJournal(
      Path directory,
      JournalSettings settings,
      DiskSpace space,
      IntSupplier featureLevel,
      List<JournalFile> inherited)
      throws IOException {
    this.featureLevel = featureLevel;
    this.directory = directory;
    this.directoryChannel = FileChannel.open(directory, StandardOpenOption.READ);
    this.supply = new JournalFileSupply(directory, settings.fileLength(), space);
    this.inherited = inherited;
    finished.addAll(inherited);
    if (!inherited.isEmpty()) {
      JournalFile last = inherited.getLast();
      // A file that was cut to nothing keeps its name for itself.
      nextBase = last.base() + Math.max(last.length(), JournalFile.HEAD_LENGTH);
      lastEnd = UNREAD;
      unsynced.addAll(inherited);
    }
  }

  /** Opens a journal that is written in the latest format. */
  public static FileJournal open(Path directory, JournalSettings settings, DiskSpace space) {
    return open(directory, settings, space, () -> FeatureLevel.LATEST);
  }

  /**
   * Opens the journal in a directory, which is made if it is not there. What it holds is to be
   * replayed, and cut once the stores are synced.
   *
   * @param featureLevel that of the node, which decides the format of new records
   * @throws UncheckedIOException if the directory cannot be read
   */
  public static FileJournal open(
      Path directory, JournalSettings settings, DiskSpace space, IntSupplier featureLevel) {
    try {
      Files.createDirectories(directory);
      deleteSpares(directory);
      List<JournalFile> inherited = new ArrayList<>();
      for (Path path : sorted(directory)) {
        if (JournalFile.isName(path.getFileName().toString())) {
          inherited.add(JournalFile.open(path));
        }
      }
      return new FileJournal(directory, settings, space, featureLevel, inherited);
    } catch (IOException e) {
      throw new UncheckedIOException("could not open the journal in " + directory, e);
    }
  }

  /** Deletes the files that a closed journal has kept for later use. */
  public static void deleteSpares(Path directory) throws IOException {
    for (Path path : Files.isDirectory(directory) ? sorted(directory) : List.<Path>of()) {
      if (JournalFile.isSpareName(path.getFileName().toString())) {
        Files.delete(path);
      }
    }
  }

  static List<Path> sorted(Path directory) throws IOException {
    try (Stream<Path> paths = Files.list(directory)) {
      return paths.sorted().toList();
    }
  }

  /**
   * Shows what processes before this one recorded and did not cut, in order. To be called before
   * anything else if there is a file of one. What cannot be read is damage.
   */
  public ReplaySummary replay(Visitor visitor) {
    return replay((position, segment, isPut) -> true, visitor);
  }

  @Override
  public ReplaySummary replay(Selection selection, Visitor visitor) {
    ReplaySummary summary = new JournalReader(selection, visitor).read(inherited);
    lastEnd = inherited.isEmpty() ? 0 : inherited.getLast().endPosition();
    return summary;
  }

  @Override
  public long append(int segment, Write write) {
    return appendNow(buffer -> buffer.append(segment, write));
  }

  @Override
  public long appendRemoval(int segment, Key key) {
    return appendNow(buffer -> buffer.appendRemoval(segment, key));
  }

  @Override
  public long appendReset(int segment) {
    return appendNow(buffer -> buffer.appendReset(segment));
  }

  private long appendNow(Consumer<JournalBuffer> append) {
    synchronized (unbufferedLock) {
      if (unbuffered == null) {
        unbuffered = newBuffer();
      }
      append.accept(unbuffered);
      unbuffered.flush();
      return lastEnd;
    }
  }

  /** A buffer for one thread. */
  public JournalBuffer newBuffer() {
    return new JournalBuffer(this, featureLevel);
  }

  /**
   * Replaces a buffer's reservation by one of at least {@code needed} bytes, and returns it.
   *
   * @throws StoreFullException if there is no room; the buffer keeps what it held
   */
  synchronized int reserve(int held, int needed, int wanted) {
    requireSound();
    JournalFile file = fileWithRoomFor(Math.toIntExact(reserved - held + needed));
    reserved -= held;
    return take(file, needed, wanted);
  }

  /**
   * Takes no more than half of the rest, so that other buffers need no new file for their next
   * record.
   */
  private int take(JournalFile file, int needed, int wanted) {
    long free = file.length() - file.end() - reserved;
    int taken = (int) Math.max(needed, Math.min(wanted, free / 2));
    reserved += taken;
    return taken;
  }

  /** Writes frames for which a buffer has reserved room, and returns its next reservation. */
  int write(byte[] frames, int length, int held, int wanted) {
    try {
      WriteTurn turn = beginWrite(frames, length, held, wanted);
      finishWrite(turn);
      return turn.reservation();
    } catch (IOException e) {
      failure = e;
      throw failed(e);
    } catch (RuntimeException | Error e) {
      // The frames may be bound to their positions already, so they must not be written again.
      failure = failure == null ? new IOException(e) : failure;
      throw e;
    }
  }

  /** What one thread writes, and its next reservation. */
  record WriteTurn(List<Piece> pieces, int reservation) {}

  synchronized WriteTurn beginWrite(byte[] frames, int length, int held, int wanted) {
    requireSound();
    JournalFile file = Objects.requireNonNull(active);
    Frame.place(frames, length, file.endPosition());
    Piece own = new Piece(file, file.beginWrite(length), frames, length);
    reserved -= held;
    return new WriteTurn(underWay.add(own), take(file, 0, wanted));
  }

  void finishWrite(WriteTurn turn) throws IOException {
    List<Piece> pieces = turn.pieces();
    for (int i = 0; i < pieces.size(); i++) {
      pieces.get(i).write();
    }
    Piece last = pieces.getLast();
    synchronized (this) {
      underWay.writtenUpTo(last.endPosition());
      lastEnd = Math.max(lastEnd, last.endPosition());
      last.file().endWrite();
    }
  }

  private void requireSound() {
    IOException cause = failure;
    if (cause != null) {
      throw failed(cause);
    }
  }

  private UncheckedIOException failed(IOException cause) {
    return new UncheckedIOException("could not write or sync the journal in " + directory, cause);
  }

  private JournalFile fileWithRoomFor(int frameLength) {
    JournalFile file = active;
    if (file != null && file.length() - file.end() >= frameLength) {
      return file;
    }
    if (lastEnd == UNREAD) {
      throw new IllegalStateException("the journal must be replayed before appending");
    }
    if (file != null && file.hasWriters()) {
      complete(file);
    }
    JournalFile next =
        supply.begin(
            frameLength, nextBase, file == null ? lastEnd : file.endPosition(), file == null);
    if (file != null) {
      finished.add(file);
    }
    active = next;
    unsynced.add(next);
    namesChanged = true;
    nextBase = next.base() + next.length();
    return next;
  }

  /** The head of the next file will say where this one ends, so all of it must be there. */
  private void complete(JournalFile file) {
    try {
      underWay.finish();
      lastEnd = file.endPosition();
    } catch (IOException e) {
      failure = e;
      throw failed(e);
    }
  }

  /** The position of the last record, synced or not. */
  @Override
  public long position() {
    return lastEnd;
  }

  /** The position from which on records are kept; that of the last one if there are none. */
  public synchronized long firstPosition() {
    return finished.isEmpty() ? lastEnd : finished.getFirst().base();
  }

  /** Whether {@link #cutBefore} a position would give up a file. */
  public synchronized boolean hasFileBefore(long position) {
    return finished.size() > (active == null ? 1 : 0)
        && finished.getFirst().endPosition() <= position;
  }

  /** The position up to which all records are durable. */
  public long syncedPosition() {
    return syncedPosition;
  }

  /**
   * Makes all records durable that were appended before the call. Blocks; never on a loop.
   *
   * @return the position up to which all records are durable
   * @throws UncheckedIOException if the disk failed, now or before: what it kept is then unknown,
   *     and trying again would not tell
   */
  public long sync() {
    requireSound();
    SyncTurn turn = beginSync();
    if (turn == null) {
      return syncedPosition();
    }
    force(turn);
    endSync(turn);
    supply.prepare();
    return turn.position();
  }

  /**
   * What one sync makes durable.
   *
   * @param open the one of the files that records go to meanwhile; null if none does
   * @param position of the last record that is sure to be among them
   * @param names whether names of files have changed
   */
  record SyncTurn(
      List<JournalFile> files, @Nullable JournalFile open, long position, boolean names) {}

  /** Null if there is nothing to sync. */
  synchronized @Nullable SyncTurn beginSync() {
    if (lastEnd == syncedPosition) {
      return null;
    }
    SyncTurn turn = new SyncTurn(List.copyOf(unsynced), active, lastEnd, namesChanged);
    namesChanged = false;
    return turn;
  }

  /** The file that was open may have got records since, whether it is full by now or not. */
  void endSync(SyncTurn turn) {
    List<JournalFile> complete;
    synchronized (this) {
      complete =
          turn.files().stream().filter(file -> file != turn.open() && !file.hasWriters()).toList();
      unsynced.removeAll(complete);
      syncedPosition = turn.position();
    }
    // A long journal has thousands of files.
    complete.stream().filter(file -> !inherited.contains(file)).forEach(JournalFile::close);
  }

  private void force(SyncTurn turn) {
    try {

      // Names first: else the name of a file that was cut could come back with what a later use
      // has written into it, and would be taken for damage.
      if (turn.names()) {
        directoryChannel.force(/* metaData= */ true);
      }
      for (JournalFile file : turn.files()) {
        file.force();
      }
      JournalFile open = turn.open();
      if (open != null && turn.position() > open.base()) {
        open.noteSynced(turn.position());
      }
    } catch (IOException e) {
      failure = e;
      throw failed(e);
    }
  }

  /**
   * Gives up the files that hold only records up to a position: the stores hold them, synced.
   *
   * @param position that {@link #position} gave
   */
  public void cutBefore(long position) {
    takeFinishedBefore(position).forEach(supply::release);
  }

  private synchronized List<JournalFile> takeFinishedBefore(long position) {
    List<JournalFile> taken = new ArrayList<>();
    Iterator<JournalFile> oldest = finished.iterator();
    while (oldest.hasNext()) {
      JournalFile file = oldest.next();
      // The last file stays if none was begun after it: it says where positions go on.
      boolean needed = file.endPosition() > position || (active == null && !oldest.hasNext());
      if (needed || file.hasWriters()) {
        break;
      }
      taken.add(file);
      oldest.remove();
    }
    unsynced.removeAll(taken);
    return taken;
  }

  /** Closes the files and keeps them; does not sync. */
  @Override
  public synchronized void close() {
    try {
      finished.forEach(JournalFile::close);
      if (active != null) {
        active.close();
      }
      supply.close();
      directoryChannel.close();
    } catch (IOException e) {
      throw new UncheckedIOException("could not close " + directory, e);
    }
  }
}
