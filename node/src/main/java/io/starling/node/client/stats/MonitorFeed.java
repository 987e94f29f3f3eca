package io.starling.node.client.stats;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes the commands of all event loops to the MONITOR clients. Any thread; never blocks. */
public final class MonitorFeed {
  private static final int EVENT_OVERHEAD_BYTES = 128;
  private static final int ARGUMENT_OVERHEAD_BYTES = 24;

  private final List<MonitorQueue> queues = new CopyOnWriteArrayList<>();

  /** A command, shared by all queues; {@code bytes} estimates the memory that it retains. */
  record Event(Instant time, String address, List<byte[]> arguments, long bytes) {}

  MonitorFeed() {}

  public boolean isActive() {
    return !queues.isEmpty();
  }

  /** Publishes a command unless it is administrative, as Redis does. */
  public void publish(Command command, List<byte[]> arguments, String address) {
    if (command.is(CommandFlag.ADMIN)) {
      return;
    }
    List<byte[]> shown = Redaction.apply(command, arguments);
    long bytes = EVENT_OVERHEAD_BYTES;
    for (byte[] argument : shown) {
      bytes += argument.length + ARGUMENT_OVERHEAD_BYTES;
    }
    Event event = new Event(Instant.now(), address, shown, bytes);
    for (MonitorQueue queue : queues) {
      queue.offer(event);
    }
  }

  void add(MonitorQueue queue) {
    queues.add(queue);
  }

  void remove(MonitorQueue queue) {
    queues.remove(queue);
  }
}
