package io.starling.node.client;

import io.starling.node.client.io.TaskLoop;
import io.starling.node.client.limits.TurnBudget;
import io.starling.node.client.reply.ReplyStream;
import io.starling.node.metrics.LoopMetrics;
import io.starling.node.resp.ShortReplies;

/** What the connections of one event loop share, on all ports. Belongs to that loop. */
public final class ClientLoop {
  private static final int REPLY_CHUNK_BYTES = 8 << 10;

  final TaskLoop tasks;
  final LoopMetrics metrics;
  final TurnBudget turns;
  final RunReader runs;
  final ReplyStream.LoopReplies replies;

  public ClientLoop(TaskLoop tasks, LoopMetrics metrics, LocalLoop local) {
    this(tasks, metrics, local, new TurnBudget(task -> tasks.schedule(task, 0)));
  }

  ClientLoop(TaskLoop tasks, LoopMetrics metrics, LocalLoop local, TurnBudget turns) {
    this.tasks = tasks;
    this.metrics = metrics;
    this.turns = turns;
    this.runs = new RunReader(local);
    this.replies =
        new ReplyStream.LoopReplies(
            tasks, new ShortReplies(REPLY_CHUNK_BYTES), local::writeJournal);
  }
}
