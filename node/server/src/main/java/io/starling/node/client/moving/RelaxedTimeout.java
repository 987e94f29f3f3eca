package io.starling.node.client.moving;

import io.netty.util.AttributeKey;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.pubsub.Subscriber;
import io.starling.node.command.reply.Reply;
import io.starling.node.resp.RespVersion;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the blocking commands and subscriptions of one redis-py connection from the socket timeout
 * of ten seconds that its pool has after a MOVING from any node. While that message is valid, each
 * MIGRATED restarts the timeout; afterwards it restores the application's own. Used in the
 * connection's loop, unless noted.
 */
final class RelaxedTimeout {
  private static final AttributeKey<RelaxedTimeout> KEY = AttributeKey.valueOf("relaxed-timeout");
  private static final Duration INTERVAL = Duration.ofSeconds(4);

  /** They outlast a MOVING that is sent before the first. Each costs redis-py a stack frame. */
  private static final long MESSAGES_MAX = MaintenanceNotices.VALIDITY.dividedBy(INTERVAL) + 3;

  private static final Reply MIGRATED =
      new Reply.Aggregate(
          Reply.Aggregate.Kind.PUSH, List.of(Reply.Bulk.of("MIGRATED"), Reply.number(0)));

  private final Connection connection;
  private TaskLoop.@Nullable Timer timer;
  private volatile boolean waitedLong;

  private RelaxedTimeout(Connection connection) {
    this.connection = connection;
  }

  /** A blocking command or a subscription begins. */
  static void onLongWait(Connection connection) {
    RelaxedTimeout timeout = connection.attribute(KEY).get();
    if (timeout == null) {
      timeout = new RelaxedTimeout(connection);
      connection.attribute(KEY).set(timeout);
    }
    timeout.schedule(MESSAGES_MAX);
  }

  /** Whether a command of the connection has ever waited for some seconds. Any thread. */
  static boolean hasWaitedLong(Connection connection) {
    RelaxedTimeout timeout = connection.attribute(KEY).get();
    return timeout != null && timeout.waitedLong;
  }

  private void schedule(long messages) {
    if (timer != null) {
      timer.cancel();
    }
    timer = connection.loop().schedule(() -> send(messages), INTERVAL.toNanos());
  }

  private void send(long messages) {
    timer = null;
    boolean waits = connection.session().isBlocked() || Subscriber.of(connection) != null;
    if (waits && connection.session().version() == RespVersion.RESP3) {
      waitedLong = true;
      connection.push(MIGRATED);
      if (messages > 1) {
        schedule(messages - 1);
      }
    }
  }
}
