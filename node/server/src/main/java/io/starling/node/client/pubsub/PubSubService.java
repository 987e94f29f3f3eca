package io.starling.node.client.pubsub;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.Section;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.server.Parameter;
import io.starling.node.client.server.ServerFacts;
import io.starling.node.command.NodeQueries;
import io.starling.node.level.NodeLevel;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.pubsub.KeyspaceEvents;
import io.starling.node.pubsub.SubscriptionKind;
import io.starling.node.pubsub.Subscriptions;
import io.starling.node.settings.Setting;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What pub/sub adds to a node: commands, a CONFIG parameter, INFO fields and metrics. */
public final class PubSubService {
  private static final String PARAMETER = Setting.NOTIFY_KEYSPACE_EVENTS.settingName();

  private final Broker broker;
  private final Catalog catalog;
  private final NodeLevel level;
  private final SubscribeCommands subscribing;

  /**
   * @param ofSentinel has the channels of the Sentinel port
   * @param configured applies while the catalog has no value from CONFIG SET
   */
  public PubSubService(
      Broker broker,
      Broker ofSentinel,
      Catalog catalog,
      NodeLevel level,
      KeyspaceEvents configured) {
    this.broker = broker;
    this.catalog = catalog;
    this.level = level;
    this.subscribing = new SubscribeCommands(broker, ofSentinel);
    catalog.watch(snapshot -> {
      byte[] stored = snapshot.get(Section.CONFIG, PARAMETER);
      broker.setEvents(stored == null ? configured : new KeyspaceEvents(Arguments.text(stored)));
    });
  }

  public List<ConnectionExtension> extensions() {
    return List.of(subscribing, new PublishCommands(broker), new QueryCommands(broker));
  }

  public void offerToScripts(NodeQueries queries) {
    new QueryCommands(broker).queries(PortMode.PLAIN).forEach(queries::register);
  }

  public Parameter parameter() {
    return new Parameter(PARAMETER, () -> broker.events().toString(), this::plan);
  }

  private Parameter.Plan plan(String text) {
    KeyspaceEvents wanted;
    try {
      wanted = new KeyspaceEvents(text);
    } catch (IllegalArgumentException invalid) {
      return new Parameter.Plan.Rejected(String.valueOf(invalid.getMessage()));
    }
    if (level.hasDataTypes()) {
      byte[] value = wanted.letters().getBytes(StandardCharsets.US_ASCII);
      return new Parameter.Plan.Replicated(() -> catalog.put(Section.CONFIG, PARAMETER, value));
    }
    return wanted.equals(broker.events())
        ? new Parameter.Plan.Accepted(() -> {})
        : new Parameter.Plan.Rejected(NodeLevel.REFUSAL);
  }

  public List<ServerFacts.Section> info() {
    return List.of(
        new ServerFacts.Section(
            "Clients", List.of("pubsub_clients:" + subscribing.subscriberCount())),
        new ServerFacts.Section(
            "Stats",
            List.of(
                "pubsub_channels:" + nameCount(SubscriptionKind.CHANNEL),
                "pubsub_patterns:" + nameCount(SubscriptionKind.PATTERN),
                "pubsubshard_channels:" + nameCount(SubscriptionKind.SHARD))));
  }

  public void register(NodeMetrics metrics) {
    metrics.gauge(
        "pubsub.clients", "Connections with a subscription.", subscribing::subscriberCount);
    metrics.total(
        "pubsub.published",
        "Messages and keyspace notifications published here.",
        () -> broker.totals().published());
    metrics.total(
        "pubsub.delivered",
        "Messages passed to subscribers of this node.",
        () -> broker.withSubscriptions(Subscriptions::delivered));
    metrics.total(
        "pubsub.timeouts",
        "Times that publishers stopped waiting for a node.",
        () -> broker.totals().timeouts());
    metrics.total(
        "pubsub.gaps",
        "Times that lost publications closed the subscribers.",
        () -> broker.totals().gaps());
  }

  private int nameCount(SubscriptionKind kind) {
    return broker.withSubscriptions(table -> table.nameCount(kind));
  }
}
