package io.starling.node.actions;

import io.starling.node.loop.NodeLoop;
import io.starling.node.loop.NodeLoops;
import io.starling.node.loop.Turn;
import io.starling.node.replication.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lets an admin action work on the replicas, each in its own loop. */
public final class LoopCalls {
  /** Less than an admin client waits for its answer. */
  private static final long MILLIS_MAX = 4_000;

  private LoopCalls() {}

  /**
   * Applies a function to every replica and waits for the results.
   *
   * @throws IllegalStateException if a loop does not answer in time
   */
  public static <T> List<T> onReplicas(NodeLoops loops, Function<Replica, T> function) {
    List<T> results = new ArrayList<>();
    for (NodeLoop loop : loops.all()) {
      Turn.in(
              loop::run,
              () -> loop.shard().replicas().forEach(each -> results.add(function.apply(each))))
          .awaitAtMost(MILLIS_MAX);
    }
    return results;
  }
}
