package io.starling.node.transaction.driver;

import java.util.LinkedHashMap;

/**
 * The declared keys that each script left alone in its latest runs, by their position. Not locking
 * them saves two steps each, and a wrong guess costs one more round.
 */
final class UnusedKeys {
  private static final int SCRIPTS_MAX = 1_024;

  private record Runs(long latest, long previous) {}

  /** By the hash of the script's name or source, least recently used first. */
  private final LinkedHashMap<Integer, Runs> byScript = new LinkedHashMap<>();

  /** A bit for each of the first 64 keys. */
  long of(int script) {
    Runs runs = byScript.get(script);
    return runs == null ? 0 : runs.latest() & runs.previous();
  }

  void note(int script, long unused) {
    byScript.putLast(
        script, new Runs(unused, byScript.getOrDefault(script, new Runs(0, 0)).latest()));
    if (byScript.size() > SCRIPTS_MAX) {
      byScript.pollFirstEntry();
    }
  }
}
