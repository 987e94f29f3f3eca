package io.starling.node.rpc;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A message of the call protocol. An incarnation identifies one process of a node. */
public sealed interface CallMessage {
  int PARAMETERS_MAX = 8;
  int PARAMETER_LENGTH_MAX = 128;
  int TEXT_LENGTH_MAX = 1 << 20;

  long callerIncarnation();

  /** Increases with each call of one caller incarnation, from 1. */
  long number();

  /**
   * Asks one process to perform an action. The action is a name, since a newer caller may know
   * more.
   */
  record Request(
      long callerIncarnation,
      long number,
      long targetIncarnation,
      String action,
      SortedMap<String, String> parameters)
      implements CallMessage {
    public Request {
      if (action.length() > PARAMETER_LENGTH_MAX || !fits(parameters)) {
        throw new IllegalArgumentException("the request is too large");
      }
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    static boolean fits(Map<String, String> parameters) {
      return parameters.size() <= PARAMETERS_MAX
          && Stream.concat(parameters.keySet().stream(), parameters.values().stream())
              .allMatch(text -> text.length() <= PARAMETER_LENGTH_MAX);
    }
  }

  /** The result of a request if {@code done}, otherwise the error. */
  record Response(long callerIncarnation, long number, boolean done, String text)
      implements CallMessage {
    public Response {
      if (text.length() > TEXT_LENGTH_MAX) {
        throw new IllegalArgumentException("the response is too large");
      }
    }
  }
}
