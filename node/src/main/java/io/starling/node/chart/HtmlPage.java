package io.starling.node.chart;

import java.util.List;

/** A page that opens without a network: text, pictures and tables one below the other. */
public final class HtmlPage {
  private final StringBuilder body = new StringBuilder();
  private final String title;

  public HtmlPage(String title) {
    this.title = title;
    body.append("<h1>").append(escaped(title)).append("</h1>\n");
  }

  /** What it comes to, to be seen from afar. */
  public HtmlPage verdict(boolean good, String text) {
    String kind = good ? "good" : "bad";
    body.append("<p class=\"%s\">%s</p>\n".formatted(kind, escaped(text)));
    return this;
  }

  /** Begins a part. */
  public HtmlPage heading(String text) {
    body.append("<h2>").append(escaped(text)).append("</h2>\n");
    return this;
  }

  /** Text in which every blank counts: commands, and what programs print. */
  public HtmlPage verbatim(String text) {
    body.append("<pre>").append(escaped(text)).append("</pre>\n");
    return this;
  }

  /** A paragraph. */
  public HtmlPage text(String text) {
    body.append("<p>").append(escaped(text)).append("</p>\n");
    return this;
  }

  /** A picture, drawn within the page. */
  public HtmlPage picture(Picture picture) {
    body.append(SvgChart.of(picture));
    return this;
  }

  /**
   * A table; all columns but the first hold figures.
   *
   * @param rows each with a cell for each heading
   */
  public HtmlPage table(List<String> headings, List<List<String>> rows) {
    body.append("<table>\n");
    row("th", headings);
    rows.forEach(row -> row("td", row));
    body.append("</table>\n");
    return this;
  }

  private void row(String tag, List<String> cells) {
    body.append("<tr>");
    for (String cell : cells) {
      body.append("<%s>%s</%s>".formatted(tag, escaped(cell), tag));
    }
    body.append("</tr>\n");
  }

  /** The text of an HTML file. */
  public String text() {
    return """
    <!doctype html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <title>%s</title>
    <style>
    body { font-family: sans-serif; max-width: 1000px; margin: 2em auto; padding: 0 1em; color: #222; }
    svg { width: 100%%; height: auto; }
    table { border-collapse: collapse; margin: 1em 0; }
    th, td { border-bottom: 1px solid #ddd; padding: 0.3em 0.8em; text-align: right; }
    th:first-child, td:first-child { text-align: left; }
    pre { overflow-x: auto; background: #f4f4f4; padding: 0.6em; }
    .good, .bad { font-size: 1.2em; padding: 0.6em; color: white; white-space: pre-wrap; }
    .good { background: #1e8449; }
    .bad { background: #b03a2e; }
    </style>
    </head>
    <body>
    %s</body>
    </html>
    """
        .formatted(escaped(title), body);
  }

  static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
