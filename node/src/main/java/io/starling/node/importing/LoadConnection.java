package io.starling.node.importing;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.ErrorReplyException;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connection that comes back by itself. The requests that it loses are answered with UNKNOWN. */
final class LoadConnection implements AutoCloseable {
  private static final Duration RETRY_TIME = Duration.ofMinutes(2);
  private static final long PAUSE_MILLIS_MAX = 500;

  /** A reply, and whether an earlier attempt may have been applied. */
  record Answer(Reply reply, boolean repeated) {}

  private final Endpoint endpoint;
  private final List<List<byte[]>> greeting;
  private @Nullable RespClient client;
  private Reply lost = Reply.failure(ErrorCode.TRYAGAIN, "not connected");
  private long selected;

  LoadConnection(Endpoint endpoint, List<List<byte[]>> greeting) {
    this.endpoint = endpoint;
    this.greeting = greeting;
  }

  boolean isAt(long database) {
    return client != null && selected == database;
  }

  /** Connects if necessary. No reply may be due. A failure shows in the next reply. */
  void select(long database) {
    try {
      if (client == null) {
        client = RespClient.connect(endpoint, TargetCluster.TIMEOUT);
        selected = 0;
        for (List<byte[]> command : greeting) {
          client.call(command);
        }
      }
      if (selected != database) {
        client.call("SELECT", Long.toString(database));
        selected = database;
      }
    } catch (ErrorReplyException refused) {
      drop(refused.code(), refused);
    } catch (IOException e) {
      drop(ErrorCode.TRYAGAIN, e);
    }
  }

  void send(List<byte[]> command) {
    try {
      if (client != null) {
        client.send(command);
        client.flush();
      }
    } catch (IOException e) {
      drop(ErrorCode.UNKNOWN, e);
    }
  }

  Reply read() {
    try {
      return client == null ? lost : client.read();
    } catch (IOException e) {
      drop(ErrorCode.UNKNOWN, e);
      return lost;
    }
  }

  /** Repeats a command until it succeeds, is refused for good, or the time for retries is over. */
  Answer insist(long database, List<byte[]> command) throws InterruptedIOException {
    long start = System.nanoTime();
    boolean repeated = false;
    for (long pauseMillis = 10; ; pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX)) {
      select(database);
      send(command);
      Reply reply = read();
      if (!(reply instanceof Reply.Failure failure)
          || !isTemporary(failure)
          || System.nanoTime() - start > RETRY_TIME.toNanos()) {
        return new Answer(reply, repeated);
      }
      repeated |= failure.code() == ErrorCode.UNKNOWN;
      pause(pauseMillis);
    }
  }

  private static boolean isTemporary(Reply.Failure failure) {
    return switch (failure.code()) {
      case UNKNOWN, TRYAGAIN, CLUSTERDOWN, NOREPLICAS, BUSY -> true;
      default -> false;
    };
  }

  private static void pause(long millis) throws InterruptedIOException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the load was interrupted");
    }
  }

  private void drop(ErrorCode code, IOException cause) {
    lost = Reply.failure(code, String.valueOf(cause.getMessage()));
    close();
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
