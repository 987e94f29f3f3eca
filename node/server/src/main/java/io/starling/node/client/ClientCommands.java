package io.starling.node.client;

import static io.starling.node.client.connection.Arguments.SYNTAX_ERROR;
import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.Arguments.text;
import static io.starling.node.client.connection.Arguments.word;
import static io.starling.node.client.connection.ConnectionCommand.answering;

import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.connection.Session;
import io.starling.node.client.reply.ReplyMode;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.Ordering;
import io.starling.storage.id.FeatureLevel;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** CLIENT and its subcommands. */
final class ClientCommands {
  private static final int FIRST = 2;

  private ClientCommands() {}

  static Map<String, ConnectionCommand> all(NodeLevel level) {
    Map<String, ConnectionCommand> all = new TreeMap<>();
    all.put("client|id", answering((connection, arguments) -> Reply.number(connection.id())));
    all.put("client|getname", answering(ClientCommands::getName));
    all.put("client|setname", answering(ClientCommands::setName));
    all.put("client|setinfo", answering(ClientCommands::setInfo));
    all.put(
        "client|info",
        answering((connection, arguments) -> Reply.Bulk.of(ClientList.line(connection))));
    all.put("client|list", ClientList::list);
    all.put("client|kill", ClientList::kill);
    all.put("client|no-evict", answering(ClientCommands::accept));
    all.put(
        "client|no-touch",
        answering((connection, arguments) -> noTouch(level, connection, arguments)));
    all.put("client|reply", answering(ClientCommands::replyMode));
    all.put("client|levels", answering(ClientCommands::levels));
    all.put("client|ordering", answering(ClientCommands::ordering));
    return all;
  }

  private static Reply getName(Connection connection, List<byte[]> arguments) {
    String name = connection.session().name();
    return name.isEmpty() ? Reply.NIL : Reply.Bulk.of(name);
  }

  private static Reply setName(Connection connection, List<byte[]> arguments) {
    byte[] name = arguments.get(FIRST);
    if (!GreetingCommands.isName(name)) {
      return GreetingCommands.BAD_NAME;
    }
    connection.session().rename(text(name));
    return Reply.OK;
  }

  private static Reply setInfo(Connection connection, List<byte[]> arguments) {
    String attribute = word(arguments.get(FIRST));
    byte[] value = arguments.get(FIRST + 1);
    boolean isVersion = attribute.equals("lib-ver");
    if (!isVersion && !attribute.equals("lib-name")) {
      String shown = CommandErrors.echo(arguments.get(FIRST), 128);
      return error("Unrecognized option '" + shown + "'");
    }
    if (!GreetingCommands.isName(value)) {
      return error(attribute + " cannot contain spaces, newlines or special characters.");
    }
    if (isVersion) {
      connection.session().useLibraryVersion(text(value));
    } else {
      connection.session().useLibrary(text(value));
    }
    return Reply.OK;
  }

  /** {@code on} or {@code off}: some clients say it whenever they connect. */
  private static Reply accept(Connection connection, List<byte[]> arguments) {
    String wanted = word(arguments.get(FIRST));
    return wanted.equals("on") || wanted.equals("off") ? Reply.OK : SYNTAX_ERROR;
  }

  /** Below feature level 3 no forward can carry the flag. */
  private static Reply noTouch(NodeLevel level, Connection connection, List<byte[]> arguments) {
    Reply reply = accept(connection, arguments);
    Session session = connection.session();
    if (reply.equals(Reply.OK) && level.current() >= FeatureLevel.ELASTIC) {
      session.setContext(session.context().touching(word(arguments.get(FIRST)).equals("off")));
    }
    return reply;
  }

  private static Reply replyMode(Connection connection, List<byte[]> arguments) {
    Optional<ReplyMode> mode = named(ReplyMode.values(), word(arguments.get(FIRST)));
    mode.ifPresent(connection::setReplyMode);
    return mode.isPresent() ? Reply.OK : SYNTAX_ERROR;
  }

  /** {@code CLIENT LEVELS [WRITE quorum|one|all] [READ primary|one]}; without options: which. */
  private static Reply levels(Connection connection, List<byte[]> arguments) {
    Levels levels = connection.session().levels();
    if (arguments.size() % 2 != 0) {
      return SYNTAX_ERROR;
    }
    for (int i = FIRST; i < arguments.size(); i += 2) {
      Optional<Levels> changed =
          withLevel(levels, word(arguments.get(i)), word(arguments.get(i + 1)));
      if (changed.isEmpty()) {
        return SYNTAX_ERROR;
      }
      levels = changed.get();
    }
    if (arguments.size() == FIRST) {
      return new Reply.Pairs(
          List.of(
              Reply.Bulk.of("write"),
              Reply.Bulk.of(name(levels.write())),
              Reply.Bulk.of("read"),
              Reply.Bulk.of(name(levels.read()))));
    }
    connection.session().ask(levels);
    return Reply.OK;
  }

  /** {@code CLIENT ORDERING [default|strict]}; without an argument: which. */
  private static Reply ordering(Connection connection, List<byte[]> arguments) {
    if (arguments.size() == FIRST) {
      return Reply.Bulk.of(connection.session().ordering().word());
    }
    Optional<Ordering> wanted = Ordering.named(word(arguments.get(FIRST)));
    if (wanted.isEmpty() || arguments.size() > FIRST + 1) {
      return SYNTAX_ERROR;
    }
    connection.session().setOrdering(wanted.get());
    return Reply.OK;
  }

  private static Optional<Levels> withLevel(Levels levels, String kind, String level) {
    return switch (kind) {
      case "write" ->
          named(WriteLevel.values(), level).map(write -> new Levels(write, levels.read()));
      case "read" -> named(ReadLevel.values(), level).map(read -> new Levels(levels.write(), read));
      default -> Optional.empty();
    };
  }

  private static <E extends Enum<E>> Optional<E> named(E[] values, String wanted) {
    return Arrays.stream(values).filter(value -> name(value).equals(wanted)).findFirst();
  }

  private static String name(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
