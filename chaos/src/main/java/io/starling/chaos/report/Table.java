package io.starling.chaos.report;

import io.starling.node.chart.HtmlPage;
import io.starling.node.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report table that renders as text, Markdown or HTML. */
public final class Table {
  private final List<String> headings;
  private final List<List<String>> rows = new ArrayList<>();

  /** Each heading starts with its alignment: {@code <} for left, {@code >} for right. */
  public Table(String... headings) {
    this.headings = List.of(headings);
  }

  /** Adds a row. Integers get thousands separators. */
  public void row(Object... cells) {
    rows.add(Stream.of(cells).map(Table::format).toList());
  }

  public String text() {
    TextTable table = new TextTable(headings.toArray(String[]::new));
    rows.forEach(row -> table.row(row.toArray(String[]::new)));
    return table.toString();
  }

  public String markdown() {
    var rule = headings.stream().map(heading -> heading.startsWith(">") ? "---:" : "---").toList();
    return Stream.concat(Stream.of(titles(), rule), rows.stream())
        .map(row -> "| " + String.join(" | ", row) + " |\n")
        .collect(Collectors.joining());
  }

  public void addTo(HtmlPage page) {
    page.table(titles(), rows);
  }

  private List<String> titles() {
    return headings.stream().map(heading -> heading.substring(1)).toList();
  }

  private static String format(Object cell) {
    boolean integer = cell instanceof Long || cell instanceof Integer;
    return integer
        ? String.format(Locale.ROOT, "%,d", ((Number) cell).longValue())
        : cell.toString();
  }
}
