package io.starling.chaos.simulation.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.chaos.application.ApplicationClient.Response;
import java.util.ArrayList;
import java.util.List;

/** A client's side of RESP. It flattens replies as {@link Response} describes. */
final class ClientCodec {
  /** A reply or a push, by the first byte of its encoding. */
  record Message(char type, List<String> values) {}

  /** The type of every nil, also in RESP2. */
  static final char NIL = '_';

  private final StringBuilder input = new StringBuilder();
  private int position;

  static String encode(List<String> words) {
    StringBuilder text = new StringBuilder("*" + words.size() + "\r\n");
    words.forEach(
        word -> text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n"));
    return text.toString();
  }

  /** Returns the messages that these bytes complete. */
  List<Message> decode(byte[] bytes) {
    input.append(new String(bytes, ISO_8859_1));
    List<Message> messages = new ArrayList<>();
    int start = 0;
    position = 0;
    for (List<String> values = new ArrayList<>(); read(values); values = new ArrayList<>()) {
      char type = input.charAt(start);
      boolean nil = (type == '$' || type == '*') && input.charAt(start + 1) == '-';
      messages.add(new Message(nil ? NIL : type, values));
      start = position;
    }
    input.delete(0, start);
    return messages;
  }

  /** False if the element is incomplete. */
  private boolean read(List<String> values) {
    int end = input.indexOf("\r\n", position);
    if (end < 0) {
      return false;
    }
    char type = input.charAt(position);
    String line = input.substring(position + 1, end);
    position = end + 2;
    if ((type == '$' || type == '*') && line.equals("-1")) {
      return values.add("");
    }
    return switch (type) {
      case '-' -> values.add(Response.ERROR + line);
      case '+', ':', ',', '_' -> values.add(line);
      case '$' -> readBulk(Integer.parseInt(line), values);
      case '*', '>', '~' -> readItems(Integer.parseInt(line), values);
      case '%' -> readItems(2 * Integer.parseInt(line), values);
      default -> throw new IllegalStateException("not a reply: " + type + line);
    };
  }

  private boolean readBulk(int length, List<String> values) {
    int start = position;
    position += length + 2;
    return position <= input.length() && values.add(input.substring(start, start + length));
  }

  private boolean readItems(int count, List<String> values) {
    int done = 0;
    while (done < count && read(values)) {
      done++;
    }
    return done == count;
  }
}
