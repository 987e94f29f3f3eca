package io.starling.node.remote;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives the writes to a socket a timeout, by closing the socket under one that is stuck. */
final class TimedOutput extends OutputStream {
  /** The timeout is for each step, so that a long argument can take longer. */
  private static final int STEP_BYTES = 1 << 20;

  private final OutputStream out;
  private final Runnable abort;
  private final Duration timeout;
  private final Patience patience;

  TimedOutput(OutputStream out, Duration timeout, Patience patience, Runnable abort) {
    this.patience = patience;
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
    for (int left = length; left > 0; left -= STEP_BYTES) {
      CompletableFuture<Boolean> written = new CompletableFuture<>();
      watch(written, 1);
      try {
        out.write(bytes, offset + length - left, Math.min(left, STEP_BYTES));
      } finally {
        written.complete(true);
      }
    }
  }

  private void watch(CompletableFuture<Boolean> written, int timeouts) {
    CompletableFuture<Boolean> inTime = new CompletableFuture<>();
    var unused = written.thenAccept(inTime::complete);
    unused =
        inTime
            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
            .thenAccept(done -> {
              if (!done) {
                Thread.startVirtualThread(() -> overdue(written, timeouts));
              }
            });
  }

  private void overdue(CompletableFuture<Boolean> written, int timeouts) {
    if (patience.waitsOn(timeouts)) {
      watch(written, timeouts + 1);
    } else if (!written.isDone()) {
      abort.run();
    }
  }
}
