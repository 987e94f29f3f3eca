package io.starling.node.remote;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives the writes to a socket a timeout, by closing the socket under one that is stuck. */
final class TimedOutput extends OutputStream {
  private final OutputStream out;
  private final Runnable abort;
  private final Duration timeout;

  TimedOutput(OutputStream out, Duration timeout, Runnable abort) {
    this.out = out;
    this.timeout = timeout;
    this.abort = abort;
  }

  @Override
  public void write(int octet) throws IOException {
    write(new byte[] {(byte) octet}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    var unused =
        written
            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(
                inTime -> {
                  if (!inTime) {
                    abort.run();
                  }
                });
    try {
      out.write(bytes, offset, length);
    } finally {
      written.complete(true);
    }
  }
}
