package io.starling.node.cli.operate;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.server.ClusterFork;
import io.starling.node.server.ClusterFork.Result;
import io.starling.node.server.StartRefusedException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling fork}: copied data directories become a cluster of their own. */
@Command(
    name = "fork",
    header = "Turn copies of a cluster's data directories into a separate cluster.",
    mixinStandardHelpOptions = true,
    description = {
      "%nRun it on the copy of every node's directory, with the same name, before the copies start."
          + " They get a new cluster id and forget the original nodes' addresses, so the two"
          + " clusters refuse each other. Start them with each other as seeds: a segment opens when"
          + " all its members are there. Repeating the command changes nothing."
    },
    footer = {
      "%nExamples:",
      "    starling fork --name staging /var/lib/starling",
      "%nExit codes: 0 forked, 1 a directory is in use or unusable, 2 usage error."
    })
public final class ForkCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--name",
      required = true,
      paramLabel = "NAME",
      description = "Tells this fork from others of the same cluster.")
  private String name = "";

  @Option(
      names = "--allow-empty",
      description =
          "Accept a new node's missing or empty directory, and never fork it under this name. For running before every start.")
  private boolean allowsEmpty;

  @Parameters(arity = "1..*", paramLabel = "DIR", description = "Copied data directories.")
  private List<Path> directories = List.of();

  @Override
  public Integer call() throws CommandFailedException {
    for (Path directory : directories) {
      try {
        String outcome =
            switch (ClusterFork.fork(directory, name, allowsEmpty)) {
              case Result.Forked forked -> "now belongs to cluster " + forked.cluster();
              case Result.Unchanged same -> "already belongs to cluster " + same.cluster();
              case Result.Empty empty ->
                  "belongs to no cluster yet, and this name will not fork it later";
            };
        spec.commandLine().getOut().printf("%s %s%n", directory, outcome);
      } catch (StartRefusedException e) {
        throw new CommandFailedException(String.valueOf(e.getMessage()));
      }
    }
    return 0;
  }
}
