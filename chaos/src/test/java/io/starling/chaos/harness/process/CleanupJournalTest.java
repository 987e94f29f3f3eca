package io.starling.chaos.harness.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class CleanupJournalTest {
  private static final Borrowed DISK = Borrowed.mount(Path.of("/a disk"));
  private static final Borrowed GROUP = Borrowed.group(Path.of("/a/group"));

  @TempDir private Path place;

  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES)
  void givesBackWhatAProgramHadWhenThatIsDeadAndNotBefore() throws Exception {
    Path loans = place.resolve("loans");
    Path file = Files.writeString(place.resolve("file"), "borrowed");
    Process other = borrower(loans, file);
    try {
      assertEquals("taken", other.inputReader().readLine());
      CleanupJournal.open(loans).close();
      assertTrue(Files.exists(file), "it was taken from one that lives");
    } finally {
      other.destroyForcibly();
    }
    assertTrue(other.waitFor(20, TimeUnit.SECONDS));
    CleanupJournal.open(loans).close();
    assertFalse(Files.exists(file), "nobody gave it back");
    try (var books = Files.list(loans)) {
      assertEquals(List.of("turn"), books.map(book -> book.getFileName().toString()).toList());
    }
  }

  private static Process borrower(Path loans, Path file) throws IOException {
    return new ProcessBuilder(
            OwnProgram.java().toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Borrower.class.getName(),
            loans.toString(),
            file.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  @Test
  void knowsWhatIsLeftOfALineThatWasNotFinished() {
    String text = "+" + DISK + "\n+" + GROUP + "\n+" + DISK + "\n-" + DISK + "\n";
    assertEquals(List.of(GROUP, DISK), List.copyOf(CleanupJournal.left(text)));
    assertEquals(List.of(GROUP, DISK), List.copyOf(CleanupJournal.left(text + "+FILE /etc")));
    assertEquals(List.of(), List.copyOf(CleanupJournal.left("+FILE /etc")));
  }
}
