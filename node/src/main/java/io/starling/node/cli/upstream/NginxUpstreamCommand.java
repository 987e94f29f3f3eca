package io.starling.node.cli.upstream;

import io.starling.node.admin.AdminClient;
import io.starling.node.cli.AdminOption;
import io.starling.node.cli.CommandFailedException;
import io.starling.node.settings.HostAndPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code starling nginx-upstream}: writes the weighted server list for nginx's stream module. */
@Command(
    name = "nginx-upstream",
    header = "Write the nodes and their weights as an nginx upstream.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "%nLists the plain port of each node that wants new connections. The file is"
          + " replaced atomically, and only if the servers or their shares have changed"
          + " materially. It is kept if no node is available or the reload fails."
    },
    footer = {
      "%nExamples:",
      "    starling nginx-upstream",
      "    starling nginx-upstream --output up.conf --watch --reload 'nginx -s reload'",
      "%nExit codes: 0 the list is current, 1 no node is available or the update failed,"
          + " 2 usage error."
    })
public final class NginxUpstreamCommand implements Callable<Integer> {
  /** Well within the notice that a stopping node gives. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private static final Duration FIRST_POLL_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(30);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private AdminOption admin = new AdminOption();

  @Option(
      names = "--fallback",
      paramLabel = "HOST:PORT",
      split = ",",
      converter = AdminOption.Address.class,
      description = "Admin ports to try if --admin is down when the command starts.")
  private List<HostAndPort> fallbacks = new ArrayList<>();

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "File to write. Default: standard output.")
  private @Nullable Path output;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the upstream. Default: ${DEFAULT-VALUE}.")
  private String name = "starling";

  @Option(names = "--watch", description = "Poll the nodes every second until Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--reload",
      paramLabel = "COMMAND",
      description = "Shell command to run after the file has changed.")
  private @Nullable String reload;

  @Option(
      names = "--reweight-interval",
      paramLabel = "SECONDS",
      description = "Least time before a reload for weights alone. Default: ${DEFAULT-VALUE}.")
  private int reweightSeconds = 10;

  private Set<String> warnings = new TreeSet<>();
  private Set<String> previousWarnings = new TreeSet<>();

  @Override
  public Integer call() throws CommandFailedException, InterruptedException {
    checkOptions();
    AdminClient first = admin.client();
    List<AdminClient> seeds =
        Stream.concat(Stream.of(first), fallbacks.stream().map(first::at)).toList();
    ClusterWeights cluster = new ClusterWeights(seeds, watch, this::warn);
    try {
      if (output == null) {
        print(new Upstream(name, cluster.poll(FIRST_POLL_TIMEOUT)).text().strip());
        return 0;
      }
      UpstreamFile file =
          new UpstreamFile(
              output,
              reload == null ? () -> {} : new ShellReload(reload, RELOAD_TIMEOUT),
              Duration.ofSeconds(reweightSeconds));
      // Refuse a foreign file now: the watch loop would only warn.
      file.read();
      if (watch) {
        watch(cluster, file);
      } else {
        update(cluster, file, FIRST_POLL_TIMEOUT);
      }
      return 0;
    } catch (IOException e) {
      throw new CommandFailedException(String.valueOf(e.getMessage()));
    }
  }

  private void checkOptions() {
    require(output != null || (!watch && reload == null), "--watch and --reload need --output");
    require(
        Upstream.NAME.matcher(name).matches(),
        "--name must consist of letters, digits, '.', '_' and '-'");
    require(reweightSeconds >= 0, "--reweight-interval must not be negative");
  }

  private void require(boolean valid, String message) {
    if (!valid) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private void watch(ClusterWeights cluster, UpstreamFile file) throws InterruptedException {
    Duration timeout = FIRST_POLL_TIMEOUT;
    while (!Thread.currentThread().isInterrupted()) {
      long next = System.nanoTime() + POLL_INTERVAL.toNanos();
      try {
        update(cluster, file, timeout);
      } catch (IOException e) {
        warn(e.getMessage() + "; retrying");
      }
      timeout = POLL_INTERVAL;
      previousWarnings = warnings;
      warnings = new TreeSet<>();
      TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
    }
  }

  private void update(ClusterWeights cluster, UpstreamFile file, Duration timeout)
      throws IOException, InterruptedException {
    Upstream upstream = new Upstream(name, cluster.poll(timeout));
    if (file.update(upstream, System.nanoTime())) {
      print("Updated " + output + ": " + upstream.weights());
    }
  }

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }

  /** Prints a warning once for as long as its cause lasts. */
  private void warn(String warning) {
    if (warnings.add(warning) && !previousWarnings.contains(warning)) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("warning: " + warning);
      err.flush();
    }
  }
}
