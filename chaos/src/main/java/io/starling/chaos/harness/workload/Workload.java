package io.starling.chaos.harness.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Threads at work on a cluster. Start it, do what is to be endured, stop it, then ask what it
 * found. Used by one thread.
 */
public final class Workload {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
  private static final int LAST_READ_TRIES = 100;

  private final List<Lane> lanes = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<@Nullable Throwable> broken = new AtomicReference<>();
  private final HistoryCheckQueue checkQueue;
  private final int laneCount;
  private long beganNanos;

  /**
   * @param clients one for each thread; they stay open
   */
  public Workload(WorkloadSettings settings, List<StoreClient> clients) {
    this(settings, clients, /* widePairs= */ false);
  }

  /**
   * @param widePairs whether what is written together lies in two slots of a segment, which cluster
   *     clients refuse
   */
  public Workload(WorkloadSettings settings, List<StoreClient> clients, boolean widePairs) {
    laneCount = settings.lanes();
    checkQueue = new HistoryCheckQueue(settings.promise(), settings.seed());
    List<String> tags = SlotTags.spread(laneCount);
    List<String> pairTags = widePairs ? SlotTags.beside(laneCount) : tags;
    for (int lane = 0; lane < laneCount; lane++) {
      KeyFamily first = new KeyFamily(tags.get(lane), pairTags.get(lane), settings.seed(), 0);
      lanes.add(new Lane(first, settings.operationsPerGeneration()));
    }
    for (int i = 0; i < settings.threads(); i++) {
      List<Worker.NumberedLane> own = lanesOf(i % settings.teams(), settings.teams());
      workers.add(new Worker(i, clients.get(i), own, settings, checkQueue));
    }
  }

  private List<Worker.NumberedLane> lanesOf(int team, int teams) {
    List<Worker.NumberedLane> own = new ArrayList<>();
    for (int lane = team; lane < lanes.size(); lane += teams) {
      own.add(new Worker.NumberedLane(lane, lanes.get(lane)));
    }
    return own;
  }

  public void start() {
    beganNanos = System.nanoTime();
    for (Worker worker : workers) {
      Thread thread = new Thread(worker, "worker-" + threads.size());
      thread.setDaemon(true);
      thread.setUncaughtExceptionHandler((dead, why) -> broken.compareAndSet(null, why));
      threads.add(thread);
      thread.start();
    }
  }

  /** Nobody calls until {@link #resume}; what is under way ends. */
  public void pause() {
    workers.forEach(worker -> worker.pause(true));
  }

  public void resume() {
    workers.forEach(worker -> worker.pause(false));
  }

  /**
   * From now on large values are written as well, some mebibytes a second; or no more, and those
   * that are there are read again, judged and deleted by and by.
   */
  public void writeBulk(boolean wanted) {
    checkQueue.bulk().grow(wanted);
  }

  /** Bytes of large values that were acknowledged since they were wanted. */
  public long bulkBytes() {
    return checkQueue.bulk().bytes();
  }

  /**
   * From now on writes that were acknowledged later than that, in ticks of {@link System#nanoTime},
   * may be missing. To be called while no server runs.
   */
  public void forgive(long since) {
    lanes.forEach(Lane::renew);
    checkQueue.forgive(new Lapse(since, System.nanoTime()));
  }

  /** To be called before the wall clock of a server is set, which deadlines depend on. */
  public void expectClocksApart(Duration most) {
    checkQueue.clocks().differ(most);
  }

  /** To be called when all wall clocks are right again. */
  public void expectRightClocks() {
    checkQueue.clocks().agree();
  }

  /** Returns when the calls under way have ended. */
  public void stop() throws InterruptedException {
    workers.forEach(Worker::stop);
    for (Thread thread : threads) {
      if (!thread.join(STOP_TIMEOUT)) {
        throw new IllegalStateException(thread.getName() + " did not stop within " + STOP_TIMEOUT);
      }
    }
    Throwable why = broken.get();
    if (why != null) {
      // Workers judge as well: what this one has seen was not looked at.
      throw new IllegalStateException("a client thread failed", why);
    }
  }

  /**
   * Reads every key of the run and judges all that was not judged yet. If nothing is wrong the keys
   * are deleted then. After {@link #stop}, with a cluster that is whole.
   */
  public WorkloadReport judge(StoreClient client) {
    for (Lane lane : lanes) {
      lane.unfinished().forEach(checkQueue::leaveOpen);
    }
    long unread = checkQueue.closeAll(client, LAST_READ_TRIES);
    List<WorkerLog> logs = workers.stream().map(Worker::log).toList();
    return WorkloadReport.of(
        logs,
        AnsweredCalls.of(logs, laneCount),
        LoadSecond.of(logs, beganNanos),
        unread,
        checkQueue.findings());
  }

  /** The keys that were deleted in the end, of which none may ever be there again. */
  public List<String> deleted() {
    return checkQueue.deleted();
  }

  /** How many calls have ended; a figure for people, not exact while it runs. */
  public long operationsSoFar() {
    return workers.stream().mapToLong(worker -> worker.log().operations()).sum();
  }
}
