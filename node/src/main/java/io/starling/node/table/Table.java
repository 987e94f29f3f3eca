package io.starling.node.table;

import io.starling.node.input.InputException;
import io.starling.node.input.TextFile;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The data rows of a file, in its order, with the names of their columns. Memory is bounded. */
public final class Table implements Closeable {
  /** The size limit for commands that keep the samples in memory. */
  public static final long BYTES_MAX = 2L << 30;

  private static final int HEAD_CHARS = 1 << 16;
  private static final int SAMPLE_ROWS = 400;
  private static final int WARNINGS_MAX = 20;

  /** How the file is written. */
  public enum Format {
    DELIMITED,
    JSON,
    MONITOR
  }

  private final Path file;
  private final TextFile text;
  private final TableHints hints;
  private final Lookahead rows;
  private Format format = Format.DELIMITED;
  private char separator = ',';
  private @Nullable Layout layout;
  private List<String> header = List.of();
  private List<Row> sample = List.of();
  private long position = -1;
  private int warnings;

  private Table(Path file, TextFile text, TableHints hints) throws IOException {
    this.file = file;
    this.text = text;
    this.hints = hints;
    this.rows = new Lookahead(source(new BufferedReader(text)));
  }

  /** Opens a file and detects its format, separator and header. */
  public static Table open(Path file, TableHints hints, long bytesMax) throws IOException {
    TextFile text = TextFile.open(file, bytesMax);
    try {
      Table table = new Table(file, text, hints);
      if (table.format == Format.DELIMITED) {
        table.skipPreamble();
      }
      table.sample =
          table.rows.first(SAMPLE_ROWS).stream()
              .filter(row -> row.width() > 0 && !table.isRemark(row))
              .toList();
      return table;
    } catch (IOException | RuntimeException e) {
      text.close();
      throw e;
    }
  }

  private RowSource source(BufferedReader reader) throws IOException {
    String head = head(reader);
    if (JsonRows.recognises(head)) {
      JsonRows json = new JsonRows(file, reader, hints.warnings());
      format = Format.JSON;
      header = json.header();
      return json;
    }
    if (MonitorRows.recognises(head)) {
      format = Format.MONITOR;
      header = MonitorRows.HEADER;
      return new MonitorRows(file, reader, hints.warnings());
    }
    separator = Separator.detect(file, head);
    return new CsvRows(file, reader, separator);
  }

  private String head(BufferedReader reader) throws IOException {
    reader.mark(HEAD_CHARS + 1);
    StringBuilder start = new StringBuilder();
    for (int c = reader.read(); c >= 0 && start.length() < HEAD_CHARS; c = reader.read()) {
      start.append((char) c);
    }
    reader.reset();
    String head = start.toString();
    if (head.isBlank() && head.length() < HEAD_CHARS) {
      throw error("the file is empty");
    }
    if (head.chars().filter(c -> c < '\t').count() > head.length() / 50) {
      throw error("this is binary data; export it as CSV");
    }
    if (Pattern.compile("(?i)\\s*+<(!doctype|html|\\?xml)").matcher(head).lookingAt()) {
      throw error("this is HTML or XML, not a table; the download may have failed");
    }
    if (Pattern.compile("\\s*+(```|//|/\\*).*+\\s+[{\\[]").matcher(head).lookingAt()) {
      throw error("remove the comment or Markdown code fence above the JSON");
    }
    return head;
  }

  private void skipPreamble() throws IOException {
    Layout found = new Layout(rows.first(SAMPLE_ROWS));
    layout = found;
    Row names = found.header();
    header = names == null ? List.of() : names.cells().stream().map(TextFile::trim).toList();
    List<Long> skipped = new ArrayList<>();
    for (Row row : found.preamble()) {
      rows.next();
      if (row.width() > 0 && !row.equals(names)) {
        skipped.add(row.line());
      }
    }
    if (!skipped.isEmpty()) {
      warn("skipped text above the data, in lines " + skipped);
    }
  }

  /** The next data row; null at the end. */
  public @Nullable Row next() throws IOException {
    for (Row row = rows.next(); row != null; row = rows.next()) {
      if (isRemark(row)) {
        warn("skipped line " + row.line() + ": a total, a comment or a repeated header");
      } else {
        position++;
        if (row.width() > 0 || (row.cells().size() == 1 && width() == 1)) {
          return row;
        }
      }
    }
    return null;
  }

  private boolean isRemark(Row row) {
    return layout != null && layout.isRemark(row);
  }

  /** The index of the current row. Rows of bare separators count: without times they are gaps. */
  long position() {
    return position;
  }

