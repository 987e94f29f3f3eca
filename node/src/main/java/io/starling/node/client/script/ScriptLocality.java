package io.starling.node.client.script;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers which scripts and functions stay within the segment of their keys. Any thread. */
final class ScriptLocality {
  /** A script is pipelined once it has run so often, and has never left its segment. */
  static final int LOCAL_RUNS_MIN = 100;

  private static final int SCRIPTS_MAX = 4_096;
  private static final int LEFT_SEGMENT = -1;

  /** By the hash of the name. Scripts that share one can only be trusted sooner or never. */
  private final Map<Integer, Integer> localRuns = new ConcurrentHashMap<>();

  boolean staysLocal(int script) {
    return localRuns.getOrDefault(script, 0) >= LOCAL_RUNS_MIN;
  }

  void ranLocally(int script) {
    makeRoom();
    localRuns.merge(script, 1, (runs, one) -> runs == LEFT_SEGMENT ? runs : runs + one);
  }

  void leftSegment(int script) {
    makeRoom();
    localRuns.put(script, LEFT_SEGMENT);
  }

  private void makeRoom() {
    if (localRuns.size() > SCRIPTS_MAX) {
      localRuns.clear();
    }
  }
}
