package io.starling.node.client;

import io.starling.node.client.connection.Session;
import io.starling.node.client.io.ClientSocket;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.client.stats.CommandRecorder;
import io.starling.node.client.stats.CommandStatistics;
import io.starling.node.client.stats.MonitorFeed;
import io.starling.node.client.stats.MonitorQueue;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.reply.Reply;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.settings.LatencySettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects one client to the node's statistics and MONITOR feed. Used in its event loop. */
final class ClientActivity implements CommandRecorder.Client {
  private final ClientPort port;
  private final Session session;
  private final String address;
  private final LoopMetrics metrics;
  private final MonitorFeed feed;
  private final CommandRecorder recorder;
  private @Nullable MonitorQueue monitor;

  ClientActivity(ClientPort port, ClientSocket socket, ClientLoop loop, Session session) {
    this.port = port;
    this.session = session;
    this.address = ClientFilter.address(socket.remoteAddress());
    this.metrics = loop.metrics;
    CommandStatistics statistics = port.statistics().commands();
    this.feed = statistics.monitors();
    this.recorder = new CommandRecorder(statistics, loop.tasks, metrics, this);
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public String name() {
    return session.name();
  }

  @Override
  public LatencySettings settings() {
    return port.settings().get().latency();
  }

  CommandRecorder recorder() {
    return recorder;
  }

  /** Records the answered commands now, without waiting for their replies to be sent. */
  void flush() {
    recorder.flush(port.nanoTime().getAsLong());
  }

  /** This command is evaluated next. */
  void evaluates(Command command) {
    evaluates(command, 1);
  }

  void evaluates(Command command, int calls) {
    if (command.is(CommandFlag.WRITE)) {
      metrics.writes().add(calls);
    } else if (command.is(CommandFlag.READONLY)) {
      metrics.reads().add(calls);
    } else if (command.isWritingScript()) {
      metrics.scripts().add(calls);
    }
  }

  /** Whether each command must be shown to monitors, or this client is one. */
  boolean isMonitored() {
    return feed.isActive() || monitor != null;
  }

  /** Shows a dispatched command to the monitors, unless it was redirected or rejected at once. */
  void publish(Command command, List<byte[]> arguments, @Nullable Reply reply) {
    if (feed.isActive()
        && !(reply instanceof Reply.Failure failure
            && CommandRecorder.isRejection(failure.code()))) {
      feed.publish(command, arguments, session.context().database(), address);
    }
  }

  /** See {@link MonitorQueue#subscribe}. */
  void startMonitor(Runnable onData, Runnable onOverflow) {
    if (monitor == null) {
      monitor = MonitorQueue.subscribe(feed, onData, onOverflow);
    }
  }

  void stopMonitor() {
    if (monitor != null) {
      monitor.unsubscribe();
      monitor = null;
    }
  }

  /** Other threads may see a stale value. */
  boolean isMonitor() {
    return monitor != null;
  }

  boolean isMidMonitorLine() {
    return monitor != null && monitor.isMidLine();
  }

  /** Returns whether an interrupted line has ended, so that requests may be taken again. */
  boolean pushMonitorOutput(ReplyStream replies) {
    if (monitor == null) {
      return false;
    }
    boolean wasMidLine = monitor.isMidLine();
    replies.push(monitor);
    return wasMidLine && !isMidMonitorLine();
  }
}
