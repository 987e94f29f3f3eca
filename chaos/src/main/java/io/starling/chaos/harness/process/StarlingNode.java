package io.starling.chaos.harness.process;

import io.starling.node.json.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Starling node on ports of its own. */
public final class StarlingNode implements ServerUnderTest {
  private static final int PORTS = 4;
  private static final int CONNECT_MILLIS_MAX = 250;

  private final Program program;
  private final Path data;
  private final String name;
  private final Place place;
  private final List<String> seeds;
  private final boolean founder;
  private boolean rollsBack;
  private boolean upgraded;

  /**
   * What is run.
   *
   * @param java the launcher of the JVM
   * @param entry names the program to it, see {@link OwnProgram#entry}
   * @param jvmOptions put before that
   * @param secret that all nodes share; null only on loopback
   * @param flags put behind those of the node
   * @param former what a node is started with the first time, named like {@code entry}: each
   *     restart upgrades it
   * @param ownSessions see {@link ServerUnderTest#hasOwnSession}
   */
  public record Program(
      Path java,
      List<String> entry,
      List<String> jvmOptions,
      @Nullable String secret,
      List<String> flags,
      List<String> former,
      boolean ownSessions) {
    public Program {
      entry = List.copyOf(entry);
      former = List.copyOf(former);
      jvmOptions = List.copyOf(jvmOptions);
      flags = List.copyOf(flags);
    }

    /** With default settings. */
    public Program(
        Path java, List<String> entry, List<String> jvmOptions, @Nullable String secret) {
      this(java, entry, jvmOptions, secret, List.of(), entry, /* ownSessions= */ true);
    }

    /** The running program, with its JVM options, default settings and no secret. */
    public static Program own() {
      return new Program(OwnProgram.java(), OwnProgram.entry(), OwnProgram.jvmOptions(), null);
    }

    /** The same with these node options instead. */
    public Program withFlags(List<String> others) {
      return new Program(java, entry, jvmOptions, secret, others, former, ownSessions);
    }

    /** The same in the session of the caller, as {@code starling dev} runs its nodes. */
    public Program inOneSession() {
      return new Program(java, entry, jvmOptions, secret, flags, former, /* ownSessions= */ false);
    }
  }

  /**
   * Where it stands.
   *
   * @param zone empty: it does not say
   */
  private record Place(String host, List<Integer> ports, String zone) {
    Address clients() {
      return new Address(host, ports.get(0));
    }

    Address clusterClients() {
      return new Address(host, ports.get(1));
    }

    Address peers() {
      return new Address(host, ports.get(2));
    }

    Address admin() {
      return new Address(host, ports.get(3));
    }
  }

  private StarlingNode(Program program, Path directory, List<Place> places, int index) {
    this.program = program;
    this.name = "node" + (index + 1);
    this.data = directory.resolve(name);
    this.place = places.get(index);
    this.founder = index == 0;
    this.seeds =
        IntStream.range(0, places.size())
            .filter(other -> other != index)
            .mapToObj(other -> places.get(other).peers().toString())
            .toList();
  }

  private StarlingNode(StarlingNode original, Path data) {
    this.program = original.program;
    this.name = original.name + "-copy";
    this.data = data;
    this.place = new Place(original.place.host(), FreePorts.find(PORTS), original.place.zone());
    this.founder = false;
    this.seeds =
        Stream.concat(original.seeds.stream(), Stream.of(peers(original).toString())).toList();
  }

  /** A node with the same settings and host, at other ports and on another data directory. */
  public static ServerUnderTest copy(ServerUnderTest node, Path data) {
    if (node instanceof StarlingNode starling) {
      return new StarlingNode(starling, data);
    }
    throw new IllegalArgumentException(node.name() + " is not a Starling node");
  }

  /**
   * Nodes of one cluster, of which the first founds it and the others join.
   *
   * @param hosts one for each
   */
  public static List<ServerUnderTest> servers(Program program, List<String> hosts, Path directory) {
    return servers(program, hosts, directory, /* zones= */ 1);
  }

