package io.starling.chaos.harness.faults;

import static io.starling.chaos.harness.faults.Means.CLOCKS;
import static io.starling.chaos.harness.faults.Means.DISK;
import static io.starling.chaos.harness.faults.Means.LIMITS;
import static io.starling.chaos.harness.faults.Means.MEMORY;
import static io.starling.chaos.harness.faults.Means.NETWORK;
import static io.starling.chaos.harness.faults.Means.SIGNALS;
import static io.starling.chaos.harness.faults.Means.TRACING;
import static io.starling.chaos.harness.faults.Means.ZONES;

import io.starling.chaos.harness.arena.EnumNames;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** What can go wrong. */
public enum Fault {
  KILL(3_000, SIGNALS, "kill a node (SIGKILL) and restart it"),
  RESTART(0, SIGNALS, "shut a node down (SIGTERM) and restart it"),
  HICCUP(400, SIGNALS, "pause a node for less than a lease"),
  STOP(25_000, SIGNALS, "pause a node for longer than every timeout"),
  STARVE(5_000, SIGNALS, "limit a node to 20% of its CPU time"),
  PAUSES(8_000, SIGNALS, "pause a node repeatedly for up to 2 s, like long GC pauses"),
  WIPE(1_000, SIGNALS, "kill a node and erase its disk"),
  CLONE(0, SIGNALS, "start a copy of a running node's disk, which must refuse to join"),
  KILL_ALL(1_000, SIGNALS, "kill all nodes at once"),
  ZONE_LOSS(0, ZONES, "kill a zone; restart it once its replicas are replaced"),

  PARTITION(10_000, NETWORK, "isolate between one node and half the cluster"),
  ONE_WAY(6_000, NETWORK, "drop a node's traffic in one direction"),
  BRIDGE(6_000, NETWORK, "connect two halves of the cluster through one node only"),
  RING(6_000, NETWORK, "let each node reach only its neighbours"),
  FLAP(6_000, NETWORK, "disconnect and reconnect a node repeatedly"),
  DELAY(5_000, NETWORK, "delay packets by 50 to 150 ms"),
  REORDER(5_000, NETWORK, "reorder a third of the packets"),
  LOSS(5_000, NETWORK, "drop 10% of the packets"),
  DUPLICATE(5_000, NETWORK, "duplicate 20% of the packets"),
  CORRUPT(5_000, NETWORK, "flip bits in packets, keeping TCP checksums valid"),
  TRICKLE(5_000, NETWORK, "limit a node's bandwidth to 100 kB/s"),

  DISK_FULL(5_000, DISK, "fill a node's disk"),
  POWER_LOSS(1_000, DISK, "cut a node's power, losing unsynced data"),
  BLACKOUT(1_000, DISK, "cut the power of all nodes at once"),
  WRITE_ERRORS(5_000, DISK, "fail every disk write of a node"),
  SLOW_DISK(5_000, TRACING, "delay every disk sync of a node by 0.3 s"),
  SYNC_ERRORS(3_000, TRACING, "fail every disk sync of a node"),
  READ_ERRORS(10_000, TRACING, "restart a node and fail reads of its store files"),
  BIT_FLIPS(0, SIGNALS, "kill a node and flip bits in its files"),
  NO_FILES(5_000, LIMITS, "exhaust a node's file descriptors"),

  NO_MEMORY(5_000, MEMORY, "cap a node's memory, which usually gets it OOM-killed"),
  SMALL_CONTAINER(0, MEMORY, "restart a node in 512 MiB and send it eight 12 MB values at once"),

  CLOCK_JUMPS(5_000, CLOCKS, "step a node's wall clock by up to 30 minutes"),
  CLOCK_DRIFT(10_000, CLOCKS, "make a node's clock drift by 15 ms per second"),

  NONSENSE(4_000, SIGNALS, "send malformed data to all ports of a node"),
  INSIDER(4_000, SIGNALS, "send malformed data as an authenticated peer"),
  FLOOD(4_000, SIGNALS, "use up a node's client connection limit"),

  STORM(5_000, NETWORK, "kill one node, starve another of CPU, and drop packets");

