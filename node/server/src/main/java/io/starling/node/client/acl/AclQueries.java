package io.starling.node.client.acl;

import static io.starling.node.client.connection.Arguments.error;
import static io.starling.node.client.connection.Arguments.text;
import static io.starling.node.client.connection.ConnectionCommand.answering;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.starling.node.acl.AccessControl;
import io.starling.node.acl.AclLog;
import io.starling.node.acl.AclSelector;
import io.starling.node.acl.AclUser;
import io.starling.node.acl.AclUsers;
import io.starling.node.acl.Denial;
import io.starling.node.client.connection.Arguments;
import io.starling.node.client.connection.ConnectionCommand;
import io.starling.node.client.server.CommandCatalogue;
import io.starling.node.command.Command;
import io.starling.node.command.CommandErrors;
import io.starling.node.command.argument.Ascii;
import io.starling.node.command.argument.Doubles;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.AclCategory;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** The subcommands of ACL that change no user. */
final class AclQueries {
  private static final int FIRST = 2;
  private static final int ECHOED_BYTES_MAX = 128;
  private static final int PASSWORD_BITS_DEFAULT = 256;
  private static final int PASSWORD_BITS_MAX = 4_096;
  private static final int LOG_COUNT_DEFAULT = 10;

  private final SecureRandom random = new SecureRandom();
  private final AccessControl access;

  AclQueries(AccessControl access) {
    this.access = access;
  }

  Map<String, ConnectionCommand> all() {
    return Map.of(
        "acl|whoami",
            answering((connection, arguments) -> bulk(connection.session().context().user())),
        "acl|users", answering((connection, arguments) -> array(access.users().names())),
        "acl|list", answering((connection, arguments) -> list()),
        "acl|getuser", answering((connection, arguments) -> getUser(text(arguments.get(FIRST)))),
        "acl|dryrun", answering((connection, arguments) -> dryRun(arguments)),
        "acl|cat", withOptionalArgument(AclQueries::categories, AclQueries::category),
        "acl|genpass",
            withOptionalArgument(
                () -> password(PASSWORD_BITS_DEFAULT), bits -> withInteger(bits, this::password)),
        "acl|log",
            ConnectionCommand.inOrder(
                withOptionalArgument(() -> log(LOG_COUNT_DEFAULT), this::logOrReset)));
  }

  private static ConnectionCommand withOptionalArgument(
      Supplier<Reply> without, Function<byte[], Reply> with) {
    return answering((connection, arguments) ->
        switch (arguments.size() - FIRST) {
          case 0 -> without.get();
          case 1 -> with.apply(arguments.get(FIRST));
          default ->
              error(
                  "unknown subcommand or wrong number of arguments for "
                      + quoted(arguments.get(1))
                      + ". Try ACL HELP.");
        });
  }

  private static Reply withInteger(byte[] argument, LongFunction<Reply> command) {
    OptionalLong number = Arguments.integer(argument);
    return number.isEmpty() ? Arguments.NOT_AN_INTEGER : command.apply(number.getAsLong());
  }

  private Reply list() {
    return array(access.users().lines());
  }

  private Reply getUser(String name) {
    AclUser user = access.users().get(name);
    if (user == null) {
      return Reply.NIL;
    }
    List<Reply> fields =
        new ArrayList<>(
            List.of(
                bulk("flags"),
                new Reply.Aggregate(Reply.Aggregate.Kind.SET, array(user.flags()).items()),
                bulk("passwords"),
                array(user.passwords().hashes())));
    fields.addAll(fields(user.selectors().getFirst()));
    fields.add(bulk("selectors"));
    fields.add(
        new Reply.Array(
            user.selectors().stream()
                .skip(1)
                .<Reply>map(selector -> new Reply.Pairs(fields(selector)))
                .toList()));
    return new Reply.Pairs(fields);
  }

  private static List<Reply> fields(AclSelector selector) {
    return List.of(
        bulk("commands"), bulk(String.join(" ", selector.commandRules())),
        bulk("keys"), bulk(String.join(" ", selector.keyRules())),
        bulk("channels"), bulk(String.join(" ", selector.channelRules())));
  }

  private Reply dryRun(List<byte[]> arguments) {
    AclUsers users = access.users();
    String name = text(arguments.get(FIRST));
    if (users.get(name) == null) {
      return error("User " + quoted(arguments.get(FIRST)) + " not found");
    }
    List<byte[]> call = arguments.subList(FIRST + 1, arguments.size());
    Command command = CommandCatalogue.resolve(call);
    if (command == null) {
      return error("Command " + quoted(call.getFirst()) + " not found");
    }
    if (!command.accepts(call.size())) {
      return CommandErrors.wrongArgumentCount(command);
    }
    Denial denial = users.check(name, command, call);
    return denial == null ? Reply.OK : bulk(denial.textInDryRun());
  }

  private static Reply categories() {
    return array(Arrays.stream(AclCategory.values()).map(AclCategory::redisName).toList());
  }

  private static Reply category(byte[] name) {
    return AclCategory.named(text(name))
        .map(CommandCatalogue::namesIn)
        .orElseGet(() -> error("Unknown category " + quoted(name)));
  }

  private Reply password(long bits) {
    if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
      return error(
          "ACL GENPASS argument must be the number of bits for the output password, a positive"
              + " number up to "
              + PASSWORD_BITS_MAX);
    }
    byte[] bytes = new byte[Math.ceilDiv((int) bits, Byte.SIZE)];
    random.nextBytes(bytes);
    return bulk(HexFormat.of().formatHex(bytes).substring(0, Math.ceilDiv((int) bits, 4)));
  }

  private Reply logOrReset(byte[] argument) {
    if (Ascii.spells(argument, "reset")) {
      access.log().clear();
      return Reply.OK;
    }
    return withInteger(argument, this::log);
  }

  private Reply log(long count) {
    return new Reply.Array(access.log().latest(count).stream().map(this::describe).toList());
  }

  private Reply describe(AclLog.Item item) {
    AclLog.Attempt attempt = item.attempt();
    return new Reply.Pairs(
        List.of(
            bulk("count"),
            Reply.number(item.count()),
            bulk("reason"),
            bulk(attempt.reason().redisName()),
            bulk("context"),
            bulk(attempt.context()),
            bulk("object"),
            bulk(attempt.object()),
            bulk("username"),
            bulk(attempt.user()),
            bulk("age-seconds"),
            Doubles.reply(access.log().ageSeconds(item)),
            bulk("client-info"),
            bulk(item.client()),
            bulk("entry-id"),
            Reply.number(item.id()),
            bulk("timestamp-created"),
            Reply.number(item.createdMillis()),
            bulk("timestamp-last-updated"),
            Reply.number(item.atMillis())));
  }

  private static String quoted(byte[] argument) {
    return "'" + CommandErrors.echo(argument, ECHOED_BYTES_MAX) + "'";
  }

  private static Reply.Array array(List<String> texts) {
    return new Reply.Array(texts.stream().map(AclQueries::bulk).toList());
  }

  private static Reply bulk(String text) {
    return new Reply.Bulk(text.getBytes(ISO_8859_1));
  }
}
