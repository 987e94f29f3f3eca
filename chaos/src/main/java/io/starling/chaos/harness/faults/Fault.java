package io.starling.chaos.harness.faults;

import static io.starling.chaos.harness.faults.Means.CLOCKS;
import static io.starling.chaos.harness.faults.Means.DISK;
import static io.starling.chaos.harness.faults.Means.LIMITS;
import static io.starling.chaos.harness.faults.Means.MEMORY;
import static io.starling.chaos.harness.faults.Means.NETWORK;
import static io.starling.chaos.harness.faults.Means.SIGNALS;
import static io.starling.chaos.harness.faults.Means.TRACING;
import static io.starling.chaos.harness.faults.Means.ZONES;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** What can go wrong. */
public enum Fault {
  KILL(3_000, SIGNALS, "a node is killed (SIGKILL), and started again"),
  RESTART(0, SIGNALS, "a node is told to end (SIGTERM), and started again"),
  HICCUP(400, SIGNALS, "a node stands still, for less than a lease"),
  STOP(25_000, SIGNALS, "a node stands still, longer than every timeout"),
  STARVE(5_000, SIGNALS, "a node gets a fifth of its processor time"),
  PAUSES(
      8_000,
      SIGNALS,
      "a node stands still most of the time, for up to 2 s, as when its heap is too small"),
  WIPE(1_000, SIGNALS, "a node dies and loses its disk"),
  KILL_ALL(1_000, SIGNALS, "all nodes are killed at once"),
  ZONE_LOSS(0, ZONES, "a zone dies, and is back when others have taken its copies"),

  PARTITION(10_000, NETWORK, "a node, or up to half of them, is kept from the others"),
  ONE_WAY(6_000, NETWORK, "a node hears the others, or they hear it, not both"),
  BRIDGE(6_000, NETWORK, "two halves see each other only through one node"),
  RING(6_000, NETWORK, "each node sees only its neighbours"),
  FLAP(6_000, NETWORK, "a node's connection comes and goes"),
  DELAY(5_000, NETWORK, "packets take 50 to 150 ms"),
  REORDER(5_000, NETWORK, "a third of the packets overtakes the others"),
  LOSS(5_000, NETWORK, "a tenth of the packets is lost"),
  DUPLICATE(5_000, NETWORK, "a fifth of the packets arrives twice"),
  CORRUPT(5_000, NETWORK, "bits flip on the way, past TCP's checksum"),
  TRICKLE(5_000, NETWORK, "a node's line carries 100 kB a second"),

  DISK_FULL(5_000, DISK, "a node can write nothing any more"),
  POWER_LOSS(1_000, DISK, "a node loses power, and what it had not synced"),
  BLACKOUT(1_000, DISK, "all nodes lose power at once"),
  WRITE_ERRORS(5_000, DISK, "a node's disk fails: no write succeeds any more"),
  SLOW_DISK(5_000, TRACING, "a node's disk takes 0.3 s for each sync"),
  SYNC_ERRORS(3_000, TRACING, "a node's disk answers each sync with an error"),
  READ_ERRORS(10_000, TRACING, "a node starts again on a disk that does not read its stores"),
  BIT_FLIPS(0, SIGNALS, "a node dies, and bits flip in its files"),
  NO_FILES(5_000, LIMITS, "a node can open no file and no connection"),

  NO_MEMORY(5_000, MEMORY, "a node gets no memory any more; the kernel kills most for it"),

  CLOCK_JUMPS(5_000, CLOCKS, "a node's time of day jumps by up to half an hour"),
  CLOCK_DRIFT(10_000, CLOCKS, "a node's clock gains or loses 15 ms a second"),

  NONSENSE(4_000, SIGNALS, "strangers talk nonsense to all ports of a node"),
  INSIDER(4_000, SIGNALS, "one who knows the secret talks nonsense to a node"),
  FLOOD(4_000, SIGNALS, "strangers take all connections that a node has for clients"),

  STORM(5_000, NETWORK, "one node dies, another starves, packets are lost");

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
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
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
    return Arrays.stream(values())
        .filter(fault -> fault.word().equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no fault \""
                        + word
                        + "\"; there are "
                        + words()
                        + ". What has happened to other systems is played by `starling"
                        + " simulate-faults --scenario all`"));
  }

  private static String words() {
    return Arrays.stream(values()).map(Fault::word).collect(Collectors.joining(", "));
  }
}
