package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Path;

/** A program that borrows a file, says so, and goes on until it is told or killed. */
final class Borrower {
  private Borrower() {}

  /**
   * @param arguments where loans are on record; the file
   */
  public static void main(String[] arguments) throws IOException {
    CleanupJournal book = CleanupJournal.open(Path.of(arguments[0]));
    book.take(Borrowed.file(Path.of(arguments[1])));
    System.out.println("taken");
    int _ = System.in.read();
  }
}
