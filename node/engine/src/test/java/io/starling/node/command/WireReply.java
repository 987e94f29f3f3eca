package io.starling.node.command;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A reply as it was sent, with its RESP type. Aggregates have items, all others a text. */
public record WireReply(char type, String text, List<WireReply> items) {
  public static WireReply read(InputStream in) throws IOException {
    char type = (char) in.read();
    String line = readLine(in);
    if ("$=*%~>".indexOf(type) < 0) {
      return new WireReply(type, line, List.of());
    }
    int length = Integer.parseInt(line);
    if (length < 0) {
      return new WireReply('_', String.valueOf(type), List.of());
    }
    if (type == '$' || type == '=') {
      String text = Words.text(in.readNBytes(length));
      readLine(in);
      return new WireReply(type, text, List.of());
    }
    List<WireReply> items = new ArrayList<>();
    while (items.size() < length * (type == '%' ? 2 : 1)) {
      items.add(read(in));
    }
    return new WireReply(type, "", items);
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the connection was closed");
      }
      line.append((char) next);
    }
    return line.substring(0, line.length() - 1);
  }

  /** For unordered replies: sorts the items, in groups of {@code width}. */
  public WireReply sorted(int width) {
    return new WireReply(
        type,
        text,
        IntStream.range(0, items.size() / width)
            .mapToObj(group -> items.subList(group * width, (group + 1) * width))
            .map(group -> Map.entry(group.toString(), group))
            .sorted(Map.Entry.comparingByKey())
            .flatMap(group -> group.getValue().stream())
            .toList());
  }

  /** For random replies: keeps all but the contents of strings and doubles. */
  public WireReply shape() {
    return new WireReply(
        type,
        type == '$' || type == ',' ? "" : text,
        items.stream().map(WireReply::shape).toList());
  }

  @Override
  public String toString() {
    return type + (items.isEmpty() ? Words.quote(Words.bytes(text)) : items.toString());
  }
}
