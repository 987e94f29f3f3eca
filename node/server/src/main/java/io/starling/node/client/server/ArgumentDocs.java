package io.starling.node.client.server;

import io.starling.node.command.Command;
import io.starling.node.command.Row;
import io.starling.node.command.reply.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the syntax of a command, as {@link Row#syntax} describes it, into the arguments of COMMAND
 * DOCS.
 */
public final class ArgumentDocs {
  private static final Pattern WORD = Pattern.compile("<[^>]*>|[\\[\\]()|]|[^\\s\\[\\]()|]+");
  private static final String KEYWORD = "pure-token";

  private static final class Argument {
    private final String name;
    private final String type;
    private final List<Argument> parts;
    private final Set<String> flags = new LinkedHashSet<>();
    private String token = "";

    Argument(String name, String type, List<Argument> parts) {
      this.name = name;
      this.type = type;
      this.parts = parts;
    }
  }

  private final Deque<String> words = new ArrayDeque<>();
  private final int keySpecs;
  private int keys;

  private ArgumentDocs(Command command) {
    WORD.matcher(command.description().syntax()).results().forEach(word -> words.add(word.group()));
    keySpecs = command.keys().specs().size();
  }

  static Reply of(Command command) {
    ArgumentDocs docs = new ArgumentDocs(command);
    List<Argument> arguments = docs.sequence();
    if (!docs.words.isEmpty()) {
      throw new IllegalArgumentException(
          "the syntax of " + command.name() + " has a stray " + docs.words.peek());
    }
    return docs.describe(arguments);
  }

  /** The syntax as HELP shows it. */
  public static String withoutTypes(String syntax) {
    return syntax.replaceAll(":\\w+>", ">");
  }

  private List<Argument> sequence() {
    List<Argument> items = new ArrayList<>();
    while (!words.isEmpty() && !"])|".contains(words.element())) {
      String word = words.remove();
      if (word.equals("...")) {
        items.getLast().flags.add("multiple");
      } else {
        items.add(item(word));
      }
    }
    return items;
  }

  private Argument item(String word) {
    if (word.equals("[") || word.equals("(")) {
      List<Argument> choices = new ArrayList<>();
      do {
        choices.add(join("block", sequence()));
      } while (words.remove().equals("|"));
      Argument group = join("oneof", choices);
      if (word.equals("[")) {
        group.flags.add("optional");
      }
      if (!group.token.isEmpty() && "...".equals(words.peek())) {
        group.flags.add("multiple_token");
      }
      return group;
    }
    if (word.startsWith("<")) {
      return value(word);
    }
    Argument keyword =
        !words.isEmpty() && words.element().startsWith("<")
            ? value(words.remove())
            : new Argument(word.toLowerCase(Locale.ROOT), KEYWORD, List.of());
    keyword.token = word;
    return keyword;
  }

  private static Argument value(String word) {
    String[] nameAndType = word.substring(1, word.length() - 1).split(":", -1);
    String type =
        switch (nameAndType[nameAndType.length - 1]) {
          case "key" -> "key";
          case "pattern" -> "pattern";
          case "int" -> "integer";
          case "float" -> "double";
          default -> "string";
        };
    return new Argument(nameAndType[0], type, List.of());
  }

  private static Argument join(String type, List<Argument> parts) {
    return parts.size() == 1
        ? parts.getFirst()
        : new Argument(
            parts.stream().map(part -> part.name).collect(Collectors.joining("_")), type, parts);
  }

  private Reply describe(List<Argument> arguments) {
    return new Reply.Array(arguments.stream().map(this::describe).toList());
  }

  private Reply describe(Argument argument) {
    List<Reply> pairs = new ArrayList<>();
    BiConsumer<String, Reply> field =
        (name, value) -> Collections.addAll(pairs, Reply.Bulk.of(name), value);
    field.accept("name", Reply.Bulk.of(argument.name));
    field.accept("type", Reply.Bulk.of(argument.type));
    if (argument.type.equals("key") && keySpecs > 0) {
      field.accept("key_spec_index", Reply.number(keys++ == 0 ? 0 : keySpecs - 1));
    }
    if (!argument.token.isEmpty()) {
      field.accept("token", Reply.Bulk.of(argument.token));
    }
    if (!argument.flags.isEmpty()) {
      field.accept(
          "flags",
          new Reply.Aggregate(
              Reply.Aggregate.Kind.SET,
              argument.flags.stream().<Reply>map(Reply.Status::new).toList()));
    }
    if (!argument.parts.isEmpty()) {
      field.accept("arguments", describe(argument.parts));
    }
    return new Reply.Pairs(pairs);
  }
}
