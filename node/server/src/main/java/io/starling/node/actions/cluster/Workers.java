package io.starling.node.actions.cluster;

import io.starling.node.platform.Threads;
import io.starling.node.rpc.PeerAction;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One thread for each kind of work, so that a slow forecast delays neither a change nor another
 * report. Idle threads end, and a full queue rejects the task.
 */
record Workers(ExecutorService reports, ExecutorService forecasts, ExecutorService changes) {
  private static final int QUEUED_MAX = 128;

  Workers() {
    this(worker("cluster-reports"), worker("cluster-forecasts"), worker("cluster-changes"));
  }

  private static ExecutorService worker(String name) {
    return new ThreadPoolExecutor(
        0, 1, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(QUEUED_MAX), Threads.daemon(name));
  }

  Executor of(PeerAction action) {
    if (action.isChange()) {
      return changes;
    }
    return action == PeerAction.HISTORY ? forecasts : reports;
  }

  void stop() {
    List.of(reports, forecasts, changes).forEach(ExecutorService::shutdownNow);
  }
}
