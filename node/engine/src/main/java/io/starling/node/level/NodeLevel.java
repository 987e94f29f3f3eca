package io.starling.node.level;

import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The {@link FeatureLevel} of this node. A segment's own level is in its configuration, and follows
 * later. Any thread.
 */
public final class NodeLevel {
  /** The text of the ERR reply to a command that needs a higher level. */
  public static final String REFUSAL = refusal("this command", FeatureLevel.DATA_TYPES);

  private final IntConsumer store;
  private final List<Runnable> listeners = new ArrayList<>();
  private volatile int current;

  /**
   * Starts at the stored level.
   *
   * @param store makes a new level durable before it returns
   */
  public NodeLevel(int current, IntConsumer store) {
    this.current = current;
    this.store = store;
  }

  /** The level of a node without a data directory. */
  public static NodeLevel inMemory(int level) {
    return new NodeLevel(level, raised -> {});
  }

  /** Like {@link #REFUSAL}, for any feature and level. */
  public static String refusal(String feature, int level) {
    return feature
        + " needs feature level "
        + level
        + ": upgrade every node, then run `starling upgrade finalize`";
  }

  public int current() {
    return current;
  }

  /** Whether the formats and message kinds of {@link FeatureLevel#DATA_TYPES} may be used. */
  public boolean hasDataTypes() {
    return current >= FeatureLevel.DATA_TYPES;
  }

  /** Raises the level for good, unless it is that high already. Waits for the disk. */
  public synchronized void raise(int level) {
    if (!FeatureLevel.isSupported(level)) {
      throw new IllegalArgumentException("unsupported feature level " + level);
    }
    if (level > current) {
      store.accept(level);
      current = level;
      listeners.forEach(Runnable::run);
    }
  }

  /** Runs {@code listener} now and after each rise, in the thread that causes it. */
  public synchronized void watch(Runnable listener) {
    listeners.add(listener);
    listener.run();
  }
}
