package io.starling.node.importing.live;

import io.starling.node.command.reply.Reply;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects on demand, and turns to the next node after a failure. For one thread at a time. */
final class TargetConnection implements Pipeline, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<Endpoint> nodes;
  private final String owner;
  private int current;
  private @Nullable RespClient client;

  TargetConnection(List<Endpoint> nodes, String owner) {
    this.nodes = nodes;
    this.owner = owner;
  }

  /** The name lets writes pass the hold. Weaker levels could lose or misread the stored offset. */
  List<List<byte[]>> greeting() {
    return List.of(
        RespClient.words("CLIENT", "SETNAME", owner),
        RespClient.words("CLIENT", "LEVELS", "WRITE", "quorum", "READ", "primary"));
  }

  Endpoint endpoint() {
    return nodes.get(current);
  }

  private RespClient connected() throws IOException {
    if (client == null) {
      try {
        client = RespClient.connect(endpoint(), TIMEOUT);
      } catch (IOException e) {
        current = (current + 1) % nodes.size();
        throw e;
      }
      for (List<byte[]> command : greeting()) {
        client.call(command);
      }
    }
    return client;
  }

  @Override
  public List<Reply> exchange(List<List<byte[]>> commands) throws IOException {
    try {
      RespClient connection = connected();
      for (List<byte[]> command : commands) {
        connection.send(command);
      }
      connection.flush();
      List<Reply> replies = new ArrayList<>();
      while (replies.size() < commands.size()) {
        replies.add(connection.read());
      }
      return replies;
    } catch (IOException e) {
      reset();
      throw e;
    }
  }

  /** Runs a command once. */
  Reply call(String... words) throws IOException {
    Reply reply = exchange(List.of(RespClient.words(words))).getFirst();
    if (reply instanceof Reply.Failure) {
      reset();
    }
    Pipeline.requireSuccess(reply);
    return reply;
  }

  void snapshot(OutputStream into) throws IOException {
    try {
      RespClient connection = connected();
      connection.send("SYNC");
      connection.flush();
      SnapshotTransfer.copy(connection.input(), into);
    } finally {
      reset();
    }
  }

  @Override
  public void reset() {
    if (client != null) {
      close();
      current = (current + 1) % nodes.size();
    }
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
