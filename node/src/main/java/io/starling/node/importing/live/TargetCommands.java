package io.starling.node.importing.live;

import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.Pipeline;
import io.starling.node.remote.ReconnectingClient;
import io.starling.node.remote.RespClient;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/** How a live import logs in at its target, and which of the target's errors it retries. */
final class TargetCommands {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private TargetCommands() {}

  /** For the hold, which must turn to another node before its lease ends. */
  static ReconnectingClient client(List<Endpoint> nodes, String owner) {
    return new ReconnectingClient(nodes, TIMEOUT, greeting(owner));
  }

  /** For writes and snapshots, which may take minutes. */
  static ReconnectingClient patientClient(List<Endpoint> nodes, String owner) {
    return ReconnectingClient.patient(nodes, TIMEOUT, greeting(owner));
  }

  /** The name lets writes pass the hold. Weaker levels could lose or misread the stored offset. */
  static List<List<byte[]>> greeting(String owner) {
    return List.of(
        RespClient.words("CLIENT", "SETNAME", owner),
        RespClient.words("CLIENT", "LEVELS", "WRITE", "quorum", "READ", "primary"));
  }

  /** Runs a command once. After an error, the next command goes to another node. */
  static Reply call(Pipeline target, String... words) throws IOException {
    Reply reply = target.exchange(List.of(RespClient.words(words))).getFirst();
    if (reply instanceof Reply.Failure) {
      target.reset();
    }
    requireSuccess(reply);
    return reply;
  }

  static void snapshot(ReconnectingClient target, OutputStream into) throws IOException {
    try {
      target.use(client -> {
        client.send("SYNC");
        client.flush();
        SnapshotTransfer.copy(client.input(), into);
        return into;
      });
    } finally {
      target.reset();
    }
  }

  /** Throws for an error: {@link ImportStoppedException} unless it is temporary. */
  static void requireSuccess(Reply reply) throws IOException {
    if (reply instanceof Reply.Failure failure) {
      throw isTemporary(failure)
          ? new IOException(failure.line())
          : new ImportStoppedException(failure.line());
    }
  }

  static boolean isTemporary(Reply.Failure failure) {
    return failure
        .line()
        .matches(
            "(EXECABORT [^:]*: )?(UNKNOWN|TRYAGAIN|CLUSTERDOWN|BUSY|NOREPLICAS|OOM|DISKFULL) .*");
  }
}
