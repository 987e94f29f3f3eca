package io.starling.node.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling completion}: prints a completion script for the commands in this jar. */
@Command(
    name = "completion",
    header = "Print a Bash completion script.",
    mixinStandardHelpOptions = true,
    footer = {"%nExample:", "  source <(starling completion)"})
final class CompletionCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "Write the script to this file instead.")
  private @Nullable Path output;

  @Override
  public Integer call() throws IOException {
    String script = AutoComplete.bash(spec.root().name(), spec.root().commandLine());
    if (output == null) {
      spec.commandLine().getOut().print(script);
      spec.commandLine().getOut().flush();
    } else {
      Path directory = output.getParent();
      if (directory != null) {
        Files.createDirectories(directory);
      }
      Files.writeString(output, script);
    }
    return 0;
  }
}
