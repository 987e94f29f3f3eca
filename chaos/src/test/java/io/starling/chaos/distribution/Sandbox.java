package io.starling.chaos.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for a container engine, through {@code sandbox.sh}. Each workload runs as process 1
 * with its own address, a read-only root and no capabilities. A hosts file replaces DNS. Needs root
 * or sudo.
 */
final class Sandbox implements AutoCloseable {
  static final String PASSWORD = "password-for-clients";

  private static final String SCRIPT =
      Path.of("src/test/resources/distribution/sandbox.sh").toAbsolutePath().toString();

  /**
   * What a deployment file asks to run.
   *
   * @param names the host name, then any other names under which it resolves
   * @param user as {@code UID:GID}
   * @param mounts each as {@code VOLUME:TARGET:OPTIONS}
   */
  record Workload(
      List<String> names,
      String user,
      String directory,
      List<String> mounts,
      Map<String, String> environment,
      List<String> command) {
    List<String> withEnvironment(List<String> words) {
      return Child.concat(environment.entrySet().stream().map(Object::toString).toList(), words);
    }
  }

  /** A started workload. */
  record Host(int number, Workload workload, Child child) {
    String address() {
      return Sandbox.address(number);
    }
  }

  private final Path directory;
  private final Child holder;
  private final Map<String, String> hostsLines =
      new TreeMap<>(Map.of("localhost", "127.0.0.1 localhost"));
  private int nextNumber = 1;

  Sandbox(Path directory) throws Exception {
    this.directory = directory;
    holder =
        asRoot(
            List.of(
                "unshare", "--net", "--mount", "--pid", "--kill-child", "bash", SCRIPT, "hold"));
    holder.await("the namespaces", () -> holder.output().matches("\\d+"));
    run("base", System.getProperty("java.home"));
  }

  /** The address that the next workload gets. No address is used twice. */
  String nextAddress() {
    return address(nextNumber);
  }

  /** Calls a function of the script, which must succeed. */
  String run(String... words) throws Exception {
    return call(List.of(words)).result();
  }

  /**
   * Creates a volume with the two files that docs/operate/install.md tells the operator to create.
   */
  void createSecrets(String volume) throws Exception {
    run("volume", volume, "0:0", "755");
    run("write", "volumes/" + volume + "/secret", "secret-shared-by-all-nodes");
    run("write", "volumes/" + volume + "/password", PASSWORD);
  }

  Host start(Workload workload) throws Exception {
    int number = nextNumber++;
    String name = workload.names().getFirst();
    hostsLines.put(name, address(number) + " " + String.join(" ", workload.names()));
    run("write", "hosts", String.join("\n", hostsLines.values()));
    List<String> words =
        new ArrayList<>(
            List.of("start", String.valueOf(number), name, workload.user(), workload.directory()));
    words.addAll(workload.mounts());
    words.add("--");
    words.addAll(workload.withEnvironment(workload.command()));
    return new Host(number, workload, call(words));
  }

  /** Runs a command beside a workload, like {@code docker exec}. */
  Child exec(Host host, List<String> command) throws IOException {
    List<String> inside = List.of("inside", String.valueOf(host.number()), host.workload().user());
    return call(Child.concat(inside, host.workload().withEnvironment(command)));
  }

  /** Sends all hosts SIGTERM and requires them to exit with 0 within the grace period. */
  void stop(List<Host> hosts, Duration grace) throws Exception {
    long deadline = System.nanoTime() + grace.toNanos();
    for (Host host : hosts) {
      run("terminate", String.valueOf(host.number()));
    }
    for (Host host : hosts) {
      assertEquals(
          0,
          host.child().exitCode(Duration.ofNanos(deadline - System.nanoTime())),
          host.child().output());
    }
  }

  /** An HTTP request from another address, which succeeds unless the status is an error. */
  Child get(Host host, int port, String path) throws IOException {
    return get("http", host, port, path);
  }

  /** Like the kubelet, it does not verify a certificate. */
  Child get(String scheme, Host host, int port, String path) throws IOException {
    return call(
        List.of(
            "client",
            "curl",
            "-q",
            "-fsSk",
            "--max-time",
            "5",
            scheme + "://" + host.address() + ":" + port + path));
  }

  String redis(Host host, int port, String... command) throws Exception {
    List<String> client =
        List.of(
            "client",
            "REDISCLI_AUTH=" + PASSWORD,
            "redis-cli",
            "-c",
            "-h",
            host.address(),
            "-p",
            String.valueOf(port));
    return call(Child.concat(client, List.of(command))).result();
  }

  @Override
  public void close() throws IOException {
    holder.process().getOutputStream().close();
    holder.process().onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }

  private Child call(List<String> words) throws IOException {
    assertTrue(holder.process().isAlive(), "the sandbox has ended");
    return asRoot(
        Child.concat(
            List.of(
                "nsenter",
                "--target",
                holder.output(),
                "--net",
                "--mount",
                "--pid",
                "bash",
                SCRIPT),
            words));
  }

  private Child asRoot(List<String> command) throws IOException {
    return Child.start(
        directory, Child.AS_ROOT ? command : Child.concat(List.of("sudo", "-n"), command));
  }

  private static String address(int number) {
    return "192.0.2." + number;
  }
}
