package io.starling.node.controlloop;

import io.starling.node.control.balance.DecisionLog.Entry;
import io.starling.node.control.balance.Reason;
import io.starling.node.control.balance.Reason.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decisions in a text file, one a line: time, segment, what was decided and the terms of the rule,
 * with tabs between them. Nothing is synced: after a power failure the end may be missing.
 */
final class DecisionFile {
  private static final String TAB = "\t";
  private static final int PARTS = 4;

  /** With the kind and sentence of a reason, which earlier releases read as part of the terms. */
  private static final int PARTS_WITH_REASON = 6;

  private final Path path;

  DecisionFile(Path path) {
    this.path = path;
  }

  /** What there is in the file; lines that make no sense are passed over. */
  List<Entry> load() throws IOException {
    List<Entry> entries = new ArrayList<>();
    if (Files.exists(path)) {
      String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
      text.lines().forEach(line -> read(line, entries));
    }
    return entries;
  }

  private static void read(String line, List<Entry> entries) {
    String[] parts = line.split(TAB, PARTS_WITH_REASON);
    if (parts.length >= PARTS) {
      try {
        long at = Instant.parse(parts[0]).toEpochMilli();
        Reason reason =
            parts.length == PARTS_WITH_REASON
                ? new Reason(Kind.ofLabel(parts[4]), parts[5])
                : Reason.NONE;
        entries.add(new Entry(at, Integer.parseInt(parts[1]), parts[2], parts[3], reason));
      } catch (DateTimeException | NumberFormatException damaged) {
        // The end of a line that was written when the machine stopped.
      }
    }
  }

  /** Writes what is new, behind what is there. */
  void append(List<Entry> news) throws IOException {
    Files.writeString(path, text(news), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Writes all that there is, instead of what was there. */
  void replace(List<Entry> all) throws IOException {
    Path unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
    Files.writeString(unfinished, text(all));
    Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
  }

  private static String text(List<Entry> entries) {
    StringBuilder text = new StringBuilder();
    for (Entry entry : entries) {
      text.append(Instant.ofEpochMilli(entry.atMillis())).append(TAB).append(entry.segment());
      text.append(TAB).append(entry.what()).append(TAB).append(entry.terms());
      if (!entry.reason().equals(Reason.NONE)) {
        text.append(TAB).append(entry.reason().kind().label());
        text.append(TAB).append(entry.reason().sentence());
      }
      text.append('\n');
    }
    return text.toString();
  }
}
