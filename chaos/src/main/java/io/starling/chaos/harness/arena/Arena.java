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
import io.starling.storage.id.HashSlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A running cluster and the clients that call it, as the options say. */
public final class Arena implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  private static final Duration VERIFY_TIMEOUT = Duration.ofMinutes(5);

  /** Nodes want one where others could reach them; here nobody but this machine can. */
  private static final String SECRET = "known-to-this-machine-only";

  private final ClusterOptions options;
  private final Staging staging;
  private final ClusterUnderTest cluster;
  private final ClientPool clients;
  private final Place place;
  private boolean dataIsWanted = true;

  private Arena(
      ClusterOptions options,
      Staging staging,
      ClusterUnderTest cluster,
      Place place,
      List<Address> addresses) {
    this.options = options;
    this.staging = staging;
    this.cluster = cluster;
    this.place = place;
    this.clients = clients(addresses, options.port(), options.threads());
  }

  /**
   * Where data and logs are.
   *
   * @param temporary the same, if nobody chose it: gone when the program is interrupted
   */
  private record Place(Path directory, Optional<TemporaryDirectory> temporary) {
    static Place of(ClusterOptions options) throws IOException {
      Optional<Path> chosen = options.directory();
      if (chosen.isPresent()) {
        Path directory = Files.createDirectories(chosen.get()).toAbsolutePath();
        return new Place(directory, Optional.empty());
      }
      TemporaryDirectory made = TemporaryDirectory.create("starling-chaos");
      return new Place(made.path(), Optional.of(made));
    }

    void leave(boolean dataIsWanted) {
      temporary.ifPresent(dataIsWanted ? TemporaryDirectory::keep : TemporaryDirectory::close);
    }
  }

  /**
   * Starts the nodes and connects the clients.
   *
   * @throws IOException if the cluster does not come up, or there can be no such network here
   */
  public static Arena open(ClusterOptions options, Staging staging)
      throws IOException, InterruptedException {
    Place place = Place.of(options);
    staging.ground().prepare(place.directory());
    ClusterUnderTest cluster;
    try {
      cluster = cluster(options, staging, place.directory());
    } catch (IOException | InterruptedException | RuntimeException failed) {
      staging.ground().restore();
      place.leave(/* dataIsWanted= */ true);
      throw failed;
    }
    try {
      List<Address> addresses = cluster.addresses(options.port()).subList(0, options.nodes());
      return new Arena(options, staging, cluster, place, addresses);
    } catch (RuntimeException failed) {
      cluster.close();
      staging.ground().restore();
      place.leave(/* dataIsWanted= */ true);
      throw failed;
    }
  }

  private static ClusterUnderTest cluster(ClusterOptions options, Staging staging, Path directory)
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
        StarlingNode.servers(
            program(options, staging, directory), hosts, directory, staging.zones()),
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
        secret(options, staging),
        nodeOptions(options, staging),
        options.formerJar().map(OwnProgram::entry).orElse(entry),
        /* ownSessions= */ true);
  }

  private static @Nullable String secret(ClusterOptions options, Staging staging) {
    return staging.parted() || options.withSecret() ? SECRET : null;
  }

  private static List<String> nodeOptions(ClusterOptions options, Staging staging) {
    List<String> all = new ArrayList<>(staging.flags().node());
    all.addAll(options.nodeOptions());
    return all;
  }

  /** Nodes run as this process does: the launcher knows what suits them. */
  private static List<String> jvmOptions(ClusterOptions options, Staging staging) {
    List<String> all = new ArrayList<>(OwnProgram.jvmOptions());
    all.addAll(staging.flags().jvm());
    all.addAll(options.jvmOptions());
    return all;
  }

  /** Further clients, of the kind that the options name, that begin at these nodes. */
  public ClientPool clients(List<Address> addresses, ClientPort port, int count) {
    String password = runsStarling() ? secret(options, staging) : null;
    Connecting connecting =
        new Connecting(
            addresses, options.timeout(staging.recovery()), password, staging.recovery());
    return ClientPool.open(options.library(), port, connecting, count);
  }

  /** Runs {@code starling verify} on the cluster, as it is now. */
  public HostCommand.Ended verify() throws IOException {
    return operate("verify");
  }

  /** Runs an operator command of the program under test on the first member. */
  public HostCommand.Ended operate(String... words) throws IOException {
    StarlingNode.Program program = program(options, staging, directory());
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

  /** What the nodes take for the time, if they can be misled about it. */
  public ClockLibrary clocks() {
    return clocks(directory());
  }

  /** Whether its nodes answer operators, as only those of Starling do. */
  public boolean runsStarling() {
    return staging.redis().isEmpty();
  }

  /** Whether clients may write together what lies in two hash slots of a segment. */
  public boolean joinsSlots() {
    return runsStarling()
        && options.port() == ClientPort.ANY_KEY
        && operator().segments().size() < HashSlot.COUNT;
  }

  /** After which a client takes the outcome of a call as unknown. */
  public Duration timeout() {
    return options.timeout(staging.recovery());
  }

  /** How old an acknowledged write may be that is missing after all nodes lost power at once. */
  public Duration lossMax() {
    return options.lossMax();
  }

  /** What asks its nodes; only of Starling. */
  public Operator operator() {
    return new Operator(cluster, secret(options, staging));
  }

  /** The clients of the nodes that were there from the beginning. */
  public ClientPool clients() {
    return clients;
  }

  /** Where data and logs are. */
  public Path directory() {
    return place.directory();
  }

  /** When the cluster is closed its data and logs go with it. */
  public void forgetData() {
    dataIsWanted = false;
  }

  @Override
  public void close() {
    clients.close();
    cluster.close();
    staging.ground().restore();
    place.leave(dataIsWanted);
  }
}
