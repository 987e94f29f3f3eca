package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.Call;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys of one generation of a lane: all in one hash slot, but for one perhaps, each used in one
 * way.
 *
 * @param tag hash tag that puts them there
 * @param pairTag that of the second key of a pair
 * @param run that has them: what is left under way of another one never touches them
 * @param generation counted from 0 in each lane
 */
record KeyFamily(String tag, String pairTag, long run, int generation) {
  KeyFamily next() {
    return new KeyFamily(tag, pairTag, run, generation + 1);
  }

  /** Overwritten, read and deleted. */
  String register() {
    return key("register");
  }

  /** Set if absent, and deleted. */
  String lock() {
    return key("lock");
  }

  /** Only counted up. */
  String counter() {
    return key("counter");
  }

  /** Only appended to. */
  String log() {
    return key("log");
  }

  /** Only written and read together. */
  List<String> pair() {
    return List.of(key("left"), key(pairTag, "right"));
  }

  /** Written for a while, and read. */
  String session() {
    return key("session");
  }

  /** All that is to be known of them in the end: what is written together is read together too. */
  List<Call> readings() {
    List<Call> readings = new ArrayList<>();
    all().forEach(key -> readings.add(new Call.Read(key)));
    readings.add(new Call.BatchRead(pair()));
    return readings;
  }

  List<String> all() {
    return List.of(
        register(), lock(), counter(), log(), session(), pair().getFirst(), pair().getLast());
  }

  private String key(String use) {
    return key(tag, use);
  }

  private String key(String slot, String use) {
    return "{" + slot + "}" + use + "." + run + "." + generation;
  }
}
