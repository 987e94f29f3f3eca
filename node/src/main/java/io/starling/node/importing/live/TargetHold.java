package io.starling.node.importing.live;

import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.Retry;
import io.starling.node.remote.Endpoint;
import io.starling.node.remote.ReconnectingClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The importer's side of the lease that suspends expiry, eviction and other clients' writes.
 * Thread-safe.
 */
final class TargetHold implements AutoCloseable {
  /** A source that is itself a replica receives the extension of a key late. */
  private static final long MARGIN_MILLIS = 60_000;

  private final ReconnectingClient connection;
  private final String owner;
  private long heldAtMillis;
  private boolean held;
  private String[] deletion = {};
  private volatile @Nullable String failure;

  TargetHold(List<Endpoint> nodes, String owner) {
    this.connection = TargetCommands.client(nodes, owner);
    this.owner = owner;
  }

  /**
   * @param offsetKeys are deleted at the end
   */
  synchronized void begin(long snapshotMillis, List<String> offsetKeys) throws IOException {
    deletion = Stream.concat(Stream.of("DEL"), offsetKeys.stream()).toArray(String[]::new);
    heldAtMillis = Math.max(0, snapshotMillis - MARGIN_MILLIS);
    Retry.until("suspend expiry at the target", () -> send("begin"));
    held = true;
  }

  /** {@link #requireHeld} reports a failure. */
  synchronized void renew() {
    try {
      if (held && failure == null) {
        Retry.until("keep expiry suspended at the target", () -> send("renew"));
      }
    } catch (IOException e) {
      failure = e.getMessage();
    }
  }

  void requireHeld() throws IOException {
    String reason = failure;
    if (reason != null) {
      throw new ImportStoppedException(reason);
    }
  }

  /**
   * Confirms that the lease never ran out, removes the stored offset, and opens the target to
   * clients.
   */
  synchronized void end() throws IOException {
    renew();
    requireHeld();
    Retry.until("remove the key " + owner, () -> TargetCommands.call(connection, deletion));
    Retry.until("resume expiry at the target", () -> send("end"));
    held = false;
  }

  private Reply send(String verb) throws IOException {
    return TargetCommands.call(
        connection, "CONFIG", "SET", "import-hold", verb + " " + owner + " " + heldAtMillis);
  }

  @Override
  public synchronized void close() {
    try (connection) {
      if (held) {
        held = false;
        failure = "the import was stopped";
        send("end");
        TargetCommands.call(connection, deletion);
      }
    } catch (IOException e) {
      // The lease runs out by itself.
    }
  }
}
