package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.resp.RequestLimits;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes the commands of all event loops to the MONITOR clients. Any thread. */
public final class MonitorFeed {
  private static final int EVENT_OVERHEAD_BYTES = 128;
  private static final int ARGUMENT_OVERHEAD_BYTES = 24;

  private final List<MonitorQueue> queues = new CopyOnWriteArrayList<>();
  private final InstantSource wallClock;
  private volatile boolean active;

  /** A command, shared by all queues; {@code bytes} estimates the memory that it retains. */
  record Event(Instant time, int database, String address, List<byte[]> arguments, long bytes) {}

  MonitorFeed(InstantSource wallClock) {
    this.wallClock = wallClock;
  }

  public boolean isActive() {
    return active;
  }

  /** Publishes a command unless it is administrative, as Redis does. */
  public void publish(Command command, List<byte[]> arguments, int database, String address) {
    if (command.is(CommandFlag.ADMIN)) {
      return;
    }
    // A copy, since the arguments may be a part of a large transaction.
    List<byte[]> shown =
        Redaction.apply(
            command,
            RequestLimits.isLarge(arguments)
                ? SlowLog.abbreviate(arguments)
                : List.copyOf(arguments));
    long bytes = EVENT_OVERHEAD_BYTES;
    for (byte[] argument : shown) {
      bytes += argument.length + ARGUMENT_OVERHEAD_BYTES;
    }
    Event event = new Event(wallClock.instant(), database, address, shown, bytes);
    for (MonitorQueue queue : queues) {
      queue.offer(event);
    }
  }

  synchronized void add(MonitorQueue queue) {
    queues.add(queue);
    active = true;
  }

  synchronized void remove(MonitorQueue queue) {
    queues.remove(queue);
    active = !queues.isEmpty();
  }
}
