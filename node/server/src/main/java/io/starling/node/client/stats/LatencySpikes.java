package io.starling.node.client.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The latency monitor: for each event, the worst spike of each second that had one. Any thread. */
public final class LatencySpikes {
  private static final int SAMPLES_MAX = 160;

  private final Map<String, History> events = new TreeMap<>();

  /** One spike. */
  public record Sample(long epochSecond, long millis) {}

  /**
   * The latest samples of an event, oldest first and never empty.
   *
   * @param worstMillis includes samples that were dropped
   */
  public record History(List<Sample> samples, long worstMillis) {}

  LatencySpikes() {}

  synchronized void add(String event, long epochSecond, long millis) {
    History old = events.getOrDefault(event, new History(List.of(), 0));
    boolean sameSecond =
        !old.samples().isEmpty() && old.samples().getLast().epochSecond() == epochSecond;
    if (sameSecond && old.samples().getLast().millis() >= millis) {
      return;
    }
    List<Sample> samples = new ArrayList<>(old.samples());
    if (sameSecond) {
      samples.removeLast();
    } else if (samples.size() == SAMPLES_MAX) {
      samples.removeFirst();
    }
    samples.add(new Sample(epochSecond, millis));
    events.put(event, new History(List.copyOf(samples), Math.max(old.worstMillis(), millis)));
  }

  /** A snapshot by event name. */
  public synchronized Map<String, History> all() {
    return new TreeMap<>(events);
  }

  /** Discards the named events, or all if none is named, and returns how many there were. */
  public synchronized int reset(List<String> names) {
    int before = events.size();
    events.keySet().removeIf(event -> names.isEmpty() || names.contains(event));
    return before - events.size();
  }
}
