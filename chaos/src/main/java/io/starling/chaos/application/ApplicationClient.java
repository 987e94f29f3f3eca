package io.starling.chaos.application;

import java.util.List;
import java.util.function.Consumer;

/**
 * A connection with one request in flight. It calls back exactly once, and never repeats a request
 * that may have been applied.
 */
public interface ApplicationClient {
  void send(Request request, Consumer<Response> then);

  /**
   * Applies the request atomically if a key has the expected value; otherwise it is not applied.
   */
  void sendIfEquals(String key, String expected, Request request, Consumer<Response> then);

  /**
   * One command, or several in a transaction.
   *
   * @param tag the hash tag of all its keys, with braces, or their prefix, without
   * @param anyCopy whether to read at level one
   * @param commands each with its words separated by spaces
   */
  record Request(int database, String tag, boolean anyCopy, List<String> commands) {
    /** Not 0, which the simulator's string workload flushes. */
    public static final int DATABASE = 1;

    /** Replaces each {@code @} with the tag. */
    public Request {
      commands = commands.stream().map(command -> command.replace("@", tag)).toList();
    }

    /** Whether its keys may be in several segments. */
    public boolean spansSegments() {
      return !tag.startsWith("{");
    }

    static Request of(String tag, String... commands) {
      return new Request(DATABASE, tag, false, List.of(commands));
    }
  }

  /** What a client knows about its request. */
  enum Fate {
    APPLIED,
    NOT_APPLIED,
    UNKNOWN
  }

  /**
   * The end of a request.
   *
   * @param values the reply with arrays flattened; nil is the empty string, and an error starts
   *     with {@link #ERROR}
   */
  record Response(Fate fate, List<String> values, long sentNanos, long endedNanos) {
    public static final String ERROR = "(error) ";

    public boolean isApplied() {
      return fate == Fate.APPLIED;
    }
  }
}
