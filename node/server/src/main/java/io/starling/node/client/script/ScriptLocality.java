package io.starling.node.client.script;

import io.starling.node.script.ScriptRegistry;
import io.starling.storage.id.HashSlot;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Knows which scripts and functions stay within the segment of their keys. Any thread.
 *
 * <p>Past runs count only for keys with a hash tag. Without one, the application was not written
 * for a cluster, and a rare branch may well use a key of another segment.
 */
final class ScriptLocality {
  private static final int LOCAL_RUNS_MIN = 100;
  private static final int SCRIPTS_MAX = 4_096;
  private static final int LEFT_SEGMENT = -1;
  private static final int DECLARED_KEYS_ONLY = Integer.MAX_VALUE;

  private final ScriptRegistry scripts;
  private final Map<String, Integer> localRuns = new ConcurrentSkipListMap<>();

  ScriptLocality(ScriptRegistry scripts) {
    this.scripts = scripts;
  }

  boolean staysLocal(String script, byte[] firstKey) {
    Integer known = localRuns.get(script);
    int runs = known == null ? analyse(script) : known;
    return runs == DECLARED_KEYS_ONLY || (runs == LOCAL_RUNS_MIN && hasHashTag(firstKey));
  }

  private int analyse(String script) {
    byte[] source = scripts.source(script);
    if (source == null) {
      return 0;
    }
    int runs = KeyAnalysis.usesDeclaredKeysOnly(source) ? DECLARED_KEYS_ONLY : 0;
    makeRoom();
    localRuns.putIfAbsent(script, runs);
    return runs;
  }

  boolean hasStayedLocal(String script) {
    return localRuns.getOrDefault(script, 0) == LOCAL_RUNS_MIN;
  }

  static boolean hasHashTag(byte[] key) {
    return HashSlot.hashedFrom(key, 0, key.length) > 0;
  }

  void ranLocally(String script) {
    makeRoom();
    localRuns.merge(
        script,
        1,
        (runs, one) -> runs == LEFT_SEGMENT || runs >= LOCAL_RUNS_MIN ? runs : runs + one);
  }

  void leftSegment(String script) {
    makeRoom();
    localRuns.put(script, LEFT_SEGMENT);
  }

  private void makeRoom() {
    if (localRuns.size() > SCRIPTS_MAX) {
      localRuns.clear();
    }
  }
}
