package io.starling.node.client.server;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.Glob;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.spec.AclCategory;
import io.starling.node.command.spec.KeySpec;
import io.starling.node.command.spec.Keys;
import io.starling.node.command.table.CommandTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** COMMAND and its subcommands: the command table as clients read it when they connect. */
public final class CommandCatalogue {
  private static final int FIRST = 2;
  private static final Reply NONE = new Reply.Array(List.of());

  private static final List<Reply> BY_ID =
      CommandTable.byId().stream().map(CommandCatalogue::describe).toList();

  /** Many clients ask for it on every connection. */
  private static final Reply ALL =
      new Reply.Array(CommandTable.all().stream().map(command -> BY_ID.get(command.id())).toList());

  private CommandCatalogue() {}

  /** Reply of COMMAND: everything. */
  public static Reply all() {
    return ALL;
  }

  /** Reply of COMMAND COUNT. */
  public static Reply count() {
    return Reply.number(CommandTable.all().size());
  }

  /** Reply of COMMAND INFO: the commands named, nil for an unknown one; without names all. */
  public static Reply info(List<byte[]> arguments) {
    if (arguments.size() == FIRST) {
      return all();
    }
    List<Reply> rows = new ArrayList<>();
    for (byte[] name : arguments.subList(FIRST, arguments.size())) {
      Command command = named(name);
      rows.add(command == null ? Reply.NIL : BY_ID.get(command.id()));
    }
    return new Reply.Array(rows);
  }

  /** Reply of COMMAND DOCS: the commands named that exist; without names all. */
  public static Reply docs(List<byte[]> arguments) {
    List<Reply> pairs = new ArrayList<>();
    if (arguments.size() == FIRST) {
      CommandTable.all().forEach(command -> addDocs(command, pairs));
    }
    for (byte[] name : arguments.subList(FIRST, arguments.size())) {
      Command command = named(name);
      if (command != null) {
        addDocs(command, pairs);
      }
    }
    return new Reply.Pairs(pairs);
  }

  /** Reply of COMMAND LIST, with FILTERBY MODULE, ACLCAT or PATTERN. */
  public static Reply list(List<byte[]> arguments) {
    if (arguments.size() == FIRST) {
      return names(command -> true);
    }
    if (arguments.size() != FIRST + 3 || !word(arguments.get(FIRST)).equals("filterby")) {
      return syntaxError();
    }
    return switch (word(arguments.get(FIRST + 1))) {
      case "pattern" -> namesLike(word(arguments.get(FIRST + 2)));
      case "aclcat" ->
          AclCategory.named(word(arguments.get(FIRST + 2)))
              .map(CommandCatalogue::namesIn)
              .orElse(NONE);
      case "module" -> NONE;
      default -> syntaxError();
    };
  }

  /** Reply of COMMAND GETKEYS and GETKEYSANDFLAGS. The keys are found as for routing. */
  public static Reply getKeys(List<byte[]> arguments) {
    List<byte[]> inner = arguments.subList(FIRST, arguments.size());
    Command command = resolve(inner);
    if (command == null) {
      return error("Invalid command specified");
    }
    if (command.keys().specs().isEmpty() || command.is(CommandFlag.PUBSUB)) {
      return error("The command has no key arguments");
    }
    if (!command.accepts(inner.size())) {
      return error("Invalid number of arguments specified for command");
    }
    boolean withFlags = word(arguments.get(1)).equals("getkeysandflags");
    List<Reply> keys = new ArrayList<>();
    for (byte[] key : command.keys().keysOf(inner)) {
      Reply name = new Reply.Bulk(key);
      keys.add(
          withFlags
              ? Reply.array(name, command.keys().usageOf(inner, keys.size()).toReply())
              : name);
    }
    return keys.isEmpty() && !command.is(CommandFlag.NO_MANDATORY_KEYS)
        ? error("Invalid arguments specified for command")
        : new Reply.Array(keys);
  }

  /** The command or subcommand of a call; null if there is none. */
  public static @Nullable Command resolve(List<byte[]> call) {
    Command command = CommandTable.find(call.getFirst());
    return command != null && command.isContainer() && call.size() > 1
        ? command.subcommand(call.get(1))
        : command;
  }

  public static Reply namesIn(AclCategory category) {
    return names(command -> command.categories().contains(category));
  }

  private static Reply namesLike(String pattern) {
    Glob glob = Glob.of(pattern.getBytes(StandardCharsets.UTF_8));
    return names(command -> glob.matches(command.name().getBytes(StandardCharsets.UTF_8)));
  }

  private static Reply names(Predicate<Command> wanted) {
    return new Reply.Array(
        CommandTable.byId().stream()
            .filter(wanted)
            .<Reply>map(command -> Reply.Bulk.of(command.name()))
            .toList());
  }

  private static @Nullable Command named(byte[] name) {
    String whole = word(name);
    int bar = whole.indexOf('|');
    if (bar < 0) {
      return CommandTable.find(name);
    }
    Command container = CommandTable.find(whole.substring(0, bar).getBytes(StandardCharsets.UTF_8));
    if (container == null) {
      return null;
    }
    return container.subcommand(whole.substring(bar + 1).getBytes(StandardCharsets.UTF_8));
  }

  /** The ten fields of Redis 7. */
  private static Reply describe(Command command) {
    Keys keys = command.keys();
    return Reply.array(
        Reply.Bulk.of(command.name()),
        Reply.number(command.arity()),
        set(command.flags().stream().map(flag -> new Reply.Status(flag.redisName()))),
        Reply.number(keys.first()),
        Reply.number(keys.last()),
        Reply.number(keys.step()),
        set(
            command.categories().stream()
                .map(category -> new Reply.Status("@" + category.redisName()))),
        set(command.description().tips().stream().map(tip -> Reply.Bulk.of(tip.redisName()))),
        set(keys.specs().stream().map(KeySpec::toReply)),
        command.isContainer()
            ? new Reply.Array(
                command.subcommands().stream().map(CommandCatalogue::describe).toList())
            : set(Stream.empty()));
  }

  private static Reply set(Stream<? extends Reply> items) {
    return new Reply.Aggregate(Reply.Aggregate.Kind.SET, List.copyOf(items.toList()));
  }

  private static void addDocs(Command command, List<Reply> pairs) {
    List<Reply> docs = new ArrayList<>();
    docs.add(Reply.Bulk.of("summary"));
    docs.add(Reply.Bulk.of(command.description().summary()));
    docs.add(Reply.Bulk.of("since"));
    docs.add(Reply.Bulk.of(command.description().since()));
    docs.add(Reply.Bulk.of("group"));
    docs.add(Reply.Bulk.of(command.description().group().redisName()));
    if (!command.description().syntax().isEmpty()) {
      docs.add(Reply.Bulk.of("arguments"));
      docs.add(ArgumentDocs.of(command));
    }
    if (command.isContainer()) {
      List<Reply> subcommands = new ArrayList<>();
      command.subcommands().forEach(subcommand -> addDocs(subcommand, subcommands));
      docs.add(Reply.Bulk.of("subcommands"));
      docs.add(new Reply.Pairs(subcommands));
    }
    pairs.add(Reply.Bulk.of(command.name()));
    pairs.add(new Reply.Pairs(docs));
  }

  private static String word(byte[] argument) {
    return new String(argument, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT);
  }

  private static Reply syntaxError() {
    return error("syntax error");
  }

  private static Reply error(String text) {
    return Reply.failure(ErrorCode.ERR, text);
  }
}
