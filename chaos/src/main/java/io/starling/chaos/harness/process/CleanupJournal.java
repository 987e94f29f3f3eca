package io.starling.chaos.harness.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records the host resources a run holds ({@link Borrowed}), so that the next run can release them
 * if this one is killed.
 *
 * <p>Each process locks its own file. The kernel releases the lock when the process exits, so an
 * unlocked file belongs to a dead process even if its id was reused. One line is written before a
 * resource is acquired, and one after it is released.
 *
 * <p>Not thread-safe.
 */
final class CleanupJournal {
  /** Only root can borrow what is not a file, and only root can write here. */
  private static final Path PLACE = Path.of("/run/starling-chaos");

  private static final String SUFFIX = ".loans";
  private static final char TAKEN = '+';
  private static final char RETURNED = '-';

  private final Path file;
  private final FileChannel lines;

  private CleanupJournal(Path file, FileChannel lines) {
    this.file = file;
    this.lines = lines;
  }

  /** That of this program, after what others left behind was given back; empty if not by root. */
  static Optional<CleanupJournal> open() throws IOException {
    Path parent = PLACE.toAbsolutePath().getParent();
    if (parent == null || !Files.isWritable(parent)) {
      return Optional.empty();
    }
    return Optional.of(open(PLACE));
  }

  /**
   * Waits for others who do so at the moment: names may be given again, and are free then.
   *
   * @param place of the files of all programs
   */
  static CleanupJournal open(Path place) throws IOException {
    Files.createDirectories(place);
    try (FileChannel turn = write(place.resolve("turn"))) {
      // Released on close.
      var _ = turn.lock();
      settleAll(place);
      Path file = Files.createTempFile(place, Long.toString(ProcessHandle.current().pid()), SUFFIX);
      FileChannel lines = write(file);
      var unusedToo = lines.lock();
      return new CleanupJournal(file, lines);
    }
  }

  private static FileChannel write(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private static void settleAll(Path place) throws IOException {
    List<Path> journals;
    try (Stream<Path> files = Files.list(place)) {
      journals = files.filter(file -> file.toString().endsWith(SUFFIX)).sorted().toList();
    }
    for (Path journal : journals) {
      try (FileChannel lines = write(journal)) {
        if (lines.tryLock() != null) {
          settle(journal);
        }
      } catch (OverlappingFileLockException own) {
        // Of this very program, which lives.
      }
    }
  }

  /** What cannot be given back stays on record, and nothing else: the next one tries again. */
  private static void settle(Path journal) throws IOException {
    Deque<Borrowed> left = left(Files.readString(journal));
    String all = left.toString();
    boolean any = !left.isEmpty();
    try {
      while (!left.isEmpty()) {
        left.element().run();
        left.remove();
      }
      Files.delete(journal);
      if (any) {
        System.err.println("Removed resources left by a killed run: " + all);
      }
    } catch (UncheckedIOException inUse) {
      StringBuilder lines = new StringBuilder();
      left.descendingIterator().forEachRemaining(each -> lines.append(line(TAKEN, each)));
      Files.writeString(journal, lines);
      System.err.println("Cannot clean up after a killed run: " + inUse.getMessage());
    }
  }

  /** The latest first. A line that was not finished is of something that was never taken. */
  static Deque<Borrowed> left(String text) {
    Deque<Borrowed> left = new ArrayDeque<>();
    String finished = text.substring(0, text.lastIndexOf('\n') + 1);
    for (String line : finished.lines().filter(each -> !each.isEmpty()).toList()) {
      Optional<Borrowed> thing = Borrowed.ofText(line.substring(1));
      if (line.charAt(0) == TAKEN) {
        thing.ifPresent(left::push);
      } else {
        thing.ifPresent(left::removeFirstOccurrence);
      }
    }
    return left;
  }

  /** To be called before it is taken. */
  void take(Borrowed thing) throws IOException {
    write(TAKEN, thing);
  }

  /** To be called when it was given back, or belongs to somebody else from now on. */
  void strike(Borrowed thing) {
    try {
      write(RETURNED, thing);
    } catch (IOException refused) {
      throw new UncheckedIOException("cannot write " + file, refused);
    }
  }

  private void write(char what, Borrowed thing) throws IOException {
    ByteBuffer line = StandardCharsets.UTF_8.encode(line(what, thing));
    while (line.hasRemaining()) {
      lines.write(line);
    }
  }

  private static String line(char what, Borrowed thing) {
    return what + thing.toString() + "\n";
  }

  /** Everything was given back. */
  void close() throws IOException {
    Files.delete(file);
    lines.close();
  }
}
