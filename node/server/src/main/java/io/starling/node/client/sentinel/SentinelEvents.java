package io.starling.node.client.sentinel;

import io.starling.node.client.cluster.ClusterNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** What Redis Sentinel would publish for a change of the {@link ServiceDirectory}. */
public final class SentinelEvents {

  public record Event(String channel, String message) {}

  private final ServiceDirectory directory;
  private List<ClusterNode> before = List.of();

  public SentinelEvents(ServiceDirectory directory) {
    this.directory = directory;
  }

  /** Call it after each update of the directory, with its result. */
  public List<Event> of(List<ServiceDirectory.Switch> switches) {
    List<ClusterNode> now = directory.eligible();
    if (now.isEmpty() || (switches.isEmpty() && now.equals(before))) {
      return List.of();
    }
    List<Event> events = new ArrayList<>();
    Map<String, ClusterNode> named = directory.named();
    for (ServiceDirectory.Switch change : switches) {
      ClusterNode from = change.from();
      if (!now.contains(from)) {
        events.add(
            new Event(
                "+sdown",
                "master " + change.name() + " " + from.host() + " " + from.ports().plain()));
      }
      events.add(new Event("+switch-master", change.text()));
      if (now.contains(from)) {
        events.add(ofReplica("+slave", from, change.name(), change.to()));
      }
    }
    named.forEach((name, master) -> {
      for (ClusterNode node : now) {
        if (!before.contains(node) && !node.equals(master)) {
          events.add(ofReplica("+slave", node, name, master));
        }
      }
      for (ClusterNode node : before) {
        if (!now.contains(node)) {
          events.add(ofReplica("+sdown", node, name, master));
        }
      }
    });
    before = now;
    return Collections.unmodifiableList(events);
  }

  private static Event ofReplica(
      String channel, ClusterNode node, String name, ClusterNode master) {
    int port = SentinelCommands.replicaPort(node);
    return new Event(
        channel,
        "slave %s:%d %s %d @ %s %s %d"
            .formatted(
                node.host(), port, node.host(), port, name, master.host(), master.ports().plain()));
  }
}
