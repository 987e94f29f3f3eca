package io.starling.node.cli.backup;

import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.ConnectionOptions;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code starling backup}: writes or verifies an archive. */
@Command(
    name = "backup",
    header = "Save one instant of the whole cluster to a file.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nThe file holds keys, functions, loaded scripts, ACL users, announced events and load history, compressed and checksummed."
          + " The cluster keeps serving. An earlier backup of that name is replaced only when the new one is on disk."
    },
    footer = {
      "%nExamples:",
      "    starling backup monday.lz4",
      "    starling backup monday.lz4 --host 10.0.0.2 --password-file password",
      "    starling backup --verify monday.lz4",
      "    starling backup - | rclone rcat s3:backups/monday.lz4",
      "%nExit codes: 0 the backup is complete and intact, 1 otherwise, 2 usage error."
    })
public final class BackupCommand implements Callable<Integer> {
  private static final int TIMEOUT_SECONDS_MAX = 86_400;
  private static final Duration NOTE_TIMEOUT = Duration.ofSeconds(10);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "The backup file, or - for standard output; with --verify, for standard input.")
  private Path file = Path.of("");

  @Option(
      names = "--verify",
      description = "Check an existing FILE instead of writing one. Needs no cluster.")
  private boolean verify;

  @Option(
      names = "--no-record",
      description = "Do not reset the cluster's backup age, as when an upload follows.")
  private boolean noRecord;

  @Option(
      names = "--record-only",
      description = "Reset the backup age, once that upload has succeeded. Takes no FILE.")
  private boolean recordOnly;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "120",
      description = "How long the node may send nothing. Default: ${DEFAULT-VALUE}.")
  private int timeoutSeconds;

  @Mixin private OutputOptions output = new OutputOptions();

  private final StandardStreams streams;

  public BackupCommand() {
    this(StandardStreams.ofProcess());
  }

  BackupCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() throws CommandFailedException, IOException {
    if (timeoutSeconds < 1 || timeoutSeconds > TIMEOUT_SECONDS_MAX) {
      throw new ParameterException(
          spec.commandLine(), "--timeout must be from 1 to " + TIMEOUT_SECONDS_MAX);
    }
    if (recordOnly != file.toString().isEmpty() || (recordOnly && (verify || noRecord))) {
      throw new ParameterException(
          spec.commandLine(),
          recordOnly
              ? "--record-only takes no FILE, --verify or --no-record"
              : "Missing required parameter: 'FILE'");
    }
    if (recordOnly) {
      recordNow();
    } else if (verify) {
      output.print(verify());
    } else if (StandardStreams.isMeantBy(file)) {
      output.printAside(stream());
    } else {
      output.print(write());
    }
    return 0;
  }

  private Report verify() throws CommandFailedException, IOException {
    try (Archive archive = Archive.open(file, streams)) {
      return report("Verified", archive.size(), archive.verify(output.progress()));
    }
  }

  private Report write() throws CommandFailedException {
    Endpoint source = connection.endpoint();
    try (PendingFile pending = PendingFile.replacing(file)) {
      Inventory inventory = download(source, pending.output());
      return stored(source, pending.commit(), inventory);
    } catch (IOException e) {
      throw new CommandFailedException(
          "The backup failed: %s%n%s was not %s."
              .formatted(Report.reason(e), file, Files.exists(file) ? "changed" : "created"));
    }
  }

  /** The checksum comes last, so the output of a failed backup is never taken for a whole one. */
  private Report stream() throws CommandFailedException {
    if (StandardStreams.isTerminal(1)) {
      throw new CommandFailedException(
          "standard output is a terminal: pipe the backup into another command, or name a file");
    }
    Endpoint source = connection.endpoint();
    try {
      Counted out = new Counted(streams.out());
      Inventory inventory = download(source, out);
      out.flush();
      return stored(source, out.bytes, inventory);
    } catch (IOException e) {
      throw new CommandFailedException(
          "The backup failed: %s%nIts output is incomplete, and cannot be restored."
              .formatted(Report.reason(e)));
    }
  }

  private Report stored(Endpoint source, long bytes, Inventory inventory) {
    if (!inventory.history().isPresent()) {
      output.warn(
          "Warning: the backup lacks announced events and load history, because the node runs an earlier release.");
    }
    try {
      if (!noRecord) {
        record(source, inventory.manifest().instantMillis());
      }
    } catch (IOException e) {
      output.warn(
          "Warning: the backup is complete, but the cluster's metrics will not show it: "
              + Report.reason(e));
    }
    return report("Wrote", bytes, inventory);
  }

  /** The node takes its own time for an instant in the future. */
  private void recordNow() throws CommandFailedException {
    try {
      record(connection.endpoint(), Long.MAX_VALUE);
    } catch (IOException e) {
      throw new CommandFailedException("cannot reset the backup age: " + Report.reason(e));
    }
  }

  private static void record(Endpoint source, long instantMillis) throws IOException {
    try (RespClient client = RespClient.connect(source, NOTE_TIMEOUT)) {
      client.call("REPLCONF", "backup-stored", Long.toString(instantMillis));
    }
  }

  private Report report(String verb, long bytes, Inventory inventory) {
    Report report = new Report(verb, file, bytes, inventory.manifest());
    inventory.history().describe(report, output::warn);
    return report;
  }

  private Inventory download(Endpoint source, OutputStream out) throws IOException {
    try (RespClient client = RespClient.connect(source, Duration.ofSeconds(timeoutSeconds))) {
      return ArchiveWriter.write(
          SnapshotInput.request(client),
          out,
          new Progress(output.progress(), "Backing up", "keys"));
    }
  }

  private static final class Counted extends FilterOutputStream {
    long bytes;

    Counted(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int value) throws IOException {
      out.write(value);
      bytes++;
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      out.write(from, offset, length);
      bytes += length;
    }
  }
}
