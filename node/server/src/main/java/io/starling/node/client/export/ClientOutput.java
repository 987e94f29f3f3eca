package io.starling.node.client.export;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.starling.node.client.connection.Connection;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Lets a thread write to a connection at the client's pace, with one piece in flight. */
final class ClientOutput extends OutputStream {
  static final int PIECE_BYTES = 256 << 10;
  private static final int STALL_SECONDS = 60;
  private final Connection connection;
  private @Nullable Promise<Boolean> inFlight;
  private long written;

  ClientOutput(Connection connection) {
    this.connection = connection;
  }

  long written() {
    return written;
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet});
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; done += PIECE_BYTES) {
      byte[] piece =
          Arrays.copyOfRange(bytes, offset + done, offset + Math.min(length, done + PIECE_BYTES));
      flush();
      Promise<Boolean> sent = ImmediateEventExecutor.INSTANCE.newPromise();
      inFlight = sent;
      written += piece.length;
      connection.loop().execute(() -> connection.stream(piece, sent::trySuccess));
    }
  }

  @Override
  public void flush() throws IOException {
    Promise<Boolean> sent = inFlight;
    if (sent == null) {
      return;
    }
    if (!sent.awaitUninterruptibly(STALL_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("the client has not read for " + STALL_SECONDS + " seconds");
    }
    if (!sent.getNow()) {
      throw new IOException("the connection was closed");
    }
  }
}
