package io.starling.chaos.harness.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A network namespace for each server. What one server sends to another passes through this process
 * ({@link NetworkEmulator}), which may delay, damage or drop it; clients on this machine reach
 * every server at all times, by a way of their own: a partition keeps the servers from each other,
 * and shows the clients both sides.
 *
 * <p>Needs root, {@code ip} and {@code /dev/net/tun}. All names carry the process id, and
 * everything is taken down on close, or when the JVM ends. No other interface of the machine is
 * touched.
 */
public final class IsolatedNetwork implements AutoCloseable {
  private static final int SERVERS_MAX = 120;
  private static final int HOST = 254;

  /** So many that one process has made in a row have names and addresses of their own. */
  private static final int SIDE_BY_SIDE_MAX = 8;

  private static final AtomicInteger MADE = new AtomicInteger();

  private final String prefix;
  private final String subnet;
  private final int servers;
  private final NetworkEmulator emulator;

  private IsolatedNetwork(String prefix, String subnet, int servers, long seed) {
    this.prefix = prefix;
    this.subnet = subnet;
    this.servers = servers;
    this.emulator = new NetworkEmulator(servers, seed);
  }

  /** Why there can be none here; empty if there can. */
  public static Optional<String> obstacle() {
    try {
      if (!HostCommand.run("id", "-u").strip().equals("0")) {
        return Optional.of("network namespaces need root");
      }
      if (!Files.exists(Path.of(Tunnel.DEVICE))) {
        return Optional.of("missing device " + Tunnel.DEVICE);
      }
      HostCommand.run("ip", "-V");
      HostCommand.run("unshare", "--net", "true");
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of("cannot create network namespaces: " + refused.getMessage());
    }
  }

  /** Why there can be none here with lines that are {@link #narrow}; empty if there can. */
  public static Optional<String> obstacleToNarrowing() {
    try {
      HostCommand.run(tokenBucket(List.of("unshare", "--net"), "lo", 1_000_000));
      return obstacle();
    } catch (IOException refused) {
      return obstacle().or(() -> Optional.of("cannot configure tc: " + refused.getMessage()));
    }
  }

  /**
   * @param servers how many, numbered from 0
   * @throws IOException if the machine refuses; nothing is left behind
   */
  public static IsolatedNetwork create(int servers) throws IOException {
    if (servers < 1 || servers > SERVERS_MAX) {
      throw new IllegalArgumentException(servers + " servers exceed the limit of " + SERVERS_MAX);
    }
    long pid = ProcessHandle.current().pid();
    int number = MADE.getAndIncrement() % SIDE_BY_SIDE_MAX;
    String prefix = "sl" + Long.toString(pid % (36 * 36 * 36 * 36), 36) + number;
    String subnet = "10." + (64 + (pid / 250 + 8L * number) % 64) + "." + pid % 250;
    IsolatedNetwork network = new IsolatedNetwork(prefix, subnet, servers, pid);
    try {
      for (int server = 0; server < servers; server++) {
        network.connect(server);
      }
      return network;
    } catch (IOException refused) {
      network.close();
      throw refused;
    }
  }

  /** The address of a server. */
  public String host(int server) {
    return subnet + "." + (server + 1);
  }

  /** What to put before a command to run it in the place of a server. */
  public List<String> enter(int server) {
    return List.of("ip", "netns", "exec", namespace(server));
  }

  /** Lets what one server sends to another fare like this from now on. */
  public void set(int from, int to, LinkCondition condition) {
    emulator.set(from, to, condition);
  }

  /**
   * How often a packet was lost, damaged, delayed, doubled, overtook another one or had to wait for
   * a slow line, as its link was told, from the beginning on.
   */
  public long hits() {
    return emulator.hits();
  }

  /** Lets a server send no more than so much to its clients; the rest waits, a second at most. */
  public void narrow(int server, long bytesPerSecond) throws IOException {
    HostCommand.run(tokenBucket(enter(server), "eth0", bytesPerSecond));
  }

  /** See tc-tbf(8). */
  private static String[] tokenBucket(List<String> place, String device, long bytesPerSecond) {
    List<String> words = new ArrayList<>(place);
    words.addAll(List.of("tc", "qdisc", "replace", "dev", device, "root", "tbf"));
    words.addAll(List.of("rate", bytesPerSecond + "bps", "burst", "16kb", "latency", "1s"));
    return words.toArray(String[]::new);
  }

  /** What a server has sent to its clients so far, as the kernel counts it. */
  public long bytesToClients(int server) throws IOException {
    Path counter = Path.of("/sys/class/net", link(namespace(server)), "statistics", "rx_bytes");
    return Long.parseLong(Files.readString(counter).strip());
  }

  /** Lets nothing pass between these servers and the others, in either direction. */
  public void isolate(List<Integer> island) {
    for (int inside : island) {
      for (int outside = 0; outside < servers; outside++) {
        if (!island.contains(outside)) {
          set(inside, outside, LinkCondition.CUT);
          set(outside, inside, LinkCondition.CUT);
        }
      }
    }
  }

  /** Lets everything pass again, at once and unharmed. */
  public void heal() {
    for (int from = 0; from < servers; from++) {
      for (int to = 0; to < servers; to++) {
        set(from, to, LinkCondition.CLEAR);
      }
    }
  }

  private void connect(int server) throws IOException {
    String place = namespace(server);
    String link = link(place);
    String tunnel = tunnel(place);
    AtExit.add(Borrowed.network(place));
    emulator.connect(Tunnel.open(tunnel));
    HostCommand.run("ip", "netns", "add", place);
    HostCommand.run("ip", "-n", place, "link", "set", "lo", "up");
    HostCommand.run("ip", "link", "set", tunnel, "netns", place);
    HostCommand.run("ip", "-n", place, "addr", "add", host(server) + "/24", "dev", tunnel);
    String size = Integer.toString(Tunnel.BYTES_MAX);
    HostCommand.run("ip", "-n", place, "link", "set", tunnel, "mtu", size, "up");
    HostCommand.run(
        "ip", "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns", place);
    HostCommand.run("ip", "addr", "add", clients() + "/32", "dev", link);
    HostCommand.run("ip", "link", "set", link, "up");
    HostCommand.run("ip", "-n", place, "link", "set", "eth0", "up");
    HostCommand.run("ip", "route", "add", host(server) + "/32", "dev", link, "src", clients());
    HostCommand.run(
        "ip", "-n", place, "route", "add", clients() + "/32", "dev", "eth0", "src", host(server));
  }

  /** Takes down what there is of the place of one server. */
  static void takeDown(String place) {
    HostCommand.runAllQuietly(
        List.of(
            new String[] {"ip", "-n", place, "link", "delete", tunnel(place)},
            new String[] {"ip", "link", "delete", link(place)},
            new String[] {"ip", "netns", "delete", place}));
  }

  @Override
  public void close() {
    for (int server = 0; server < servers; server++) {
      takeDown(namespace(server));
      AtExit.remove(Borrowed.network(namespace(server)));
    }
    emulator.close();
  }

  /** Where this machine is, as all servers see it. */
  private String clients() {
    return subnet + "." + HOST;
  }

  private String namespace(int server) {
    return prefix + "-" + server;
  }

  private static String link(String place) {
    return place + "v";
  }

  private static String tunnel(String place) {
    return place + "t";
  }
}
