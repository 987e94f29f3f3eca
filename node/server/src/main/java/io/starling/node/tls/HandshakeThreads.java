package io.starling.node.tls;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the key operations of TLS handshakes, which take milliseconds each and would keep an event
 * loop from renewing its leases. All ports of a process share it. Thread-safe.
 */
public final class HandshakeThreads implements Executor {
  public static final HandshakeThreads SHARED = new HandshakeThreads();

  private static final int THREADS_MAX = 4;

  /** With so many waiting, further clients wait in the listen backlog, where they cost nothing. */
  private static final int WAITING_ENOUGH = 64;

  /** Sockets that are open already may all begin at once. Beyond this, a handshake fails. */
  private static final int WAITING_MAX = 16_384;

  private final ThreadPoolExecutor threads;
  private final Set<Runnable> awaitingRoom = new LinkedHashSet<>();

  private HandshakeThreads() {
    int count = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors());
    threads =
        new ThreadPoolExecutor(
            count,
            count,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING_MAX),
            Thread.ofPlatform().name("starling-handshake-", 0).daemon().factory());
    threads.allowCoreThreadTimeOut(true);
  }

  @Override
  public void execute(Runnable step) {
    threads.execute(() -> {
      takeAwaiting().forEach(Runnable::run);
      step.run();
    });
  }

  /** Whether enough handshakes wait. If so, a task runs once, when half of them are done. */
  public synchronized boolean isBacklogged(Runnable whenRoom) {
    boolean backlogged = threads.getQueue().size() >= WAITING_ENOUGH;
    if (backlogged) {
      awaitingRoom.add(whenRoom);
    }
    return backlogged;
  }

  private synchronized List<Runnable> takeAwaiting() {
    if (threads.getQueue().size() > WAITING_ENOUGH / 2) {
      return List.of();
    }
    List<Runnable> tasks = List.copyOf(awaitingRoom);
    awaitingRoom.clear();
    return tasks;
  }
}
