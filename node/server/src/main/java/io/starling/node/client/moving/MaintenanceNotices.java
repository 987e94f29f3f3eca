package io.starling.node.client.moving;

import io.netty.util.AttributeKey;
import io.starling.node.client.cluster.ClusterNode;
import io.starling.node.client.cluster.ClusterView;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.command.ClientContext;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.RespVersion;
import io.starling.node.settings.ClientMoveSettings.Notifies;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** CLIENT MAINT_NOTIFICATIONS, and the MOVING message that it asks for. */
public final class MaintenanceNotices implements ConnectionExtension {

  /** For so long Lettuce and redis-py connect to the new address: longer than most restarts. */
  static final Duration VALIDITY = Duration.ofSeconds(30);

  /** A client that wants no address reconnects after half of this. */
  private static final Duration VALIDITY_WITHOUT_ADDRESS = Duration.ofSeconds(2);

  private static final AttributeKey<Wish> WANTED = AttributeKey.valueOf("moving-endpoint-type");
  private static final int SWITCH = 2;

  /**
   * The library is looked at only when needed: redis-py names itself after it has asked.
   *
   * @param configured the database and user that the client's handshake has chosen
   */
  private record Wish(EndpointType type, Notifies notifies, ClientContext configured) {}

  private final ClusterView cluster;
  private final Notifies notifies;

  public MaintenanceNotices(ClusterView cluster, Notifies notifies) {
    this.cluster = cluster;
    this.notifies = notifies;
  }

  @Override
  public Map<String, ConnectionCommand> commands(PortMode mode) {
    return Collections.singletonMap(
        "client|maint_notifications", ConnectionCommand.answering(this::configure));
  }

  @Override
  public void onReset(Connection connection) {
    connection.attribute(WANTED).set(null);
  }

  @Override
  public void onLongWait(Connection connection) {
    if (areWanted(connection) && ClientLibrary.of(connection) == ClientLibrary.REDIS_PY) {
      RelaxedTimeout.onLongWait(connection);
    }
  }

  /** Libraries that ask by default carry on without notifications after an error. */
  private Reply configure(Connection connection, List<byte[]> arguments) {
    List<String> words = arguments.stream().skip(SWITCH).map(Arguments::word).toList();
    if (words.equals(List.of("off"))) {
      onReset(connection);
      return Reply.OK;
    }
    EndpointType type = typeIn(words).orElse(null);
    if (type == null) {
      return Arguments.SYNTAX_ERROR;
    }
    if (connection.session().version() != RespVersion.RESP3) {
      return Arguments.error("maintenance notifications need RESP3; send HELLO 3 first");
    }
    if (type != EndpointType.NONE && notifies == Notifies.NO) {
      return Arguments.error(
          "maint-notifications is off, so only moving-endpoint-type none is supported");
    }
    if (cluster
        .ownNode()
        .filter(own -> type.suits(own.host(), connection.localAddress()))
        .isEmpty()) {
      return Arguments.error("the nodes advertise no address of this moving-endpoint-type");
    }
    connection.attribute(WANTED).set(new Wish(type, notifies, connection.session().context()));
    return Reply.OK;
  }

  private static Optional<EndpointType> typeIn(List<String> words) {
    if (words.equals(List.of("on"))) {
      return Optional.of(EndpointType.INTERNAL_IP);
    }
    return words.size() == 3 && words.subList(0, 2).equals(List.of("on", "moving-endpoint-type"))
        ? EndpointType.named(words.getLast())
        : Optional.empty();
  }

  /** Whether a client can be told to move. Cluster clients and Sentinels are not. Any thread. */
  public static boolean areWanted(Connection connection) {
    return wishOf(connection) != null;
  }

  private static @Nullable Wish wishOf(Connection connection) {
    Wish wish = connection.mode() == PortMode.PLAIN ? connection.attribute(WANTED).get() : null;
    return wish != null
            && (wish.type() == EndpointType.NONE
                || wish.notifies().includes(connection.session().libraryName()))
        ? wish
        : null;
  }

  /**
   * Whether a client wants MOVING, and would lose no more by it than by a closed connection. Any
   * thread.
   */
  static boolean areSafe(Connection connection) {
    Wish wish = wishOf(connection);
    if (wish == null) {
      return false;
    }
    ClientContext now = connection.session().context();
    return switch (ClientLibrary.of(connection)) {
      case LETTUCE -> true;
      case REDIS_PY ->
          !connection.session().isBlocked()
              && !RelaxedTimeout.hasWaitedLong(connection)
              && Subscriber.of(connection) == null;
      case GO_REDIS -> false;
      case NODE_REDIS, OTHER ->
          !connection.hasLastingState()
              && now.database() == wish.configured().database()
              && now.user().equals(wish.configured().user());
    };
  }

  /**
   * The MOVING for a client; null if it cannot use one.
   *
   * @param sequence the same for all connections of one decision, so that a pool acts once
   */
  static @Nullable Reply message(Connection connection, long sequence, ClusterNode to) {
    Wish wish = wishOf(connection);
    if (wish == null
        || connection.session().version() != RespVersion.RESP3
        || !wish.type().suits(to.host(), connection.localAddress())) {
      return null;
    }
    boolean named = wish.type() != EndpointType.NONE;
    return new Reply.Aggregate(
        Reply.Aggregate.Kind.PUSH,
        List.of(
            Reply.Bulk.of("MOVING"),
            Reply.number(sequence),
            Reply.number((named ? VALIDITY : validityWithoutAddress(connection)).toSeconds()),
            named ? Reply.Bulk.of(to.host() + ":" + to.ports().plain()) : Reply.NIL));
  }

  /** After a delay, Lettuce would close whichever connection it has by then. */
  private static Duration validityWithoutAddress(Connection connection) {
    return ClientLibrary.of(connection) == ClientLibrary.LETTUCE
        ? Duration.ZERO
        : VALIDITY_WITHOUT_ADDRESS;
  }
}
