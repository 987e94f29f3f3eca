package io.starling.chaos.harness.arena;

import io.starling.chaos.harness.process.TemporaryDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base of the commands that print progress and then a result, as text or JSON. */
@Command(
    mixinStandardHelpOptions = true,
    sortOptions = false,
    preprocessor = ScenarioCommand.NameComesFirst.class)
public abstract class ScenarioCommand implements Callable<Integer> {
  protected static final String SEED_HELP =
      "Seed for faults and requests; timing still varies. Default: ${DEFAULT-VALUE}.";

  @Spec protected CommandSpec spec = CommandSpec.create();
  @Mixin protected ReportOption report = new ReportOption();

  /** The writer for progress lines. It flushes after each line. */
  protected final PrintWriter progress() {
    return report.progress(spec);
  }

  /** Prints the result and returns the exit code. */
  protected final int print(Verdict verdict) throws IOException {
    return report.print(spec, verdict);
  }

  /** A run that puts its data and logs in a directory. */
  protected interface DirectoryRun<V extends Verdict> {
    V in(Path directory) throws IOException, InterruptedException;
  }

  /** Keeps the directory, and says where it is, if that is asked for or the run does not pass. */
  protected final <V extends Verdict> V inTemporaryDirectory(
      String prefix, boolean keep, DirectoryRun<V> run) throws IOException, InterruptedException {
    TemporaryDirectory directory = TemporaryDirectory.create(prefix);
    boolean passed = false;
    try {
      V result = run.in(directory.path());
      passed = result.held();
      return result;
    } finally {
      if (passed && !keep) {
        directory.close();
      } else {
        directory.keep();
        progress().println("Data and logs are in " + directory.path());
      }
    }
  }

  /** Rejects arguments between {@code chaos} and a subcommand, because they would be ignored. */
  static final class NameComesFirst implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> rest, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
      CommandSpec parent = command.parent();
      if (parent != null
          && parent.userObject() instanceof ScenarioCommand
          && parent.args().stream().anyMatch(each -> !each.originalStringValues().isEmpty())) {
        throw new ParameterException(
            command.commandLine(),
            "`%s` must directly follow `%s`".formatted(command.name(), parent.name()));
      }
      return false;
    }
  }

  protected final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  protected final void require(boolean valid, String message) {
    if (!valid) {
      throw usageError(message);
    }
  }

  /**
   * Rejects every given option but {@code mode} and {@code allowed}, because it would be ignored.
   */
  protected final void allowOnly(String mode, String... allowed) {
    for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
      String name = given.longestName();
      if (!name.equals(mode) && !List.of(allowed).contains(name)) {
        throw usageError(
            "%s cannot be used with %s, which accepts only %s"
                .formatted(name, mode, String.join(", ", allowed)));
      }
    }
  }
}
