package io.starling.node.server;

import io.starling.node.platform.ScratchWork;
import io.starling.node.platform.Threads;
import io.starling.node.server.ScratchCluster.Activity;
import io.starling.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the JVM compile the request path before a node takes primary roles, by loading a {@link
 * ScratchCluster} in the same process. The node serves as usual meanwhile.
 *
 * <pre>
 * WAITING -> RUNNING: the node is ready, a rehearsal pays, and nothing is in the way
 * WAITING -> OVER:    otherwise, or if the node is not ready in time
 * RUNNING -> OVER:    the time is up, something is in the way, or the node stops
 * </pre>
 */
final class Rehearsal {
  /** In the data directory, where the next start finds what a killed process has left. */
  static final String DIRECTORY = "warm-up";

  private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);

  /** After this time the other nodes begin to pass roles. */
  private static final Duration READY_MAX = Duration.ofSeconds(10);

  private static final Duration LENGTH = Duration.ofSeconds(15);
  private static final Duration CLEAN_UP_MAX = Duration.ofSeconds(4);
  private static final Duration STOP_MAX = Duration.ofSeconds(15);
  private static final Duration LOOK = Duration.ofMillis(200);

  /** The node that is warmed. */
  interface Host {
    /** Whether it is ready, and has the reports of all other nodes. */
    boolean isSettled();

    /** Whether its cluster is busy, and its machine has time. */
    boolean isWorthwhile();

    /** Why it must not rehearse; empty if it may. */
    Optional<String> obstacle();

    /** Whether its event loops are late. */
    boolean isLate();
  }

  private final NodeSettings settings;
  private final Path directory;
  private final ScratchWork work;
  private final Host host;
  private final CountDownLatch cancelled = new CountDownLatch(1);
  private final Thread thread = Threads.daemon("starling-warm-up").newThread(this::supervise);
  private volatile boolean paused;
  private volatile boolean over;
  private volatile long answers;
  private volatile @Nullable String failure;

  Rehearsal(NodeSettings settings, ScratchWork work, Host host) {
    this.settings = settings;
    this.directory = settings.data().directory().resolve(DIRECTORY);
    this.work = work;
    this.host = host;
  }

  /** Returns at once. */
  void start() {
    thread.start();
  }

  /** Ends the load. Returns at once. */
  void cancel() {
    over = true;
    cancelled.countDown();
  }

  /** Waits until the scratch data is deleted. If time runs out, the next start deletes it. */
  void awaitEnd(Duration limit) {
    try {
      thread.join(Math.max(1, limit.toMillis()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The scratch requests that have succeeded. */
  long answers() {
    return answers;
  }

  private void supervise() {
    deleteFiles();
    try {
      if (!settings.balance().warmUp().isZero()
          && awaitSettled()
          && host.isWorthwhile()
          && host.obstacle().isEmpty()) {
        rehearse();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void deleteFiles() {
    try {
      ScratchCluster.delete(directory);
    } catch (IOException e) {
      LOG.warn("Could not delete the scratch data in {}", directory, e);
    }
  }

  private boolean awaitSettled() throws InterruptedException {
    long deadline = System.nanoTime() + READY_MAX.toNanos();
    while (!host.isSettled()) {
      if (isCancelledWithin(LOOK) || System.nanoTime() - deadline >= 0) {
        return false;
      }
    }
    return !over;
  }

  private void rehearse() throws InterruptedException {
    LOG.info("Warming up on scratch data for up to {} s", LENGTH.toSeconds());
    long start = System.nanoTime();
    Thread player = new Thread(work.begin(), this::play, "starling-scratch");
    String reason;
    try {
      player.setDaemon(true);
      player.start();
      reason = watch(start + LENGTH.toNanos());
      over = true;
      boolean _ = player.join(CLEAN_UP_MAX);
    } finally {
      over = true;
      work.end();
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    LOG.info("Warm-up ended after {} ms and {} requests: {}", millis, answers, reason);
    cleanUpAfter(player);
  }

  /** Nodes that are still running would report missing files as a disk failure. */
  private void cleanUpAfter(Thread player) throws InterruptedException {
    if (!player.join(STOP_MAX)) {
      // A node whose seed has failed tries to join until it is interrupted.
      player.interrupt();
    }
    if (player.join(STOP_MAX)) {
      deleteFiles();
    } else {
      LOG.warn("The scratch nodes have not stopped. The next start deletes {}", directory);
    }
  }

  /** Returns why the rehearsal ends. */
  private String watch(long deadlineNanos) throws InterruptedException {
    while (System.nanoTime() - deadlineNanos < 0) {
      if (isCancelledWithin(LOOK)) {
        return "this node is stopping";
      }
      Optional<String> obstacle = Optional.ofNullable(failure).or(host::obstacle);
      if (obstacle.isPresent()) {
        return obstacle.get();
      }
      paused = host.isLate();
    }
    return "complete";
  }

  private boolean isCancelledWithin(Duration time) throws InterruptedException {
    return cancelled.await(time.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** The nodes join under load, so that requests meet learners too. */
  private void play() {
    try (ScratchCluster cluster =
            new ScratchCluster(directory, settings, Activity.LIGHT, this::failed);
        ScratchLoad load = new ScratchLoad(cluster)) {
      while (!over) {
        long start = System.nanoTime();
        if (paused) {
          TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
        } else if (!cluster.change(start)) {
          answers = load.round();
          // The compilers need far more time than the requests that give them work.
          TimeUnit.NANOSECONDS.sleep(Math.min(System.nanoTime() - start, LOOK.toNanos()));
        }
      }
    } catch (IOException | StartRefusedException | InterruptedException | RuntimeException e) {
      failed("scratch load failure", e);
    }
  }

  private void failed(String what, Throwable cause) {
    failure = what + " (" + cause + ")";
  }
}
