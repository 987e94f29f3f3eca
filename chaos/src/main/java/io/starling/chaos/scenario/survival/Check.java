package io.starling.chaos.scenario.survival;

/**
 * Something that must be so.
 *
 * @param what in words, as it should be
 * @param held whether it is so, as far as anybody can tell
 * @param judged false: nobody can tell yet
 * @param found what was seen, for people
 */
record Check(String what, boolean held, boolean judged, String found) {
  Check(String what, boolean held, String found) {
    this(what, held, /* judged= */ true, found);
  }

  /** One that takes more than was seen. */
  static Check open(String what, String missing) {
    return new Check(what, /* held= */ true, /* judged= */ false, missing);
  }

  /** For a table. */
  String mark() {
    if (!judged) {
      return "?";
    }
    return held ? "ok" : "FAILED";
  }
}
