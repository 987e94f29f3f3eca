package io.starling.chaos.harness.workload;

import io.starling.chaos.checker.LinearizabilityChecker;
import io.starling.chaos.checker.LostWriteCheck;

/** What servers promise of writes they have acknowledged, which is what they are judged by. */
public enum Promise {
  /**
   * They last, and one order explains all answers: {@link LinearizabilityChecker}, {@link
   * LostWriteCheck}.
   */
  LASTING,
  /**
   * They may be lost with the node that acknowledged them, unless somebody has read them: {@link
   * io.starling.chaos.checker.SeenValueCheck}.
   */
  LASTING_ONCE_SEEN
}
