package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.Arguments.integer;
import static io.starling.node.client.connection.Arguments.text;
import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.PortMode;
import io.starling.node.client.connection.Session;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.client.server.InfoReport;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.keyspace.Databases;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.RespVersion;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a client says when it comes and goes: AUTH, HELLO, SELECT, PING, ECHO, RESET, QUIT. */
final class GreetingCommands {
  static final Reply BAD_NAME =
      error("Client names cannot contain spaces, newlines or special characters.");

  private static final byte[] DEFAULT_USER = "default".getBytes(StandardCharsets.US_ASCII);
  private static final Duration WRONG_PASSWORD_DELAY = Duration.ofMillis(50);
  private static final int DELAY_DOUBLINGS_MAX = 5;

  private static final Reply WRONG_PASSWORD =
      Reply.failure(ErrorCode.WRONGPASS, "invalid username-password pair or user is disabled.");
  private static final Reply NO_PASSWORD_SET =
      error(
          "AUTH <password> called without any password configured for the default user."
              + " Are you sure your configuration is correct?");
  private static final Reply HELLO_WITHOUT_AUTH =
      Reply.failure(
          ErrorCode.NOAUTH,
          "HELLO must be called with the client already authenticated, otherwise the HELLO <proto>"
              + " AUTH <user> <pass> option can be used to authenticate the client and select the"
              + " RESP protocol version at the same time");
  private static final Reply PONG = new Reply.Status("PONG");
  private static final Reply RESET = new Reply.Status("RESET");

  private final PortMode mode;

  GreetingCommands(PortMode mode) {
    this.mode = mode;
  }

  Map<String, ConnectionCommand> all() {
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put("ping", answering(GreetingCommands::ping));
    all.put("echo", answering((connection, arguments) -> new Reply.Bulk(arguments.get(1))));
    all.put("auth", GreetingCommands::auth);
    all.put("hello", this::hello);
    all.put("select", answering(this::select));
    all.put("quit", answering(GreetingCommands::quit));
    all.put("reset", answering(GreetingCommands::reset));
    return all;
  }

  private static Reply ping(Connection connection, List<byte[]> arguments) {
    if (arguments.size() <= 2 && Subscriber.isRestricted(connection)) {
      byte[] message = arguments.size() == 2 ? arguments.get(1) : new byte[0];
      return Reply.array(Reply.Bulk.of("pong"), new Reply.Bulk(message));
    }
    return switch (arguments.size()) {
      case 1 -> PONG;
      case 2 -> new Reply.Bulk(arguments.get(1));
      default -> error("wrong number of arguments for 'ping' command");
    };
  }

  private static Reply quit(Connection connection, List<byte[]> arguments) {
    connection.end();
    return Reply.OK;
  }

  private static Reply reset(Connection connection, List<byte[]> arguments) {
    connection.reset();
    return RESET;
  }

  private Reply select(Connection connection, List<byte[]> arguments) {
    if (mode == PortMode.CLUSTER && integer(arguments.get(1)).orElse(0) != 0) {
      return error("SELECT is not allowed in cluster mode");
    }
    try {
      Session session = connection.session();
      session.setContext(session.context().withDatabase(Databases.parseIndex(arguments.get(1))));
      return Reply.OK;
    } catch (RefusedException refused) {
      return error(refused.text());
    }
  }

  private static void auth(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    if (arguments.size() > 3) {
      reply.receive(Arguments.SYNTAX_ERROR);
      return;
    }
    boolean userGiven = arguments.size() == 3;
    if (!userGiven && !connection.settings().credentials().defaultHasPassword()) {
      reply.receive(NO_PASSWORD_SET);
      return;
    }
    byte[] user = userGiven ? arguments.get(1) : DEFAULT_USER;
    if (authenticate(connection, user, arguments.getLast())) {
      reply.receive(Reply.OK);
    } else {
      refuseSlowly(connection, reply);
    }
  }

  private static boolean authenticate(Connection connection, byte[] user, byte[] password) {
    boolean right = connection.settings().credentials().accept(user, password);
    if (right) {
      connection.session().authenticate(text(user));
    } else {
      connection.reportWrongPassword(text(user));
    }
    return right;
  }

  /** Whoever guesses waits, twice as long each time, and can have nothing else in flight. */
  private static void refuseSlowly(Connection connection, ReplyReceiver reply) {
    int attempts = connection.session().failAttempt();
    int doublings = Math.min(attempts - 1, DELAY_DOUBLINGS_MAX);
    connection.holdUntilAnswered();
    connection.schedule(
        () -> reply.receive(WRONG_PASSWORD), WRONG_PASSWORD_DELAY.multipliedBy(1L << doublings));
  }

  private void hello(Connection connection, List<byte[]> arguments, ReplyReceiver reply) {
    switch (HelloRequest.parse(arguments)) {
      case HelloRequest.Refused refused -> reply.receive(refused.reply());
      case HelloRequest.Accepted accepted -> {
        Session session = connection.session();
        if (accepted.user() != null
            && accepted.password() != null
            && !authenticate(connection, accepted.user(), accepted.password())) {
          refuseSlowly(connection, reply);
        } else if (!session.authenticated()) {
          reply.receive(HELLO_WITHOUT_AUTH);
        } else {
          accepted.name().ifPresent(session::rename);
          accepted.version().ifPresent(session::speak);
          reply.receive(greeting(connection));
        }
      }
    }
  }

  private Reply greeting(Connection connection) {
    RespVersion version = connection.session().version();
    List<Reply> fields =
        List.of(
            Reply.Bulk.of("server"),
            Reply.Bulk.of("redis"),
            Reply.Bulk.of("version"),
            Reply.Bulk.of(InfoReport.REDIS_VERSION),
            Reply.Bulk.of("proto"),
            Reply.number(version.number()),
            Reply.Bulk.of("id"),
            Reply.number(connection.id()),
            Reply.Bulk.of("mode"),
            Reply.Bulk.of(mode.redisName()),
            Reply.Bulk.of("role"),
            Reply.Bulk.of(role()),
            Reply.Bulk.of("modules"),
            new Reply.Array(List.of()));
    String zone = connection.settings().zone();
    List<Reply> place =
        zone.isEmpty()
            ? List.of()
            : List.of(Reply.Bulk.of("availability_zone"), Reply.Bulk.of(zone));
    return new Reply.Pairs(Stream.concat(fields.stream(), place.stream()).toList());
  }

  private String role() {
    return switch (mode) {
      case PLAIN, CLUSTER -> "master";
      case REPLICA -> "replica";
      case SENTINEL -> "sentinel";
    };
  }

  /** Whether a name keeps to what CLIENT LIST can show. */
  static boolean isName(byte[] name) {
    return text(name).chars().allMatch(character -> character >= '!' && character <= '~');
  }
}
