package io.starling.node.admin;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.Map;
import java.util.TreeMap;

/**
 * A route that changes nothing and answers with JSON.
 *
 * @param needsSecret whether it is a POST, which needs the secret; otherwise a GET with query
 *     parameters
 * @param source refuses if the data is temporarily unavailable, and throws {@link
 *     IllegalArgumentException} for an invalid parameter
 */
public record AdminQuery(boolean needsSecret, AdminAction source) implements AdminAction {
  @Override
  public Outcome perform(Map<String, String> parameters) {
    return source.perform(parameters);
  }

  AdminResponse answer(AdminRequest request) {
    if (needsSecret ? !request.method().equals("POST") : !request.reads()) {
      return AdminResponse.wrongVerb(needsSecret ? "POST" : "GET, HEAD");
    }
    try {
      return switch (perform(parameters(request))) {
        case Outcome.Done done -> AdminResponse.json(done.text());
        case Outcome.Refused refused -> AdminResponse.text(503, refused.text());
      };
    } catch (IllegalArgumentException invalid) {
      return AdminResponse.text(400, "invalid request: " + invalid.getMessage());
    }
  }

  private Map<String, String> parameters(AdminRequest request) {
    if (needsSecret) {
      return ActionParameters.parse(request.body())
          .orElseThrow(() -> new IllegalArgumentException("the body must be a flat JSON object"));
    }
    Map<String, String> parameters = new TreeMap<>();
    new QueryStringDecoder(request.query(), /* hasPath= */ false)
        .parameters()
        .forEach((name, values) -> parameters.put(name, values.getLast()));
    return parameters;
  }
}
