package io.starling.node.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * {@code --json}. The option is built in code, because an annotation would give it the same
 * description in every command. Picocli allows no mixin in an argument group, so a command in which
 * it excludes another option declares its own.
 */
public final class JsonOption {
  private static final int UNORDERED = -1;

  private final OptionSpec option;

  public JsonOption() {
    this("Print JSON.");
  }

  public JsonOption(String description) {
    this(description, UNORDERED);
  }

  /**
   * @param order its position in the help
   */
  public JsonOption(String description, int order) {
    this.option =
        OptionSpec.builder("--json")
            .type(boolean.class)
            .initialValue(false)
            .description(description)
            .order(order)
            .build();
  }

  @Spec
  void addTo(CommandSpec mixin) {
    mixin.addOption(option);
  }

  public boolean isSet() {
    return Boolean.TRUE.equals(option.getValue());
  }
}
