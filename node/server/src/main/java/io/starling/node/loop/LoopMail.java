package io.starling.node.loop;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The requests and replies that one loop has for the others. Those of a turn cross as one task for
 * each loop, after the sender's journal records are written. Belongs to the sending loop.
 */
final class LoopMail {
  /** So that the other loop works while this one's turn goes on. */
  private static final int TASKS_MAX = 64;

  private final Executor endOfTurn;
  private final Runnable beforeOutput;
  private final Map<NodeLoop, List<Runnable>> byLoop = new LinkedHashMap<>();
  private final Runnable sendAll = this::sendAll;
  private boolean scheduled;

  LoopMail(Executor endOfTurn, Runnable beforeOutput) {
    this.endOfTurn = endOfTurn;
    this.beforeOutput = beforeOutput;
  }

  void post(NodeLoop to, Runnable task) {
    List<Runnable> tasks = byLoop.computeIfAbsent(to, _ -> new ArrayList<>());
    tasks.add(task);
    if (tasks.size() == TASKS_MAX) {
      byLoop.remove(to);
      send(to, tasks);
    } else if (!scheduled) {
      scheduled = true;
      endOfTurn.execute(sendAll);
    }
  }

  private void sendAll() {
    scheduled = false;
    byLoop.forEach(this::send);
    byLoop.clear();
  }

  private void send(NodeLoop to, List<Runnable> tasks) {
    beforeOutput.run();
    to.run(() -> tasks.forEach(to::runGuarded));
  }
}
