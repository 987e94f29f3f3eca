package io.starling.node.importing.live;

import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.Retry;
import io.starling.node.remote.RespClient;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Moves the replication stream into the spool on its own thread, and resumes it at the exact byte
 * after a break.
 */
final class SourceLink implements AutoCloseable {
  private final Source source;
  private final Spool spool;
  private final Consumer<String> notices;
  private final Thread receiver =
      Thread.ofPlatform().daemon().name("import-link").unstarted(this::run);
  private final byte[] chunk = new byte[64 << 10];
  private volatile RespClient client;
  private volatile Source.Position received;
  private volatile boolean closed;

  /**
   * @param client has just received the snapshot at {@code start}
   */
  SourceLink(
      Source source,
      RespClient client,
      Source.Position start,
      Spool spool,
      Consumer<String> notices) {
    this.source = source;
    this.client = client;
    this.received = start;
    this.spool = spool;
    this.notices = notices;
  }

  void start() {
    receiver.start();
  }

  Source.Position received() {
    return received;
  }

  /**
   * Keeps the source from dropping the link. Offset 0 keeps WAIT and FAILOVER from counting on it.
   */
  void acknowledge() {
    RespClient current = client;
    try {
      current.send("REPLCONF", "ACK", "0");
      current.flush();
    } catch (IOException e) {
      // The receiver finds the broken connection, after the bytes that did arrive.
    }
  }

  private void run() {
    String reason = "the link to the source has ended";
    try {
      while (!closed) {
        try {
          receive();
        } catch (ImportStoppedException e) {
          throw e;
        } catch (IOException e) {
          if (!closed) {
            notices.accept("Lost the link to the source: " + e.getMessage());
            client = Retry.until("resume from the source", this::reconnect);
            notices.accept("Resumed at offset " + received.offset());
          }
        }
      }
    } catch (IOException e) {
      reason = String.valueOf(e.getMessage());
    } finally {
      spool.fail(reason);
      client.close();
    }
  }

  private void receive() throws IOException {

    int count = client.input().read(chunk);
    if (count < 0) {
      throw new EOFException("it closed the connection");
    }
    Source.Position before = received;
    received = new Source.Position(before.history(), before.offset() + count);
    ByteBuffer bytes = ByteBuffer.wrap(chunk, 0, count);
    while (bytes.hasRemaining() && !closed) {
      spool.offer(bytes);
    }
  }

  private RespClient reconnect() throws IOException {
    client.close();
    RespClient fresh = source.connect();
    try {
      Source.Position before = received;
      received = new Source.Position(Source.resume(fresh, before), before.offset());
      return fresh;
    } catch (IOException e) {
      fresh.close();
      throw e;
    }
  }

  @Override
  public void close() {
    closed = true;
    client.close();
    receiver.interrupt();
  }
}
