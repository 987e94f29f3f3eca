package io.starling.node.admin;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.starling.node.admin.AdminAction.Outcome;
import io.starling.node.json.Json;
import io.starling.node.metrics.PrometheusText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What there is to ask, and the answers. May block as long as the node's ports do. */
final class AdminSite {
  private static final String ACTIONS = "/api/";

  private final AdminPorts ports;

  AdminSite(AdminPorts ports) {
    this.ports = ports;
  }

  AdminResponse answer(AdminRequest request) {
    return switch (request.path()) {
      case "/readyz" -> reads(request) ? readiness() : wrongVerb();
      case "/metrics" -> reads(request) ? metrics(request.query()) : wrongVerb();
      case "/api/status" -> reads(request) ? status(request.query()) : wrongVerb();
      case "/api/weight" -> reads(request) ? weight(request.query()) : wrongVerb();
      case "/api/scale" -> reads(request) ? scale() : wrongVerb();
      default -> routeToAction(request);
    };
  }

  private static boolean reads(AdminRequest request) {
    return request.reads();
  }

  static AdminResponse wrongVerb() {
    return AdminResponse.wrongVerb("GET, HEAD");
  }

  private AdminResponse readiness() {
    List<String> obstacles = ports.readiness().obstacles();
    return obstacles.isEmpty()
        ? AdminResponse.text(200, "ready")
        : AdminResponse.text(503, String.join("\n", obstacles));
  }

  /** All, or those named by {@code name[]}, as with the clients of Prometheus. */
  private AdminResponse metrics(String query) {
    List<String> names;
    try {
      names = new QueryStringDecoder(query, /* hasPath= */ false).parameters().get("name[]");
    } catch (IllegalArgumentException malformed) {
      return AdminResponse.text(400, "malformed query: " + malformed.getMessage());
    }
    return AdminResponse.metrics(
        PrometheusText.of(ports.metrics(), family -> names == null || names.contains(family)));
  }

  private AdminResponse status(String query) {
    boolean withSegments = List.of(query.split("&")).contains("segments=true");
    return AdminResponse.json(Json.write(ports.status().report(withSegments)));
  }

  /** What changes nothing, and is asked by programs, needs no body. */
  private AdminResponse scale() {
    AdminAction advice = ports.actions().get("scale");
    if (advice == null) {
      return AdminResponse.text(404, "scaling advice is not available on this node");
    }
    return switch (advice.perform(Map.of())) {
      case Outcome.Done done -> AdminResponse.json(done.text());
      case Outcome.Refused refused -> AdminResponse.text(503, refused.text());
    };
  }

  private AdminResponse weight(String query) {
    AdminAction weight = ports.actions().get("weight");
    if (weight == null) {
      return AdminResponse.text(404, "this node reports no weight");
    }
    boolean balancer = List.of(query.split("&")).contains("balancer=true");
    return switch (weight.perform(Map.of("balancer", Boolean.toString(balancer)))) {
      case Outcome.Done done -> AdminResponse.json(done.text());
      case Outcome.Refused refused -> AdminResponse.text(503, refused.text());
    };
  }

  private AdminResponse routeToAction(AdminRequest request) {
    AdminAction action =
        request.path().startsWith(ACTIONS)
            ? ports.actions().get(request.path().substring(ACTIONS.length()))
            : null;
    if (action == null) {
      return AdminResponse.text(
          404, "not found; try /healthz, /readyz, /metrics, /api/status or /api/scale");
    }
    if (action instanceof AdminQuery query) {
      return query.answer(request);
    }
    return request.method().equals("POST")
        ? perform(action, request.body())
        : AdminResponse.wrongVerb("POST");
  }

  private static AdminResponse perform(AdminAction action, String body) {
    Optional<Map<String, String>> parameters = ActionParameters.parse(body);
    if (parameters.isEmpty()) {
      return AdminResponse.text(400, "the body must be a JSON object of strings and numbers");
    }
    return switch (action.perform(parameters.get())) {
      case Outcome.Done done -> AdminResponse.text(200, done.text());
      case Outcome.Refused refused -> AdminResponse.text(409, refused.text());
    };
  }
}
