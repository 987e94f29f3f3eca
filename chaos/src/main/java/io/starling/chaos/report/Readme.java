package io.starling.chaos.report;

import io.starling.storage.directory.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes result tables into a Markdown document, each between a begin and an end marker. */
public final class Readme {
  private static final String BEGIN_CLOSED = "-->\n";

  private Readme() {}

  /**
   * Replaces what stands between the marks of a table.
   *
   * @param table its name
   * @throws IOException if it has no such marks
   */
  public static void replace(Path file, String table, String figures) throws IOException {
    DurableFiles.write(file, replaced(Files.readString(file), table, figures));
  }

  /** Whether a document has a place for the table. */
  public static boolean has(Path file, String table) throws IOException {
    return Files.readString(file).contains(beginMark(table));
  }

  private static String beginMark(String table) {
    return "<!-- " + table + ": begin";
  }

  static String replaced(String text, String table, String figures) throws IOException {
    String beginMark = beginMark(table);
    String endMark = "<!-- " + table + ": end -->";
    int mark = text.indexOf(beginMark);
    int begin = text.indexOf(BEGIN_CLOSED, Math.max(0, mark));
    int end = text.indexOf(endMark);
    if (mark < 0 || begin < 0 || end < begin) {
      throw new IOException(
          "table markers not found: expected " + beginMark + " ... --> followed by " + endMark);
    }
    String before = text.substring(0, begin + BEGIN_CLOSED.length());
    return before + "\n" + figures.strip() + "\n\n" + text.substring(end);
  }
}
