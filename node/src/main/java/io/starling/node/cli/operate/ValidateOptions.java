package io.starling.node.cli.operate;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.input.InputException;
import io.starling.node.input.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --validate} of a plan, and what belongs to it. */
final class ValidateOptions {
  private static final int PLAN_BYTES_MAX = 32 << 20;

  @Option(
      names = "--validate",
      required = true,
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "FILE",
      description = "Simulate this plan, or the current one, under faults.")
  private String file = "";

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "30",
      description = "Number of runs, each with different faults. Default: ${DEFAULT-VALUE}.")
  private int seeds = 30;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      description = "Random seed of the first run. Default: ${DEFAULT-VALUE}.")
  private long first = 1;

  /** The text of the plan file; empty if none was named. */
  Optional<String> plan() throws CommandFailedException {
    try {
      if (file.isEmpty()) {
        return Optional.empty();
      }
      String text = TextFile.read(Path.of(file), PLAN_BYTES_MAX);
      if (text.isBlank()) {
        throw new InputException(Path.of(file), "the file is empty");
      }
      return Optional.of(text);
    } catch (IOException e) {
      throw new CommandFailedException(
          "could not read %s; `starling plan --json` prints such a plan".formatted(e.getMessage()));
    }
  }

  int seeds() {
    return seeds;
  }

  long first() {
    return first;
  }
}
