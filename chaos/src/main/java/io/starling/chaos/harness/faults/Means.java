package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.ClockLibrary;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.IsolatedNetwork;
import io.starling.chaos.harness.process.MemoryLimit;
import io.starling.chaos.harness.process.OwnDisk;
import io.starling.chaos.harness.process.TamperedCalls;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What a fault needs of the cluster, and of the machine that it is made on. */
public enum Means {
  /** Signals to processes of one's own. */
  SIGNALS,
  /** A network namespace for each node. */
  NETWORK,
  /** A disk for each node. */
  DISK,
  /** Limits of a running process. */
  LIMITS,
  /** A control group that has too little memory. */
  MEMORY,
  /** Clocks of a process's own. */
  CLOCKS,
  /** To stand between a running process and the kernel. */
  TRACING,
  /** Nodes that stand in several zones. */
  ZONES;

  private static final Map<Means, Optional<String>> OBSTACLES = new ConcurrentHashMap<>();

  /** Why this machine does not have it, as it was when first asked; empty if it does. */
  public Optional<String> obstacle() {
    return OBSTACLES.computeIfAbsent(this, Means::look);
  }

  private Optional<String> look() {
    return switch (this) {
      case SIGNALS, ZONES -> Optional.empty();
      case NETWORK -> IsolatedNetwork.obstacle();
      case DISK -> OwnDisk.obstacle();
      case LIMITS -> missing("prlimit");
      case MEMORY -> MemoryLimit.obstacle();
      case CLOCKS -> ClockLibrary.obstacle();
      case TRACING -> TamperedCalls.obstacle();
    };
  }

  private static Optional<String> missing(String command) {
    try {
      String _ = HostCommand.run(command, "--version");
      return Optional.empty();
    } catch (IOException absent) {
      return Optional.of("command not found: " + command);
    }
  }
}
