package io.starling.node.acl;

import io.starling.node.command.Glob;
import io.starling.node.command.argument.RefusedException;

/**
 * Bounds the pattern matching of one check, which runs in an event loop. Once it is spent, nothing
 * matches.
 */
final class MatchBudget {
  private static final long STEPS_MAX = 20_000_000;

  private long stepsLeft = STEPS_MAX;

  boolean matches(Glob shared, byte[] name) {
    if (stepsLeft <= 0) {
      return false;
    }
    Glob glob = shared.copy();
    glob.allowSteps(stepsLeft);
    try {
      return glob.matches(name);
    } catch (RefusedException spent) {
      return false;
    } finally {
      stepsLeft -= glob.steps() + Glob.STEPS_PER_TRY;
    }
  }

  long spentUnits() {
    return Glob.unitsOf(STEPS_MAX - stepsLeft);
  }
}