  private final Duration hold;
  private final Means means;
  private final String description;

  Fault(int holdMillis, Means means, String description) {
    this.hold = Duration.ofMillis(holdMillis);
    this.means = means;
    this.description = description;
  }

  /** The word of the command line. */
  public String word() {
    return EnumNames.of(this);
  }

  /** In a few words. */
  public String description() {
    return description;
  }

  /** How long it lasts. */
  public Duration hold() {
    return hold;
  }

  public Means means() {
    return means;
  }

  /** Of a smaller cluster nothing would go wrong. */
  int nodesMin() {
    return switch (this) {
      case BRIDGE, RING -> 3;
      case ZONE_LOSS -> 6;
      default -> means == NETWORK ? 2 : 1;
    };
  }

  /** Whether it hits more than one node so that they serve nobody. */
  boolean isWide() {
    return this == KILL_ALL || this == BLACKOUT || this == STORM;
  }

  /** What takes a while before it can happen; afterwards the cluster comes into its state. */
  void prepare(Scene scene) throws IOException, InterruptedException {
    if (this == POWER_LOSS || this == BLACKOUT) {
      PowerFaults.fillJournals(scene);
    } else if (this == ZONE_LOSS) {
      ZoneFaults.awaitOthers(scene);
    }
  }

  /** Lets it happen, until it is taken back. */
  Undo begin(Scene scene) throws IOException, InterruptedException {
    return switch (this) {
      case KILL -> ProcessFaults.kill(scene);
      case RESTART -> ProcessFaults.restart(scene);
      case HICCUP -> ProcessFaults.stop(scene);
      case STOP -> ProcessFaults.stop(scene);
      case STARVE -> ProcessFaults.starve(scene);
      case PAUSES -> ProcessFaults.collect(scene);
      case WIPE -> ProcessFaults.wipe(scene);
      case CLONE -> CloneFault.start(scene);
      case KILL_ALL -> ProcessFaults.killAll(scene);
      case ZONE_LOSS -> ZoneFaults.lose(scene);
      case PARTITION -> NetworkFaults.isolate(scene);
      case ONE_WAY -> NetworkFaults.oneWay(scene);
      case BRIDGE -> NetworkFaults.bridge(scene);
      case RING -> NetworkFaults.ring(scene);
      case FLAP -> NetworkFaults.flap(scene);
      case DELAY -> NetworkFaults.delay(scene);
      case REORDER -> NetworkFaults.reorder(scene);
      case LOSS -> NetworkFaults.lose(scene);
      case DUPLICATE -> NetworkFaults.duplicate(scene);
      case CORRUPT -> NetworkFaults.corrupt(scene);
      case TRICKLE -> NetworkFaults.trickle(scene);
      case DISK_FULL -> DiskFaults.fill(scene);
      case POWER_LOSS -> PowerFaults.loseOne(scene);
      case BLACKOUT -> PowerFaults.loseAll(scene);
      case SLOW_DISK -> DiskFaults.slowDown(scene);
      case SYNC_ERRORS -> DiskFaults.refuseSyncs(scene);
      case WRITE_ERRORS -> DiskFaults.fail(scene);
      case READ_ERRORS -> DiskFaults.refuseReads(scene);
      case BIT_FLIPS -> DiskFaults.flipBits(scene);
      case NO_FILES -> ProcessFaults.noFiles(scene);
      case NO_MEMORY -> ProcessFaults.noMemory(scene);
      case SMALL_CONTAINER -> ContainerFault.shrink(scene);
      case CLOCK_JUMPS -> ClockFaults.jump(scene);
      case CLOCK_DRIFT -> ClockFaults.drift(scene);
      case NONSENSE -> Strangers.babble(scene);
      case INSIDER -> Insider.babble(scene);
      case FLOOD -> Strangers.flood(scene);
      case STORM -> NetworkFaults.storm(scene);
    };
  }

  /**
   * @param word as in {@link #word}
   * @throws IllegalArgumentException if there is none of that name
   */
  public static Fault ofWord(String word) {
    return EnumNames.parse("fault", word, List.of(values()));
  }
}
