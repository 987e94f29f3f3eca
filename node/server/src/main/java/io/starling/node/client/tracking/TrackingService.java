package io.starling.node.client.tracking;

import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.server.Parameter;
import io.starling.node.client.server.ServerFacts;
import io.starling.node.command.argument.ArgumentReader;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.metrics.NodeMetrics;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.tracking.TrackingTable;
import io.starling.storage.id.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;

/**
 * What client-side caching adds to a node: commands, a CONFIG parameter, INFO fields and metrics.
 *
 * @param random for any thread
 */
public record TrackingService(Tracker tracker, NodeLevel level, RandomGenerator random)
    implements ConnectionExtension {
  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put("client|tracking", ConnectionCommand.inOrder(this::tracking));
    all.put("client|caching", answering(TrackingService::caching));
    all.put(
        "client|getredir",
        answering(
            (connection, arguments) -> Reply.number(connection.session().trackingRedirect())));
    all.put("client|trackinginfo", answering((connection, arguments) -> describe(connection)));
    return all;
  }

  private void tracking(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    if (!Ascii.spells(arguments.get(2), "on")) {
      reply.receive(change(connection, arguments));
    } else if (level.current() < FeatureLevel.ELASTIC) {
      reply.receive(Arguments.error(NodeLevel.refusal("CLIENT TRACKING", FeatureLevel.ELASTIC)));
    } else {
      Future<?> _ =
          tracker
              .start()
              .thenRunAsync(() -> reply.receive(change(connection, arguments)), connection.loop());
    }
  }

  private Reply change(Connection connection, List<byte[]> arguments) {
    try {
      TrackingOptions options = TrackingOptions.parse(new ArgumentReader(arguments, 3));
      if (Ascii.spells(arguments.get(2), "off") || !connection.isOpen()) {
        onClose(connection);
      } else if (Ascii.spells(arguments.get(2), "on")) {
        turnOn(connection, options);
      } else {
        return Arguments.SYNTAX_ERROR;
      }
      return Reply.OK;
    } catch (RefusedException refused) {
      return Arguments.error(refused.text());
    }
  }

  private void turnOn(Connection connection, TrackingOptions options) {
    Connection receiver =
        options.redirect() == 0
            ? connection
            : connection.all().stream()
                .filter(other -> other.id() == options.redirect())
                .findFirst()
                .orElseThrow(() ->
                    new RefusedException(
                        "this node has no connection with the id given for REDIRECT"));
    TrackedConnection tracked =
        connection.session().tracking() instanceof TrackedConnection earlier
            ? earlier
            : new TrackedConnection(tracker, connection, random.nextLong() | 1, options);
    tracked.turnOn(options, receiver);
  }

  private static Reply caching(Connection connection, List<byte[]> arguments) {
    if (!Ascii.spells(arguments.get(2), "yes") && !Ascii.spells(arguments.get(2), "no")) {
      return Arguments.SYNTAX_ERROR;
    }
    if (connection.session().tracking() instanceof TrackedConnection tracked
        && tracked.acceptsMark(arguments.get(2))) {
      tracked.markNext();
      return Reply.OK;
    }
    return Arguments.error("CLIENT CACHING YES needs tracking with OPTIN, and NO with OPTOUT");
  }

  private static Reply describe(Connection connection) {
    TrackedConnection tracked =
        connection.session().tracking() instanceof TrackedConnection on ? on : null;
    List<String> flags = tracked == null ? List.of("off") : tracked.state();
    return new Reply.Pairs(
        List.of(
            Reply.Bulk.of("flags"),
            new Reply.Aggregate(
                Reply.Aggregate.Kind.SET, flags.stream().<Reply>map(Reply.Bulk::of).toList()),
            Reply.Bulk.of("redirect"),
            Reply.number(connection.session().trackingRedirect()),
            Reply.Bulk.of("prefixes"),
            tracked == null ? Reply.EMPTY_ARRAY : tracked.prefixes()));
  }

  @Override
  public void onReset(Connection connection) {
    onClose(connection);
  }

  @Override
  public void onClose(Connection connection) {
    if (connection.session().tracking() instanceof TrackedConnection tracked) {
      tracked.turnOff();
    }
  }

  public Parameter parameter() {
    return Parameter.changeable(
        "tracking-table-max-keys",
        () -> Long.toString(tracker.keysMax()),
        text -> Optional.of(text).filter(it -> it.matches("[0-9]{1,18}")).map(Long::valueOf),
        "argument must be an integer of 0 or more",
        tracker::setKeysMax);
  }

  public List<ServerFacts.Section> info() {
    TrackingTable.Counts counts = tracker.counts();
    return List.of(
        new ServerFacts.Section("Clients", List.of("tracking_clients:" + counts.clients())),
        new ServerFacts.Section(
            "Stats",
            List.of(
                "tracking_total_keys:" + counts.keys(),
                "tracking_total_items:" + counts.items(),
                "tracking_total_prefixes:" + counts.prefixes())));
  }

  public void register(NodeMetrics metrics) {
    metrics.gauge(
        "tracking.clients", "Connections with CLIENT TRACKING.", () -> tracker.counts().clients());
    metrics.gauge(
        "tracking.keys",
        "Keys that clients of this node may have cached.",
        () -> tracker.counts().keys());
    metrics.total(
        "tracking.gaps",
        "Times that all cached keys of a segment were invalidated because changes may have been missed.",
        tracker::gaps);
  }
}
