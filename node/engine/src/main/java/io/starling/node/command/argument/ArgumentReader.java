package io.starling.node.command.argument;

import java.util.List;

/** Reads a command's arguments from left to right. */
public final class ArgumentReader {
  private final List<byte[]> arguments;
  private int position;

  public ArgumentReader(List<byte[]> arguments, int from) {
    this.arguments = arguments;
    this.position = from;
  }

  public boolean hasNext() {
    return position < arguments.size();
  }

  public int remaining() {
    return arguments.size() - position;
  }

  /** The next argument; a syntax error if there is none. */
  public byte[] next() {
    if (!hasNext()) {
      throw RefusedException.syntaxError();
    }
    return arguments.get(position++);
  }

  /** Skips the next argument if it is this word, in any case. */
  public boolean take(String word) {
    return take(word, 0);
  }

  /** Skips the next argument if it is this word and at least so many values follow it. */
  public boolean take(String word, int values) {
    boolean found = remaining() > values && Ascii.spells(arguments.get(position), word);
    if (found) {
      position++;
    }
    return found;
  }

  /** The arguments that have not been read. */
  public List<byte[]> rest() {
    return arguments.subList(position, arguments.size());
  }
}
