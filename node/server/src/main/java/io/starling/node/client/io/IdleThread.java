package io.starling.node.client.io;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Makes executors with one thread, which ends when it is idle. Their users bound the queue. */
public final class IdleThread {
  private static final int IDLE_SECONDS = 10;

  private IdleThread() {}

  public static Executor named(String name) {
    return new ThreadPoolExecutor(
        0,
        1,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        Thread.ofPlatform().name(name).daemon().factory());
  }
}
