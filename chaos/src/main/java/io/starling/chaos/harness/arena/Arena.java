package io.starling.chaos.harness.arena;

import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClockLibrary;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.chaos.harness.process.OwnProgram;
import io.starling.chaos.harness.process.RedisClusterMember;
import io.starling.chaos.harness.process.RedisClusterMember.Keeping;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.chaos.harness.process.TemporaryDirectory;
import io.starling.chaos.harness.workload.ClientPool;
import io.starling.chaos.harness.workload.Connecting;
import io.starling.chaos.harness.workload.Connecting.Recovery;
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A running cluster with its directory and its clients. Belongs to one thread at a time. */
public final class Arena implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  private static final Duration VERIFY_TIMEOUT = Duration.ofMinutes(5);

  /** Nodes need a secret outside loopback. The isolated network is local to this machine. */
  private static final String SECRET = "known-to-this-machine-only";

  private final ClusterOptions options;
  private final Staging staging;
  private final StarlingNode.Program program;
  private final ClusterUnderTest cluster;
  private final Place place;
  private @Nullable ClientPool clients;
  private boolean keepsData = true;

  /** Starts the nodes. */
  private Arena(ClusterOptions options, Staging staging, StarlingNode.Program program, Place place)
      throws IOException, InterruptedException {
    this.options = options;
    this.staging = staging;
    this.program = program;
    this.place = place;
    staging.ground().prepare(place.directory());
    try {
      this.cluster = start(options, staging, program, place.directory());
    } catch (IOException | InterruptedException | RuntimeException failed) {
      staging.ground().restore();
      place.leave(/* keep= */ true);
      throw failed;
    }
  }

  /**
   * The directory for data and logs.
   *
   * @param temporary the same directory, if the caller named none. An interruption deletes it.
   */
  private record Place(Path directory, Optional<TemporaryDirectory> temporary) {
    static Place of(Optional<Path> chosen) throws IOException {
      if (chosen.isPresent()) {
        Path directory = Files.createDirectories(chosen.get()).toAbsolutePath();
        return new Place(directory, Optional.empty());
      }
      TemporaryDirectory made = TemporaryDirectory.create("starling-chaos");
      return new Place(made.path(), Optional.of(made));
    }

    void leave(boolean keep) {
      temporary.ifPresent(keep ? TemporaryDirectory::keep : TemporaryDirectory::close);
    }
  }

  /**
   * Starts the nodes and connects the clients that a command line describes.
   *
   * @throws IOException if the cluster does not start, or this machine cannot isolate its network
   */
  public static Arena open(ClusterOptions options, Staging staging)
      throws IOException, InterruptedException {
    Place place = Place.of(options.directory());
    Arena arena = new Arena(options, staging, program(options, staging, place.directory()), place);
    try {
      ClientPool _ = arena.clients();
      return arena;
    } catch (RuntimeException failed) {
      arena.close();
      throw failed;
    }
  }

  /**
   * Starts nodes of a program on loopback. Clients connect on first use, with the default options.
   *
   * @param spares further nodes, which are set up but not started
   * @param directory empty for a temporary one, which only a failed start or {@link #settle} keeps
   * @throws IOException if the cluster does not start
   */
  public static Arena open(
      StarlingNode.Program program, int nodes, int spares, Optional<Path> directory)
      throws IOException, InterruptedException {
    Staging staging = Staging.of(/* parted= */ false, Recovery.BY_CLIENT).withLatecomers(spares);
    Arena arena = new Arena(ClusterOptions.ofNodes(nodes), staging, program, Place.of(directory));
    arena.forgetData();
    return arena;
  }

  private static ClusterUnderTest start(
      ClusterOptions options, Staging staging, StarlingNode.Program program, Path directory)
      throws IOException, InterruptedException {
    int nodes = options.nodes() + staging.latecomers();
    IsolatedNetwork network = staging.parted() ? network(nodes) : null;
    List<String> hosts = hosts(network, nodes);
    Optional<Keeping> redis = staging.redis();
    if (redis.isPresent()) {
      Keeping keeping = redis.get();
      return ClusterUnderTest.start(
          RedisClusterMember.servers(keeping, hosts, directory),
          servers -> RedisClusterMember.form(keeping, servers),
          network,
          START_TIMEOUT);
    }
    if (staging.misled()) {
      clocks(directory).install();
    }
    return ClusterUnderTest.start(
        StarlingNode.servers(program, hosts, directory, staging.zones()),
        options.nodes(),
        network,
        START_TIMEOUT);
  }

  private static IsolatedNetwork network(int nodes) throws IOException {
    Optional<String> obstacle = IsolatedNetwork.obstacle();
    if (obstacle.isPresent()) {
      throw new IOException("cannot inject network faults on this machine: " + obstacle.get());
    }
    return IsolatedNetwork.create(nodes);
  }

  private static List<String> hosts(@Nullable IsolatedNetwork network, int nodes) {
    List<String> hosts = new ArrayList<>();
    for (int node = 0; node < nodes; node++) {
      hosts.add(network == null ? "127.0.0.1" : network.host(node));
    }
    return hosts;
  }

  private static ClockLibrary clocks(Path directory) {
    return new ClockLibrary(directory.resolve("clocks"));
  }

  private static StarlingNode.Program program(
      ClusterOptions options, Staging staging, Path directory) {
    List<String> entry = options.jar().map(OwnProgram::entry).orElseGet(OwnProgram::entry);
    return new StarlingNode.Program(
        staging.misled() ? clocks(directory).java() : OwnProgram.java(),
        entry,
        jvmOptions(options, staging),
        staging.parted() || options.withSecret() ? SECRET : null,
        nodeOptions(options, staging),
        options.formerJar().map(OwnProgram::entry).orElse(entry),
        /* ownSessions= */ true);
  }

  private static List<String> nodeOptions(ClusterOptions options, Staging staging) {
    List<String> all = new ArrayList<>(staging.flags().node());
    all.addAll(options.nodeOptions());
    return all;
  }

  /** Nodes inherit the JVM options that the launcher chose for this process. */
  private static List<String> jvmOptions(ClusterOptions options, Staging staging) {
    List<String> all = new ArrayList<>(OwnProgram.jvmOptions());
    all.addAll(staging.flags().jvm());
    all.addAll(options.jvmOptions());
    return all;
  }

  /** Opens more clients of the chosen library, starting at these nodes. The caller closes them. */
  public ClientPool clients(List<Address> addresses, ClientPort port, int count) {
    String password = runsStarling() ? program.secret() : null;
    Connecting connecting =
        new Connecting(
            addresses, options.timeout(staging.recovery()), password, staging.recovery());
    return ClientPool.open(options.library(), port, connecting, count);
  }

  /** Runs {@code starling verify} on the cluster. */
  public HostCommand.Ended verify() throws IOException {
    return operate("verify");
  }

  /** Runs an operator command of the program under test on the first member. */
  public HostCommand.Ended operate(String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.java().toString()));
    command.addAll(OwnProgram.jvmOptions());
    command.addAll(program.entry());
    Address admin = Operator.admin(cluster.members().getFirst());
    command.addAll(List.of(words));
    command.addAll(List.of("--admin", admin.toString()));
    if (program.secret() != null) {
      Path secret = Files.writeString(directory().resolve("secret"), program.secret());
      command.addAll(List.of("--secret-file", secret.toString()));
    }
    return HostCommand.end(VERIFY_TIMEOUT, command.toArray(String[]::new));
  }

  public ClusterUnderTest cluster() {
    return cluster;
  }

  /** Controls the nodes' clocks, if the staging asked for clock faults. */
  public ClockLibrary clocks() {
    return clocks(directory());
  }

  /** False for a Redis Cluster, which has no admin port. */
  public boolean runsStarling() {
    return staging.redis().isEmpty();
  }

  /** Whether one command may write keys in two hash slots of a segment. */
  public boolean joinsSlots() {
    return runsStarling()
        && options.port() == ClientPort.ANY_KEY
        && operator().segments().size() < HashSlot.COUNT;
  }

  /** The client timeout, after which the outcome of a request is unknown. */
  public Duration timeout() {
    return options.timeout(staging.recovery());
  }

  /** The maximum age of an acknowledged write that is lost when all nodes lose power. */
  public Duration lossMax() {
    return options.lossMax();
  }

  /** Calls the nodes' admin ports. Starling only. */
  public Operator operator() {
    return new Operator(cluster, program.secret());
  }

  /** The clients of the initial nodes. */
  public ClientPool clients() {
    if (clients == null) {
      List<Address> initial = cluster.addresses(options.port()).subList(0, options.nodes());
      clients = clients(initial, options.port(), options.threads());
    }
    return clients;
  }

  /** Where data and logs are. */
  public Path directory() {
    return place.directory();
  }

  /** Keeps data and logs, and says where, if the run failed or the caller named the directory. */
  public void settle(Verdict result, PrintWriter progress) {
    keepsData = !result.held() || place.temporary().isEmpty();
    if (keepsData) {
      progress.println("Data and logs are in " + directory());
      progress.flush();
    }
  }

  /** Lets {@link #close} delete a temporary directory. */
  public void forgetData() {
    keepsData = false;
  }

  @Override
  public void close() {
    if (clients != null) {
      clients.close();
    }
    cluster.close();
    staging.ground().restore();
    place.leave(keepsData);
  }
}
