package io.starling.chaos.contract;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.jr.ob.JSON;

/** What a node shows on its admin port. */
final class AdminFacts {
  private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(\\{.*})? ");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Set<String> LABELS_WITH_VARYING_VALUES = Set.of("node", "segment", "le");

  /** A path, followed by a body for a POST. */
  private static final List<String> REQUESTS =
      List.of(
          "/healthz",
          "/readyz",
          "/metrics",
          "/metrics?name[]=starling_keys",
          "/no-such-path",
          "/api/status?segments=true",
          "/api/scale",
          "/api/verify {'from':0,'count':8}",
          "/api/move {'segment':0,'to':'nobody','dry-run':'true'}",
          "/api/drain {'undo':'true'}",
          "/api/forget {'node':'0123456789'}",
          "/api/plan {}",
          "/api/explain {'segment':0}",
          "/api/decisions {}",
          "/api/event-add {'name':'x','from':4102444800000,'to':4102448400000,'factor':2}",
          "/api/events {}",
          "/api/event-remove {'name':'x'}",
          "/api/hotkeys {}",
          "/api/history {'step':'second'}",
          "/api/history-import {'segment':99}",
          "/api/pause-moves {}",
          "/api/resume-moves {}",
          "/api/accept-loss {'node':'nobody','segment':'all'}",
          "/",
          "/api/targets",
          "/api/capacity",
          "/api/demand-import {}",
          "/api/weight",
          "/api/autoscale-lease {'holder':'x','seconds':0}",
          "/api/demand {'covered':0}",
          "/api/maintenance-add {'name':'y','node':'nobody'}",
          "/api/dimension-event-add {'name':'z'}",
          "/api/acl-reset-default {}",
          "/api/recover-survey {}",
          "/api/recover-remove {}",
          "/api/recover-reassign {}",
          "/api/cluster/overview",
          "/api/cluster/segments",
          "/api/cluster/history",
          "/api/cluster/decisions",
          "/api/cluster/upgrade",
          "/api/cluster/upgrade-finalize {}",
          "/api/cluster/layout {}",
          "/api/cluster/group-add {}",
          "/api/cluster/group-remove {}",
          "/api/cluster/split {}",
          "/api/cluster/merge {}",
          "/api/cluster/layout-cancel {}",
          "/api/cluster/chains {}",
          "/api/cluster/hotkeys {}",
          "/api/cluster/dimensions {}",
          "/api/cluster/dimension-history {'dimension':'none=1'}",
          "/api/cluster/move {'segment':0,'to':'nobody'}",
          "/api/cluster/drain {'node':'nobody'}",
          "/api/cluster/pause-moves {}",
          "/api/cluster/resume-moves {}");

  /** Lists that are empty at times; {@link TypeFacts#names} pins the keys of their elements. */
  private static final Set<String> TRANSIENT_LISTS =
      Set.of("moves", "heaviest", "keys", "values", "obstacles", "hot", "trending", "decisions");

  /** Present only while a node lacks load history. */
  private static final String TRANSIENT_KEY = ".note";

  private AdminFacts() {}

  /** The status and media type of each route, and the path and type of each JSON key. */
  static Set<String> routes(ContractNode node) throws IOException {
    Set<String> facts = new TreeSet<>();
    for (String request : REQUESTS) {
      String[] parts = request.split(" ", 2);
      ContractNode.Response response = node.request(parts[0], parts.length == 1 ? "" : parts[1]);
      String route = (parts.length == 1 ? "GET " : "POST ") + parts[0];
      facts.add(route + " => " + response.status() + " " + response.type());
      if (response.body().startsWith("{")) {
        addKeys(route + " $", JSON.std.anyFrom(response.body()), facts);
      }
    }
    return facts;
  }

  private static void addKeys(String path, Object value, Set<String> facts) throws IOException {
    if (value instanceof Map<?, ?> object) {
      for (Map.Entry<?, ?> entry : object.entrySet()) {
        addKeys(path + "." + entry.getKey(), entry.getValue(), facts);
      }
    } else if (value instanceof List<?> list) {
      facts.add(path + " array");
      if (!TRANSIENT_LISTS.contains(path.substring(path.lastIndexOf('.') + 1))) {
        for (Object item : list) {
          addKeys(path + "[]", item, facts);
        }
      }
    } else if (value != null && !path.endsWith(TRANSIENT_KEY)) {
      facts.add(
          path
              + (value instanceof Number
                  ? " number"
                  : value instanceof Boolean ? " boolean" : " string"));
    }
  }

  /** Metric names, types, labels, and the values of labels that have a fixed set of them. */
  static Set<String> metrics(ContractNode node) throws IOException {
    String text = node.call("/metrics", "");
    Set<String> facts = new TreeSet<>();
    text.lines()
        .filter(line -> line.startsWith("# TYPE "))
        .forEach(line -> facts.add(line.substring("# TYPE ".length())));
    for (Matcher sample = SAMPLE.matcher(text); sample.find(); ) {
      facts.add(sample.group(1));
      for (Matcher label = LABEL.matcher(sample.group()); label.find(); ) {
        facts.add(
            sample.group(1)
                + "{"
                + label.group(LABELS_WITH_VARYING_VALUES.contains(label.group(1)) ? 1 : 0)
                + "}");
      }
    }
    return facts;
  }

  /** What a node keeps across restarts apart from keys. */
  static Set<String> persistentState(ContractNode node) throws IOException {
    Set<String> facts = new TreeSet<>();
    facts.add("cluster " + node.status().get("clusterId"));
    facts.add("node " + node.status().get("nodeId"));
    if (node.ownStatus().get("load") instanceof Map<?, ?> load) {
      facts.add("moves paused " + ((Map<?, ?>) load.get("moveTotals")).get("paused"));
    }
    for (Object event : (List<?>) JSON.std.mapFrom(node.call("/api/events", "{}")).get("events")) {
      ((Map<?, ?>) event).forEach((key, value) -> facts.add("event " + key + " " + value));
    }
    return facts;
  }
}