  @Nullable Row peek(int ahead) throws IOException {
    return rows.peek(ahead);
  }

  public Format format() {
    return format;
  }

  /** The names of the columns; empty if the file has none. */
  public List<String> header() {
    return header;
  }

  /** The first data rows, from which the roles of columns are detected. */
  public List<Row> sample() {
    return sample;
  }

  /** The number of columns. */
  public int width() {
    return header.isEmpty() && !sample.isEmpty() ? sample.getFirst().cells().size() : header.size();
  }

  /** The name of a column for messages. */
  public String name(int column) {
    return column < header.size() && !header.get(column).isEmpty()
        ? header.get(column)
        : "column " + (column + 1);
  }

  /** What the first rows hold in a column. */
  public CellKind kind(int column) {
    return CellKind.usual(sample, column);
  }

  /** Whether more than half of the first cells of a column pass a test. */
  boolean mostly(int column, Predicate<String> test) {
    return 2 * sample.stream().filter(row -> test.test(row.cell(column))).count() > sample.size();
  }

  /** The index of a column by its name in any header row, or by its number from 1. */
  public int column(String name) throws InputException {
    if (header.indexOf(name) != header.lastIndexOf(name)) {
      warn(
          "several columns are named "
              + quoted(name)
              + "; using the first. Give a number for another.");
    }
    if (header.contains(name)) {
      return header.indexOf(name);
    }
    if (name.matches("[1-9]\\d{0,6}") && Integer.parseInt(name) <= width()) {
      return Integer.parseInt(name) - 1;
    }
    List<Row> headings = new ArrayList<>(List.of(new Row(0, header)));
    if (layout != null) {
      headings.addAll(layout.preamble());
    }
    for (Row row : headings) {
      for (int i = 0; i < row.width(); i++) {
        if (row.cell(i).equalsIgnoreCase(name.strip())) {
          return i;
        }
      }
    }
    throw error(
        "no column '" + name + "'. It has: " + names(IntStream.range(0, width()).boxed().toList()));
  }

  String names(List<Integer> columns) {
    return columns.stream()
        .limit(30)
        .map(i -> quoted(name(i)))
        .collect(Collectors.joining(", ", "", columns.size() > 30 ? ", ..." : ""));
  }

  /** The bytes of a key, exactly as quoted. */
  public byte[] key(Row row, int column) throws InputException {
    requireCell(row, column);
    return row.cells()
        .get(column)
        .getBytes(format == Format.MONITOR ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
  }

  /**
   * Refuses a row whose cells may have shifted, as by an unquoted 1,234. Extra text is harmless.
   */
  public void requireWidth(Row row, int width) throws InputException {
    if (row.width() > width
        && IntStream.range(Math.max(1, width), row.width())
            .anyMatch(i -> CellKind.of(row.cell(i)).isData() || isShifted(row, i - 1))) {
      throw new InputException(
          file,
          place(row),
          row.width()
              + " cells instead of "
              + width
              + "; put cells that contain the separator in quotes");
    }
  }

  private boolean isShifted(Row row, int column) {
    return CellKind.of(row.cell(column)).isData() && !kind(column).isData();
  }

  void requireCell(Row row, int column) throws InputException {
    if (column >= row.cells().size()) {
      throw new InputException(
          file, place(row), "too few cells: " + quoted(name(column)) + " is missing");
    }
  }

  /** Whether the dialect speaks against a decimal comma. */
  boolean suggestsDecimalPoint() {
    return separator != ';' && separator != '\t';
  }

  TableHints hints() {
    return hints;
  }

  /** Tells the user what was skipped or assumed. */
  public void warn(String warning) {
    if (warnings <= WARNINGS_MAX) {
      hints
          .warnings()
          .accept(
              file
                  + ": "
                  + (warnings++ < WARNINGS_MAX ? warning : "further warnings are not shown"));
    }
  }

  /** An error about the whole file. */
  public InputException error(String problem) {
    return new InputException(file, problem);
  }

  /** An error that names line, cell and column, followed by the problem: "is negative". */
  public InputException error(Row row, int column, String problem) {
    return new InputException(
        file, place(row), quoted(row.cell(column)) + " in " + quoted(name(column)) + " " + problem);
  }

  String place(Row row) {
    return (format == Format.JSON ? "sample " : "line ") + row.line();
  }

  static String quoted(String cell) {
    return "'"
        + (cell.length() > 80 ? cell.substring(0, 80) + "..." : cell).replaceAll("\\p{Cc}", "?")
        + "'";
  }

  /** How much of the file has been read, from 0 to 100. */
  public long percentRead() throws IOException {
    return text.percentRead();
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
