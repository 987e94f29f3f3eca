package io.starling.node.command;

import io.starling.node.command.table.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Draws commands from templates, one a line. A word {@code a|b} is one of its choices, a part in
 * square brackets is there half of the time, and placeholders are up to the test. About one command
 * in eight is damaged.
 */
public final class CommandTemplates {
  private static final Pattern OPTIONAL = Pattern.compile(" \\[([^\\]]*)]");

  /** Tests set the key {@code string}, so that it also causes WRONGTYPE. */
  private static final List<String> BAD_WORDS =
      List.of("string", "string", "", "-1", "0", "nan", "(", "99999999999999999999");

  private final List<String> templates;
  private final Random random;
  private final UnaryOperator<String> placeholders;

  public CommandTemplates(String lines, Random random, UnaryOperator<String> placeholders) {
    this.templates = lines.lines().toList();
    this.random = random;
    this.placeholders = placeholders;
  }

  public List<byte[]> next() {
    String template =
        OPTIONAL.matcher(any(templates)).replaceAll(part -> random.nextBoolean() ? " $1" : "");
    List<String> words = new ArrayList<>();
    for (String word : template.split(" ", -1)) {
      words.add(placeholders.apply(any(List.of(word.split("\\|", -1)))));
    }
    // The name of a subcommand is checked before a command reaches a segment.
    int names =
        Objects.requireNonNull(CommandTable.find(Words.bytes(words.getFirst()))).isContainer()
            ? 2
            : 1;
    int place = random.nextInt(names, words.size());
    switch (random.nextInt(32)) {
      case 0 -> words.removeLast();
      case 1 -> words.add(words.get(place));
      case 2, 3 -> words.set(place, any(BAD_WORDS));
      default -> {}
    }
    return words.stream().map(Words::bytes).toList();
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
