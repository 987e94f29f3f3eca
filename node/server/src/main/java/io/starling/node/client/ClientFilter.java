package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.SYNTAX_ERROR;
import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.Arguments.integer;
import static io.starling.node.client.connection.Arguments.text;
import static io.starling.node.client.connection.Arguments.word;

import io.starling.node.client.connection.Connection;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.reply.Reply;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The connections that CLIENT KILL or CLIENT LIST means. */
sealed interface ClientFilter {
  List<String> TYPES = List.of("normal", "master", "replica", "slave", "pubsub");

  /** Understood. */
  record Accepted(Predicate<Connection> matches) implements ClientFilter {}

  /** Not understood. */
  record Refused(Reply reply) implements ClientFilter {}

  /** Pairs as for CLIENT KILL, or a list of ids. */
  static ClientFilter ofList(List<byte[]> arguments, Connection caller) {
    if (arguments.size() < 4 || !word(arguments.get(2)).equals("id")) {
      return ofPairs(arguments, caller, /* skipsCaller= */ false);
    }
    Set<Long> ids = new TreeSet<>();
    for (byte[] id : arguments.subList(3, arguments.size())) {
      OptionalLong number = integer(id);
      if (number.isEmpty()) {
        return new Refused(error("Invalid client ID"));
      }
      ids.add(number.getAsLong());
    }
    return new Accepted(other -> ids.contains(other.id()));
  }

  /** An address, or pairs, which spare the caller unless it says {@code SKIPME no}. */
  static ClientFilter ofKill(List<byte[]> arguments, Connection caller) {
    if (arguments.size() == 3) {
      String address = text(arguments.get(2));
      return new Accepted(other -> address(other.remoteAddress()).equals(address));
    }
    return ofPairs(arguments, caller, /* skipsCaller= */ true);
  }

  private static ClientFilter ofPairs(
      List<byte[]> arguments, Connection caller, boolean skipsCaller) {
    if (arguments.size() % 2 != 0) {
      return new Refused(SYNTAX_ERROR);
    }
    Predicate<Connection> matches = other -> true;
    boolean skipCaller = skipsCaller;
    for (int i = 2; i < arguments.size(); i += 2) {
      String kind = word(arguments.get(i));
      byte[] value = arguments.get(i + 1);
      if (kind.equals("id") && integer(value).orElse(0) <= 0) {
        return new Refused(error("client-id should be greater than 0"));
      }
      if (kind.equals("type") && !TYPES.contains(word(value))) {
        return new Refused(error("Unknown client type '" + CommandErrors.echo(value, 128) + "'"));
      }
      if (kind.equals("skipme") && (word(value).equals("yes") || word(value).equals("no"))) {
        skipCaller = word(value).equals("yes");
        continue;
      }
      Optional<Predicate<Connection>> one = one(kind, value);
      if (one.isEmpty()) {
        return new Refused(SYNTAX_ERROR);
      }
      matches = matches.and(one.get());
    }
    return new Accepted(skipCaller ? matches.and(other -> other.id() != caller.id()) : matches);
  }

  private static Optional<Predicate<Connection>> one(String kind, byte[] value) {
    OptionalLong number = integer(value);
    String word = word(value);
    return Optional.ofNullable(
        switch (kind) {
          case "id" -> other -> other.id() == number.orElse(0);
          case "addr" -> other -> address(other.remoteAddress()).equals(word);
          case "laddr" -> other -> address(other.localAddress()).equals(word);
          case "type" -> other -> word.equals(Subscriber.clientType(other));
          case "user" -> other -> other.session().context().user().equals(text(value));
          case "maxage" ->
              number.isEmpty()
                  ? null
                  : other -> other.clock().ageSeconds(other.nanoTime()) >= number.getAsLong();
          case "idle" ->
              number.isEmpty()
                  ? null
                  : other -> other.clock().idleSeconds(other.nanoTime()) >= number.getAsLong();
          case "name" -> other -> other.session().name().equals(text(value));
          default -> null;
        });
  }

  /** The form {@code ip:port} of CLIENT LIST. */
  static String address(SocketAddress address) {
    return address instanceof InetSocketAddress internet
        ? internet.getAddress().getHostAddress() + ':' + internet.getPort()
        : String.valueOf(address);
  }
}
