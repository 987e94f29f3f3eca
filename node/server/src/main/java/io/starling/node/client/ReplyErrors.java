package io.starling.node.client;

import io.starling.node.client.connection.Session;
import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.ErrorThrottle;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.function.LongSupplier;

/** Watches the replies of one connection, and pauses a client that causes too many errors. */
final class ReplyErrors {
  private final Session session;
  private final TaskLoop tasks;
  private final LongSupplier nanoTime;
  private final Runnable onResume;
  private final ErrorThrottle throttle;
  private boolean paused;

  ReplyErrors(Session session, TaskLoop tasks, LongSupplier nanoTime, Runnable onResume) {
    this.session = session;
    this.tasks = tasks;
    this.nanoTime = nanoTime;
    this.onResume = onResume;
    this.throttle = new ErrorThrottle(nanoTime.getAsLong());
  }

  boolean isPaused() {
    return paused;
  }

  void onSuccesses(int count) {
    throttle.onSuccesses(count);
  }

  void onFailure(Reply.Failure failure) {
    if (failure.code() == ErrorCode.UNKNOWN) {
      session.noteUnknown();
    }
    if (failure.code() != ErrorCode.ERR && failure.code() != ErrorCode.NOAUTH) {
      return; // MOVED, OOM and their like are no fault of the client.
    }
    long waitNanos = throttle.onError(nanoTime.getAsLong());
    if (waitNanos > 0 && !paused) {
      paused = true;
      tasks.schedule(this::resume, waitNanos);
    }
  }

  private void resume() {
    paused = false;
    onResume.run();
  }
}
