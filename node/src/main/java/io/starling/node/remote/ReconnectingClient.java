package io.starling.node.remote;

import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects on demand. After an I/O error it drops the connection, so that a late reply is never
 * taken for that of another command, and turns to the next node. It repeats no command. For one
 * thread at a time.
 *
 * <p>{@link #exchange} and {@link #use} throw when the connection fails. A caller that keeps
 * commands in flight uses {@link #select}, {@link #send} and {@link #read} instead, and reads an
 * error reply for each command that the failure has affected.
 */
public final class ReconnectingClient implements Pipeline, AutoCloseable {
  /** Work on an open connection, which leaves no reply unread. */
  public interface Operation<T> {
    T run(RespClient client) throws IOException;
  }

  /** The replies to so many commands fit the buffers of a socket, if they are short. */
  private static final int UNANSWERED_MAX = 4096;

  private final List<Endpoint> nodes;
  private final Duration timeout;
  private final List<List<byte[]>> greeting;
  private final boolean patient;
  private int current;
  private @Nullable RespClient client;
  private long selected;
  private Reply replyWhileDisconnected = Reply.failure(ErrorCode.TRYAGAIN, "not connected");

  /**
   * @param timeout as in {@link RespClient#connect}
   * @param greeting commands that must succeed first on each connection
   */
  public ReconnectingClient(List<Endpoint> nodes, Duration timeout, List<List<byte[]>> greeting) {
    this(nodes, timeout, greeting, /* patient= */ false);
  }

  /** For requests that may take minutes: it waits beyond the timeout for a node that is alive. */
  public static ReconnectingClient patient(
      List<Endpoint> nodes, Duration timeout, List<List<byte[]>> greeting) {
    return new ReconnectingClient(nodes, timeout, greeting, /* patient= */ true);
  }

  private ReconnectingClient(
      List<Endpoint> nodes, Duration timeout, List<List<byte[]>> greeting, boolean patient) {
    this.patient = patient;
    this.nodes = List.copyOf(nodes);
    this.timeout = timeout;
    this.greeting = greeting;
  }

  /** The node that gets the next command. */
  public Endpoint endpoint() {
    return nodes.get(current);
  }

  /** Connects if necessary, and runs the operation once. If it fails, the connection is dropped. */
  public <T> T use(Operation<T> operation) throws IOException {
    try {
      return operation.run(connected());
    } catch (IOException e) {
      turnToNextNode();
      throw e;
    }
  }

  private RespClient connected() throws IOException {
    if (client == null) {
      client =
          patient
              ? RespClient.connectPatiently(endpoint(), timeout)
              : RespClient.connect(endpoint(), timeout);
      selected = 0;
      for (List<byte[]> command : greeting) {
        client.call(command);
      }
    }
    return client;
  }

  @Override
  public List<Reply> exchange(List<List<byte[]>> commands) throws IOException {
    return use(connection -> {
      List<Reply> replies = new ArrayList<>();
      while (replies.size() < commands.size()) {
        int end = Math.min(commands.size(), replies.size() + UNANSWERED_MAX);
        for (List<byte[]> command : commands.subList(replies.size(), end)) {
          connection.send(command);
        }
        connection.flush();
        while (replies.size() < end) {
          replies.add(connection.read());
        }
      }
      return replies;
    });
  }

  /** Whether it is connected, and {@link #select} has nothing to do. */
  public boolean isAt(long database) {
    return client != null && selected == database;
  }

  /** Connects if necessary. No reply may be due. A failure shows in the next replies. */
  public void select(long database) {
    try {
      RespClient connection = connected();
      if (selected != database) {
        connection.call("SELECT", Long.toString(database));
        selected = database;
      }
    } catch (ErrorReplyException refused) {
      fail(refused.code(), refused);
    } catch (IOException e) {
      fail(ErrorCode.TRYAGAIN, e);
    }
  }

  /** Never connects: the replies of two connections would be mixed up. */
  public void send(List<byte[]> command) {
    try {
      if (client != null) {
        client.send(command);
        client.flush();
      }
    } catch (IOException e) {
      fail(ErrorCode.UNKNOWN, e);
    }
  }

  /** The next reply; {@code UNKNOWN} if the connection broke after the last {@link #select}. */
  public Reply read() {
    try {
      return client == null ? replyWhileDisconnected : client.read();
    } catch (IOException e) {
      fail(ErrorCode.UNKNOWN, e);
      return replyWhileDisconnected;
    }
  }

  private void fail(ErrorCode code, IOException cause) {
    replyWhileDisconnected = Reply.failure(code, String.valueOf(cause.getMessage()));
    turnToNextNode();
  }

  @Override
  public void reset() {
    if (client != null) {
      turnToNextNode();
    }
  }

  private void turnToNextNode() {
    close();
    current = (current + 1) % nodes.size();
  }

  /** Drops the connection. Further use connects to the same node again. */
  @Override
  public void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
