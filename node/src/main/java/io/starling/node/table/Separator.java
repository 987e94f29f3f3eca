package io.starling.node.table;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the separator: the one under which the first rows yield the most times and numbers. */
final class Separator {
  /** For a file of one column: ASCII's unit separator, which text does not contain. */
  static final char NONE = 0x1f;

  private static final Pattern DECLARED = Pattern.compile("\"?sep=([^\"\\r\\n])\"?\\R");
  private static final int ROWS = 100;

  private Separator() {}

  static char detect(Path file, String head) {
    Matcher declared = DECLARED.matcher(head);
    if (declared.lookingAt()) {
      return declared.group(1).charAt(0);
    }
    if (isOneColumn(rows(file, head, NONE))) {
      return NONE;
    }
    char best = ',';
    long bestScore = 0;
    for (char candidate : new char[] {',', ';', '\t', '|'}) {
      long score = score(rows(file, head, candidate));
      if (score > bestScore) {
        best = candidate;
        bestScore = score;
      }
    }
    return bestScore == 0 && isAligned(file, head) ? ' ' : best;
  }

  /** A single name above numbers such as 12,5. */
  private static boolean isOneColumn(List<Row> rows) {
    return rows.size() > 1
        && rows.getFirst().cell(0).matches("\\p{L}[^,;\\t|]*")
        && rows.stream()
            .skip(1)
            .allMatch(row -> row.cell(0).matches("[-+]?\\d{1,8}([.,]\\d+){0,3}"));
  }

  /** Spaces also occur within dates and numbers, so they separate only if nothing else works. */
  private static boolean isAligned(Path file, String head) {
    List<Row> whole = rows(file, head, NONE);
    List<Row> split = rows(file, head, ' ');
    return !CellKind.usual(whole, 0).isData() && CellKind.usual(split, 0).isData();
  }

  /** A time outweighs numbers, a leading time all else: keys may contain any separator. */
  private static long score(List<Row> rows) {
    long score = 0;
    for (Row row : rows) {
      if (row.cells().size() > 1) {
        score++;
        for (int i = 0; i < Math.min(row.width(), Layout.COLUMNS_EXAMINED); i++) {
          CellKind kind = CellKind.of(row.cell(i));
          if (kind == CellKind.DATE || TimeColumn.isEpoch(row.cell(i))) {
            score += i == 0 ? 10_000 : 100;
          } else if (kind.isData()) {
            score += 2;
          }
        }
      }
    }
    return score;
  }

  private static List<Row> rows(Path file, String head, char separator) {
    List<Row> rows = new ArrayList<>();
    CsvRows source = new CsvRows(file, new StringReader(head), separator);
    try {
      for (Row row = source.next(); row != null && rows.size() < ROWS; row = source.next()) {
        rows.add(row);
      }
      return rows;
    } catch (IOException wrongSeparatorOrCutOff) {
      return rows;
    }
  }
}
