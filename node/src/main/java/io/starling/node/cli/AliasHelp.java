package io.starling.node.cli;

import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Lists an option's long names as declared, preferred name first; picocli sorts them by length. */
final class AliasHelp extends Help {
  private static final int LONG_NAMES_COLUMN = 3;

  AliasHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  @Override
  public IOptionRenderer createDefaultOptionRenderer() {
    IOptionRenderer standard = super.createDefaultOptionRenderer();
    return (option, labels, colors) -> {
      Ansi.Text[][] rows = standard.render(option, labels, colors);
      List<String> names =
          Arrays.stream(option.names()).filter(name -> name.startsWith("--")).toList();
      if (names.size() > 1 && !option.negatable()) {
        Ansi.Text label =
            labels.renderParameterLabel(option, colors.ansi(), colors.optionParamStyles());
        rows[0][LONG_NAMES_COLUMN] = colors.optionText(String.join(", ", names)).concat(label);
      }
      return rows;
    };
  }
}
