package io.starling.node.cli.autoscale;

import io.starling.node.autoscale.AutoscaleSettings;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.cli.SecretOption;
import io.starling.node.cli.ShellCommand;
import io.starling.node.cli.Span;
import io.starling.node.settings.HostAndPort;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling autoscale}: starts and stops nodes as the cluster advises. */
@Command(
    name = "autoscale",
    header = "Start and stop nodes as the cluster advises.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nFollows /api/scale by running your shell commands. Nodes are removed one at a time, only"
          + " from a healthy cluster, and only after a complete drain. The nodes at --admin and"
          + " --fallback are never removed.",
      "%nEnvironment of --start: AUTOSCALE_NAME, AUTOSCALE_ZONE, AUTOSCALE_SEEDS.",
      "Environment of --stop: AUTOSCALE_NODE_ID, AUTOSCALE_HOST, AUTOSCALE_PORT,"
          + " AUTOSCALE_ADMIN_PORT, AUTOSCALE_ZONE. Both commands must be safe to repeat."
    },
    footer = {
      "%nExamples:",
      "    starling autoscale --max 8 --dry-run --once",
      "    starling autoscale --max 8 --start ./start-node --stop ./stop-node",
      "%nExit codes: 0 the round succeeded (--once), 1 it failed, or the state file or the"
          + " secret is unusable, 2 usage error."
    })
public final class AutoscaleCommand implements Callable<Integer> {
  private static final Duration TIME_MAX = Duration.ofDays(1);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private AdminOption admin = new AdminOption();
  @Mixin private SecretOption secret = new SecretOption();

  @Option(
      names = "--fallback",
      paramLabel = "HOST:PORT",
      split = ",",
      converter = AdminOption.Address.class,
      description = "Admin ports to try if --admin is down on the first run.")
  private List<HostAndPort> fallbacks = new ArrayList<>();

  @Option(
      names = "--start",
      paramLabel = "COMMAND",
      description = "Shell command that starts one node.")
  private String start = "";

  @Option(
      names = "--stop",
      paramLabel = "COMMAND",
      description = "Shell command that stops a drained node.")
  private String stop = "";

  @Option(
      names = "--min",
      paramLabel = "N",
      description = "Fewest nodes. Default: ${DEFAULT-VALUE}.")
  private int min = 3;

  @Option(
      names = "--max",
      paramLabel = "N",
      required = true,
      description = "Most nodes, including those that are starting or down.")
  private int max;

  @Option(
      names = "--keep",
      paramLabel = "NODE",
      split = ",",
      description = "Nodes never to remove, by id, host or admin address.")
  private List<String> keep = new ArrayList<>();

  @Option(
      names = "--zones",
      paramLabel = "ZONE",
      split = ",",
      description = "Zones for new nodes. Default: those of the running nodes.")
  private List<String> zones = new ArrayList<>();

  @Option(
      names = "--state",
      paramLabel = "FILE",
      description = "Records unfinished work. Default: ${DEFAULT-VALUE}.")
  private Path state = Path.of("starling-autoscale.json");

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      defaultValue = "10s",
      converter = Span.class,
      description = "Pause between rounds. Default: ${DEFAULT-VALUE}.")
  private Duration interval = Duration.ZERO;

  @Option(
      names = "--command-timeout",
      paramLabel = "TIME",
      defaultValue = "5m",
      converter = Span.class,
      description = "When to kill a command. Default: ${DEFAULT-VALUE}.")
  private Duration commandTimeout = Duration.ZERO;

  @Option(
      names = "--join-timeout",
      paramLabel = "TIME",
      defaultValue = "20m",
      converter = Span.class,
      description = "How long a started node may take to join. Default: ${DEFAULT-VALUE}.")
  private Duration joinTimeout = Duration.ZERO;

  @Option(
      names = "--drain-timeout",
      paramLabel = "TIME",
      defaultValue = "1h",
      converter = Span.class,
      description = "When to cancel a drain. Default: ${DEFAULT-VALUE}.")
  private Duration drainTimeout = Duration.ZERO;

  @Option(names = "--dry-run", description = "Print the actions and change nothing.")
  private boolean dryRun;

  @Option(names = "--once", description = "Run one round. The next run continues its work.")
  private boolean once;

  @Option(
      names = "--reset",
      description = "First forget failed commands, and nodes that never joined or have vanished.")
  private boolean reset;

  private String lastLine = "";

  @Override
  @SuppressWarnings("try") // The lock only needs to be held.
  public Integer call() throws CommandFailedException, InterruptedException {
    AutoscaleSettings settings = settings();
    StateFile file = new StateFile(state);
    try (Closeable lock = dryRun ? () -> {} : file.lock()) {
      AutoscaleDriver driver = driver(settings, file);
      boolean succeeded = round(driver);
      while (!once) {
        Thread.sleep(interval);
        succeeded = round(driver);
      }
      return succeeded ? 0 : 1;
    } catch (IOException e) {
      throw new CommandFailedException(
          "cannot use --state %s: it must be a file in a writable directory (%s)"
              .formatted(state, e.getMessage()));
    }
  }

  private AutoscaleSettings settings() {
    require(
        dryRun || !(start.isBlank() || stop.isBlank()),
        "--start and --stop are required without --dry-run");
    require(
        Stream.of(interval, commandTimeout, joinTimeout)
            .allMatch(time -> time.compareTo(TIME_MAX) <= 0),
        "--interval, --command-timeout and --join-timeout must be at most 1d");
    require(zones.stream().noneMatch(String::isBlank), "--zones contains an empty name");
    try {
      return new AutoscaleSettings(min, max, joinTimeout, drainTimeout, keep, zones);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage());
    }
  }

  private void require(boolean valid, String message) {
    if (!valid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private AutoscaleDriver driver(AutoscaleSettings settings, StateFile file)
      throws IOException, CommandFailedException {
    StateFile.Content saved = file.read();
    if (reset) {
      saved = new StateFile.Content(saved.holder(), saved.clusterId(), saved.state().reset());
    }
    if (!dryRun) {
      file.write(saved);
    }
    List<HostAndPort> contacts =
        Stream.concat(Stream.of(admin.address()), fallbacks.stream()).toList();
    ActionRunner runner =
        new ActionRunner(
            new ClusterClient(admin.client(), contacts, secret.following(), saved.clusterId()),
            new ShellCommand(start, commandTimeout),
            new ShellCommand(stop, commandTimeout),
            this::log);
    // If this process dies, its lease outlasts the arrival of the nodes that it has started.
    Duration leaseTime = commandTimeout.plus(joinTimeout).plus(interval);
    return new AutoscaleDriver(settings, runner, file, saved, leaseTime);
  }

  private boolean round(AutoscaleDriver driver)
      throws CommandFailedException, InterruptedException {
    try {
      if (dryRun) {
        driver.dryRun();
        return true;
      }
      return driver.round();
    } catch (IOException e) {
      if (once) {
        throw new CommandFailedException(String.valueOf(e.getMessage()));
      }
      log(e.getMessage() + "; retrying");
      return false;
    }
  }

  /** Prints a line unless it repeats the previous one. */
  private void log(String line) {
    if (!line.equals(lastLine)) {
      lastLine = line;
      PrintWriter out = spec.commandLine().getOut();
      out.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line);
      out.flush();
    }
  }
}
