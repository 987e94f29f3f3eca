package io.starling.chaos.benchmark.comparison;

import io.starling.chaos.benchmark.growth.GrowingCluster;
import io.starling.chaos.benchmark.growth.Growth;
import io.starling.chaos.benchmark.growth.JoinTimer;
import io.starling.chaos.benchmark.stage.Stage;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.ClusterUnderTest;
import io.starling.chaos.harness.process.FreePorts;
import io.starling.chaos.harness.process.Hazelcast;
import io.starling.chaos.harness.process.HazelcastMember;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.HttpProbe;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One product's way of adding a fourth server to three, with its name in the results table. */
record Join(String name, Procedure procedure) {
  /**
   * The pause after filling. Without it, Starling would still throttle migration for the clients.
   */
  static final Duration IDLE = Duration.ofSeconds(5);

  private static final Duration FILL_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration BARE_TIMEOUT = Duration.ofMinutes(3);

  /** The options that Chronicle Map needs, and the garbage collector that nodes use. */
  private static final List<String> BARE_JVM_OPTIONS =
      List.of(
          "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
          "--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED",
          "--add-opens=java.base/java.lang=ALL-UNNAMED",
          "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
          "--add-opens=java.base/java.util=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--enable-native-access=ALL-UNNAMED",
          "-XX:+UseSerialGC");

  /** Starts three servers, fills them and times the join of a fourth. */
  @FunctionalInterface
  interface Procedure {
    Growth run(Stage stage, int entries) throws IOException, InterruptedException;
  }

  static Join starling() {
    return new Join("Starling, three copies", Join::joinStarling);
  }

  private static Growth joinStarling(Stage stage, int entries)
      throws IOException, InterruptedException {
    ClusterUnderTest nodes = stage.starlingWithSpare(/* oneSession= */ false);
    Growth.fill(nodes, entries);
    GrowingCluster cluster = GrowingCluster.settled(nodes); // takes at least as long as IDLE

    return cluster.timeJoin(entries, JoinTimer.FAST_POLL, JoinTimer.TRANSFER_TIMEOUT).growth();
  }

  static Join hazelcast(Hazelcast hazelcast, int backups) {
    String name = "Hazelcast, " + (backups == 1 ? "two copies" : "three copies");
    return new Join(name, (stage, entries) -> joinHazelcast(stage, entries, hazelcast, backups));
  }

  private static Growth joinHazelcast(Stage stage, int entries, Hazelcast hazelcast, int backups)
      throws IOException, InterruptedException {
    List<String> member = hazelcast.member(Hazelcast.heapFor(entries));
    Path directory = stage.newDirectory();
    ClusterUnderTest three = stage.start(HazelcastMember.cluster(member, backups, directory));
    List<Address> addresses = three.addresses(ClientPort.ANY_KEY);
    List<String> fill =
        HazelcastLoadTool.command(hazelcast, addresses, entries, Growth.VALUE_BYTES);
    HostCommand.runWithInput(FILL_TIMEOUT, "fill\n", fill);
    Thread.sleep(IDLE);

    Address status = new Address("127.0.0.1", FreePorts.find(1).getFirst());
    Path source = hazelcast.sources().resolve("HazelcastNewcomer.java");
    List<String> starter = List.of(source.toString(), Integer.toString(status.port()));
    try (ServerProcess fourth =
        new ServerProcess(
            HazelcastMember.newcomer(member, starter, addresses, backups, directory))) {
      fourth.start();
      return time(three, fourth, () -> pollHazelcast(status), entries * (backups + 1L) / 4);
    }
  }

  /** Once it has joined, {@code HazelcastNewcomer} reports its entries, partitions and safety. */
  private static JoinTimer.State pollHazelcast(Address status) {
    String[] words = HttpProbe.get(status, "/").orElse("").strip().split(" ", -1);
    return words.length == 3
        ? new JoinTimer.State(
            true, Long.parseLong(words[0]), Long.parseLong(words[1]), words[2].equals("safe"))
        : JoinTimer.State.UNREACHABLE;
  }

  static Growth time(
      ClusterUnderTest three, ServerProcess fourth, Supplier<JoinTimer.State> poll, long share)
      throws IOException, InterruptedException {
    List<ServerProcess> all = Stream.concat(three.processes().stream(), Stream.of(fourth)).toList();
    return JoinTimer.measure(JoinTimer.FAST_POLL, all, poll, share, JoinTimer.TRANSFER_TIMEOUT)
        .growth();
  }

  /** A baseline without servers: {@code BareCopy} only sends and stores a new node's share. */
  static Join bare(Hazelcast programs, String mode, String name) {
    return new Join("No server: " + name, (stage, entries) -> copy(stage, entries, programs, mode));
  }

  private static Growth copy(Stage stage, int entries, Hazelcast programs, String mode)
      throws IOException {
    List<String> command = new ArrayList<>(programs.source("BareCopy.java"));
    command.addAll(1, BARE_JVM_OPTIONS);
    command.add(mode);
    command.add(Long.toString(entries * 3L / 4));
    command.add(Integer.toString(Growth.VALUE_BYTES));
    command.add(stage.newDirectory().toString());
    String printed = HostCommand.runWithInput(BARE_TIMEOUT, "", command);
    String[] words = printed.strip().lines().toList().getLast().split(" ", -1);
    double copies = Long.parseLong(words[0]);
    double seconds = Long.parseLong(words[1]) / 1e9;
    return new Growth(copies, seconds, seconds, Long.parseLong(words[2]) / 1e3 / copies);
  }
}