  /**
   * The same in several zones, which they take in turn.
   *
   * @param zones 1: they do not say where they are
   */
  public static List<ServerUnderTest> servers(
      Program program, List<String> hosts, Path directory, int zones) {
    List<Integer> ports = FreePorts.find(PORTS * hosts.size());
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < hosts.size(); i++) {
      String zone = zones == 1 ? "" : "zone" + (i % zones + 1);
      places.add(new Place(hosts.get(i), ports.subList(PORTS * i, PORTS * (i + 1)), zone));
    }
    return nodesAt(places, program, directory);
  }

  /** Nodes of one cluster on different hosts, which all have the same plain port. */
  public static List<ServerUnderTest> serversOnOnePort(
      Program program, List<String> hosts, Path directory) {
    int plain = FreePorts.find(1).getFirst();
    List<Place> places = new ArrayList<>();
    for (String host : hosts) {
      List<Integer> ports = new ArrayList<>(FreePorts.find(PORTS - 1));
      ports.addFirst(plain);
      places.add(new Place(host, ports, ""));
    }
    return nodesAt(places, program, directory);
  }

  private static List<ServerUnderTest> nodesAt(
      List<Place> places, Program program, Path directory) {
    List<ServerUnderTest> nodes = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      nodes.add(new StarlingNode(program, directory, places, i));
    }
    return nodes;
  }

  /** Where a node answers operators, over HTTP. */
  public static Address admin(ServerUnderTest node) {
    if (node instanceof StarlingNode starling) {
      return starling.place.admin();
    }
    throw new IllegalArgumentException(node.name() + " is not a Starling node");
  }

  /** What fails together with a node; empty if it does not say. */
  public static String zone(ServerUnderTest node) {
    return node instanceof StarlingNode starling ? starling.place.zone() : "";
  }

  /** Where a node talks to its peers. */
  public static Address peers(ServerUnderTest node) {
    if (node instanceof StarlingNode starling) {
      return starling.place.peers();
    }
    throw new IllegalArgumentException(node.name() + " is not a Starling node");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Path data() {
    return data;
  }

  @Override
  public List<String> command(boolean firstStart) {
    upgraded = !firstStart && !(rollsBack && upgraded);
    return command(upgraded ? program.entry() : program.former(), data, firstStart);
  }

  /** The command that would restart this node with the former program, on any directory. */
  public List<String> formerCommand(Path directory) {
    return command(program.former(), directory, /* firstStart= */ false);
  }

  private List<String> command(List<String> entry, Path directory, boolean firstStart) {
    List<String> command = new ArrayList<>();
    command.add(program.java().toString());
    command.addAll(program.jvmOptions());
    command.addAll(entry);
    command.addAll(List.of("node", "--data", directory.toString()));
    command.addAll(List.of("--bind", place.host()));
    command.addAll(List.of("--port", Integer.toString(place.clients().port())));
    command.addAll(List.of("--cluster-port", Integer.toString(place.clusterClients().port())));
    command.addAll(List.of("--peer-port", Integer.toString(place.peers().port())));
    command.addAll(List.of("--admin-port", Integer.toString(place.admin().port())));
    // Only a node without a seed founds, so the founder has none the first time, and never again.
    if (!seeds.isEmpty() && !(founder && firstStart)) {
      command.addAll(List.of("--seed", String.join(",", seeds)));
    }
    if (seeds.isEmpty()) {
      // Alone it holds all copies there can be; wanting more, it would never be complete.
      command.addAll(List.of("--replicas", "1"));
    }
    if (!place.zone().isEmpty()) {
      command.addAll(List.of("--zone", place.zone()));
    }
    if (program.secret() != null) {
      command.addAll(List.of("--secret", program.secret()));
    }
    command.addAll(program.flags());
    return command;
  }

  @Override
  public @Nullable String password() {
    return program.secret();
  }

  @Override
  public boolean hasOwnSession() {
    return program.ownSessions();
  }

  @Override
  public Address address(ClientPort port) {
    return switch (port) {
      case ANY_KEY -> place.clients();
      case CLUSTER -> place.clusterClients();
    };
  }

  @Override
  public List<Address> allPorts() {
    return List.of(place.clients(), place.clusterClients(), place.peers(), place.admin());
  }

  /** From now on, a start that follows an upgrade runs the former program again. */
  public void alternatePrograms() {
    rollsBack = true;
  }

  /** Where it listens for operators. */
  public Address admin() {
    return place.admin();
  }

  /** A node that starts answers operators a moment before it opens its ports for clients. */
  @Override
  public boolean isUp() {
    return HttpProbe.get(place.admin(), "/healthz").isPresent()
        && isOpen(place.clients())
        && isOpen(place.clusterClients());
  }

  private static boolean isOpen(Address address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS_MAX);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /** Ready, and every segment has as many live members as it should. */
  @Override
  public boolean isReady() {
    return HttpProbe.get(place.admin(), "/readyz").isPresent()
        && HttpProbe.get(place.admin(), "/api/status").filter(this::isComplete).isPresent();
  }

  private boolean isComplete(String status) {
    return parsed(status).get("totals") instanceof Map<?, ?> totals
        && totals.get("underReplicated") instanceof Number missing
        && missing.intValue() == 0;
  }

  @Override
  public int primaries() {
    return HttpProbe.get(place.admin(), "/api/status").map(this::primaries).orElse(0);
  }

  private int primaries(String status) {
    Map<String, Object> parsed = parsed(status);
    if (parsed.get("nodes") instanceof List<?> nodes) {
      for (Object each : nodes) {
        if (each instanceof Map<?, ?> node
            && node.get("id") instanceof String id
            && id.equals(parsed.get("nodeId"))
            && node.get("primaries") instanceof Number primaries) {
          return primaries.intValue();
        }
      }
    }
    return 0;
  }

  private static Map<String, Object> parsed(String status) {
    try {
      return Json.readMap(status);
    } catch (IOException noStatus) {
      return Map.of();
    }
  }
}
