package io.starling.node.cli.run;

import io.starling.node.bench.copying.CopyBench;
import io.starling.node.bench.copying.CopyLoad;
import io.starling.node.replication.protocol.ReplicaSettings;
import io.starling.node.server.ScratchCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code starling bench-sync}: what it costs to bring an entry to a node that holds none. */
@Command(
    name = "bench-sync",
    hidden = true,
    header = "Measure the cost of copying segments to an empty node.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "%nFills one node's stores and copies them to empty stores. Uses the real sync"
          + " sessions, journals and disk writes, in one process and without a network."
    })
final class BenchSyncCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--data",
      paramLabel = "DIRECTORY",
      description = "Data directory. Default: a temporary directory.")
  private @Nullable Path data;

  @Option(names = "--entries", paramLabel = "COUNT", defaultValue = "1000000")
  private int entries;

  @Option(names = "--value-bytes", paramLabel = "COUNT", defaultValue = "200")
  private int valueBytes;

  @Option(names = "--segments", paramLabel = "COUNT", defaultValue = "256")
  private int segments;

  @Option(names = "--at-once", paramLabel = "COUNT", defaultValue = "32")
  private int atOnce;

  @Option(names = "--rounds", paramLabel = "COUNT", defaultValue = "5")
  private int rounds;

  @Option(names = "--compressible", description = "Use text values instead of random bytes.")
  private boolean compressible;

  @Option(names = "--sync", description = "Sync writes to disk, as with --durability sync.")
  private boolean sync;

  @Override
  public Integer call() throws IOException {
    Path chosen = data;
    Path directory = chosen != null ? chosen : Files.createTempDirectory("starling-bench-sync");
    try {
      CopyLoad load = new CopyLoad(entries, valueBytes, segments, compressible, atOnce);
      new CopyBench(load, directory, sync)
          .run(ReplicaSettings.DEFAULT.sync(), rounds, spec.commandLine().getOut()::println);
      return 0;
    } finally {
      ScratchCluster.delete(directory);
    }
  }
}
