package io.starling.node.client;

import io.starling.node.client.keys.WholeKeyspace;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Syncs all segments, one round at a time. Callers that arrive meanwhile share the next round. */
final class SharedSync {
  private static final int WAITING_MAX = 65_536;

  private final WholeKeyspace keyspace;
  private final NodeLevel level;
  private final Executor loop;
  private List<Consumer<Reply>> waiting = new ArrayList<>();
  private boolean running;

  SharedSync(WholeKeyspace keyspace, NodeLevel level, Executor loop) {
    this.keyspace = keyspace;
    this.level = level;
    this.loop = loop;
  }

  /** Any thread. The caller gets OK or an error, in this object's event loop. */
  void request(Consumer<Reply> caller) {
    loop.execute(() -> {
      if (level.current() < FeatureLevel.ELASTIC) {
        caller.accept(
            Reply.failure(ErrorCode.ERR, NodeLevel.refusal("this command", FeatureLevel.ELASTIC)));
      } else if (waiting.size() == WAITING_MAX) {
        caller.accept(Reply.failure(ErrorCode.BUSY, "too many calls are waiting for the disks"));
      } else {
        waiting.add(caller);
        startIfDue();
      }
    });
  }

  private void startIfDue() {
    if (running || waiting.isEmpty()) {
      return;
    }
    List<Consumer<Reply>> callers = waiting;
    waiting = new ArrayList<>();
    running = true;
    keyspace.sync(outcome -> {
      running = false;
      callers.forEach(caller -> caller.accept(outcome));
      startIfDue();
    });
  }
}
