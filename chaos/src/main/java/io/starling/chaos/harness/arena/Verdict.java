package io.starling.chaos.harness.arena;

/** What a run has shown. */
public interface Verdict {
  /** Whether all was as it must be. */
  boolean held();

  /** The whole of it, for people. */
  String text();

  /** The closing line of a text report. */
  default String result() {
    return held() ? "PASSED" : "FAILED";
  }
}
