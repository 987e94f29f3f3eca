package io.starling.chaos.scenario.clients;

import io.starling.chaos.harness.arena.ScenarioCommand;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.StarlingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code starling chaos clients}. */
@Command(
    name = "clients",
    header = "Move the connections of Lettuce, redis-py and node-redis, and check every count.",
    description = {
      "%nEach library knows one of four nodes. It runs WATCH counters, transfers in MULTI, long"
          + " blocking pops and a subscription while that node sheds clients for load and is drained,"
          + " and through a rolling restart.",
      "%nNeeds Linux, redis-py 7 or later, Node.js, and `npm ci` in chaos/libraries.",
      "%nExits with 0 only if every count is right, no call hit a client's timeout, and no wait ended"
          + " early before the restart."
    })
public final class ClientsCommand extends ScenarioCommand {

  /** redis-py ignores the port in MOVING, so the nodes differ in their addresses. */
  private static final List<String> HOSTS =
      List.of("127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4");

  /** A threshold that a small machine can exceed on one node only. */
  private static final List<String> FLAGS =
      List.of(
          "--segments=16", "--loops=1", "--warm-up=0s", "--evacuation=2s", "--node-threshold=30");

  private static final String HAS_NOTIFICATIONS = "import redis.maint_notifications";

  @Option(
      names = "--restarts",
      paramLabel = "N",
      description = "Number of nodes to restart. Default: ${DEFAULT-VALUE}.")
  private int restarts = HOSTS.size();

  @Option(
      names = "--python",
      paramLabel = "PROGRAM",
      description = "The Python that has redis-py. Default: ${DEFAULT-VALUE}.")
  private String python = "python3";

  @Option(
      names = "--libraries",
      paramLabel = "DIR",
      description = "The client programs. Default: ${DEFAULT-VALUE}.")
  private Path libraries = Path.of("chaos", "libraries");

  @Option(names = "--jar", paramLabel = "FILE", description = "Run the nodes from another jar.")
  private @Nullable Path jar;

  @Override
  public Integer call() throws Exception {
    require(
        restarts >= 1 && restarts <= HOSTS.size(),
        "--restarts must be between 1 and " + HOSTS.size());
    require(
        Files.isDirectory(libraries.resolve("node_modules")),
        libraries + " has no node_modules: run `npm ci` there, or give --libraries");
    require(
        HostCommand.end(ClientsRun.TIMEOUT, python, "-c", HAS_NOTIFICATIONS).exitCode() == 0,
        python + " lacks redis-py 7 or later: give --python");
    return print(inTemporaryDirectory("starling-clients", /* keep= */ false, this::run));
  }

  private ClientsReport run(Path directory) throws IOException, InterruptedException {
    List<String> entry = jar == null ? OwnProgram.entry() : OwnProgram.entry(jar);
    StarlingNode.Program program =
        new StarlingNode.Program(OwnProgram.java(), entry, OwnProgram.jvmOptions(), null)
            .withFlags(FLAGS);
    try (ClusterUnderTest cluster =
            ClusterUnderTest.start(
                StarlingNode.serversOnOnePort(program, HOSTS, directory),
                ClusterUnderTest.Formation.BY_ITSELF,
                null,
                ClientsRun.TIMEOUT);
        Application lettuce =
            new LettuceApplication(cluster.addresses(ClientPort.ANY_KEY).getFirst());
        Application redisPy = start("redis-py", python, "python/moved_application.py", cluster);
        Application nodeRedis = start("node-redis", "node", "node/moved-application.js", cluster)) {
      return new ClientsRun(cluster, List.of(lettuce, redisPy, nodeRedis), progress())
          .run(restarts);
    }
  }

  private Application start(
      String library, String interpreter, String script, ClusterUnderTest cluster)
      throws IOException {
    String url = "redis://" + cluster.addresses(ClientPort.ANY_KEY).getFirst();
    return new ProgramApplication(
        library, List.of(interpreter, libraries.resolve(script).toString(), url));
  }
}
