package io.starling.node.table;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.starling.node.input.InputException;
import io.starling.node.input.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Splits delimited text with FastCSV. Blank lines and Excel's {@code sep=} line are dropped. */
final class CsvRows implements RowSource {
  private static final int CELLS_MAX = 4_000_000;
  private static final int CELL_CHARS_MAX = 1 << 20;
  private static final int ROW_CHARS_MAX = 32 << 20;

  private final Path file;
  private final Cells handler;
  private final Iterator<Row> rows;

  CsvRows(Path file, Reader text, char separator) {
    this.file = file;
    this.handler = new Cells(separator == ' ');
    this.rows =
        CsvReader.builder()
            .fieldSeparator(separator)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .trimWhitespacesAroundQuotes(true)
            .allowUnclosedQuote(false)
            .maxBufferSize(CELL_CHARS_MAX)
            .build(handler, text)
            .iterator();
  }

  @Override
  public @Nullable Row next() throws IOException {
    try {
      while (rows.hasNext()) {
        Row row = rows.next();
        if (!row.cells().isEmpty() && !(row.line() == 1 && row.cell(0).startsWith("sep="))) {
          return row;
        }
      }
      return null;
    } catch (UncheckedIOException e) {
      throw Objects.requireNonNull(e.getCause());
    } catch (CsvParseException e) {
      throw new InputException(
          file,
          "line " + handler.line,
          handler.isTooLarge()
              ? "the row exceeds the limit of 4,000,000 cells or 32 MiB"
              : "a quotation mark is misplaced or not closed, or a cell exceeds the limit of 1 MiB");
    }
  }

  private static final class Cells extends AbstractBaseCsvCallbackHandler<Row> {
    private final boolean aligned;
    private List<String> cells = new ArrayList<>();
    private boolean blank;
    private long line;
    private int chars;

    /**
     * @param aligned whether a run of separators counts as one
     */
    Cells(boolean aligned) {
      this.aligned = aligned;
    }

    boolean isTooLarge() {
      return cells.size() > CELLS_MAX || chars > ROW_CHARS_MAX;
    }

    @Override
    protected void handleBegin(long startingLine) {
      line = startingLine;
      cells = new ArrayList<>();
      chars = 0;
    }

    @Override
    protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
      String raw = new String(buffer, offset, length);
      String cell = quoted ? raw : TextFile.trim(raw);
      blank = index == 0 && !quoted && cell.isEmpty();
      chars += length;
      if (quoted || !aligned || !cell.isEmpty()) {
        cells.add(cell);
      }
      if (isTooLarge()) {
        throw new CsvParseException("row too large");
      }
    }

    @Override
    protected Row buildRecord() {
      return new Row(line, blank ? List.of() : cells);
    }
  }
}
