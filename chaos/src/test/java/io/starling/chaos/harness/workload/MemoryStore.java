package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A store in this JVM, one call at a time, that may keep its word badly. */
public final class MemoryStore implements Commands {
  private final Map<String, String> values = new HashMap<>();
  private final Map<String, Long> deadlines = new HashMap<>();
  private final int forgetsOneIn;
  private final double lives;
  private int writes;

  /**
   * @param forgetsOneIn 0: it forgets nothing
   */
  public MemoryStore(int forgetsOneIn) {
    this(forgetsOneIn, 1);
  }

  /**
   * @param forgetsOneIn of its acknowledged writes
   * @param lives how long values live, as a multiple of what they should
   */
  MemoryStore(int forgetsOneIn, double lives) {
    this.forgetsOneIn = forgetsOneIn;
    this.lives = lives;
  }

  /** What is there now. */
  synchronized Map<String, String> copy() {
    return Map.copyOf(values);
  }

  /** Forgets everything but that, between two calls. */
  synchronized void returnTo(Map<String, String> copy) {
    values.clear();
    values.putAll(copy);
  }

  public StoreClient client() {
    return new StoreClient() {
      @Override
      public Answer call(Call call) {
        synchronized (MemoryStore.this) {
          return Answer.of(perform(call));
        }
      }

      @Override
      public void close() {}
    };
  }

  /** Keys that it holds. */
  public synchronized int size() {
    return values.size();
  }

  @Override
  public @Nullable String get(String key) {
    Long deadline = deadlines.get(key);
    if (deadline != null && System.nanoTime() - deadline >= 0) {
      values.remove(key);
    }
    return values.get(key);
  }

  @Override
  public void set(String key, String value) {
    if (forgetsOneIn == 0 || ++writes % forgetsOneIn != 0) {
      values.put(key, value);
    }
  }

  @Override
  public void setFor(String key, String value, long millis) {
    values.put(key, value);
    deadlines.put(key, System.nanoTime() + (long) (lives * millis * 1_000_000));
  }

  @Override
  public @Nullable String getSet(String key, String value) {
    return values.put(key, value);
  }

  @Override
  public boolean setIfAbsent(String key, String value) {
    return values.putIfAbsent(key, value) == null;
  }

  @Override
  public long increment(String key, long delta) {
    String sum = Long.toString(Long.parseLong(values.getOrDefault(key, "0")) + delta);
    values.put(key, sum);
    return Long.parseLong(sum);
  }

  @Override
  public long append(String key, String suffix) {
    return values.merge(key, suffix, String::concat).length();
  }

  @Override
  public boolean delete(String key) {
    return values.remove(key) != null;
  }

  @Override
  public void setAll(Map<String, String> batch) {
    values.putAll(batch);
  }

  @Override
  public List<@Nullable String> getAll(List<String> keys) {
    List<@Nullable String> found = new ArrayList<>();
    keys.forEach(key -> found.add(values.get(key)));
    return found;
  }
}
