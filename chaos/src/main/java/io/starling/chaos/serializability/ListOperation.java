package io.starling.chaos.serializability;

import java.util.List;

/** One access of a transaction to a list. */
public sealed interface ListOperation {
  String key();

  /** No element is appended to the same list twice in a history. */
  record Append(String key, String element) implements ListOperation {
    @Override
    public String toString() {
      return "append " + key + " " + element;
    }
  }

  /** A read of the whole list. */
  record Read(String key, List<String> elements) implements ListOperation {
    private static final int SHOWN_MAX = 3;

    @Override
    public String toString() {
      int hidden = Math.max(0, elements.size() - SHOWN_MAX);
      return "read "
          + key
          + (hidden == 0 ? " [" : " [" + hidden + " more, ")
          + String.join(", ", elements.subList(hidden, elements.size()))
          + "]";
    }
  }
}
