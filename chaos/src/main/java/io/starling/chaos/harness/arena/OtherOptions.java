package io.starling.chaos.harness.arena;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Who gives an option expects it to matter: where it would not, it is refused. */
public final class OtherOptions {
  private OtherOptions() {}

  /**
   * @param mode the option beside which only some others mean anything
   * @param allowed the long names of those
   * @throws ParameterException if another one was given
   */
  public static void refuse(CommandSpec spec, String mode, List<String> allowed) {
    for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
      String name = given.longestName();
      if (!name.equals(mode) && !allowed.contains(name)) {
        throw new ParameterException(
            spec.commandLine(),
            "%s cannot be used with %s, which accepts only %s"
                .formatted(name, mode, String.join(", ", allowed)));
      }
    }
  }
}
