package io.starling.node.transaction.evaluation;

import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.LargeLimits;
import io.starling.storage.id.FeatureLevel;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The budget of an evaluation on a worker. It waits for missing data until guessing promises to be
 * cheaper, and accounts for the evaluation's heap.
 */
final class WorkerBudget extends EvaluationBudget {
  private static final long UNITS_BETWEEN_CHECKS = 5_000;

  /** A round trip costs about as much. */
  private static final long UNITS_PER_WAIT = 2_000;

  private static final long GUESSES_MIN = 4_096;

  private final LargeEvaluation.Host host;
  private final LargeLimits limits;
  private final long guessesBase;
  private long waitsLeft;
  private long guessesMax;
  private long speculationUnits;
  private long speculationEnd = Long.MAX_VALUE;
  private long lastingBytes;
  private long heldBytes;
  private @Nullable ScriptClock script;

  /**
   * @param waits for keys before it guesses, besides those that its work so far justifies
   * @param knownKeys about how many earlier evaluations have found
   */
  WorkerBudget(LargeEvaluation.Host host, long waits, long knownKeys) {
    this.host = host;
    this.limits = host.worker().services().limits();
    this.waitsLeft = waits;
    this.guessesBase = GUESSES_MIN + 4 * knownKeys;
  }

  @Override
  long check() {
    if (units() > speculationEnd) {
      throw endOfSpeculation();
    }
    host.keepAlive();
    if (script != null) {
      script.check(host.worker().cpuNanos(), units());
    }
    return units() + UNITS_BETWEEN_CHECKS;
  }

  @Override
  boolean require(BooleanSupplier need) {
    while (!need.getAsBoolean()) {
      if (misses() > 0 || waitsLeft + units() / UNITS_PER_WAIT <= 0) {
        guess();
        return false;
      }
      waitsLeft--;
      waitFor(host::completeReads);
    }
    return true;
  }

  /** Guessing goes on while it finds further keys, up to a multiple of what is known. */
  private void guess() {
    long worth = missed();
    if (misses() == 1) {
      speculationUnits = worth;
      guessesMax = guessesBase + units();
    }
    speculationEnd = misses() > guessesMax ? 0 : units() + speculationUnits;
  }

  /** Runs something that waits for a segment. Its CPU time is not a script's own. */
  void waitFor(Runnable wait) {
    ScriptClock running = script;
    long before = running == null ? 0 : host.worker().cpuNanos();
    wait.run();
    if (running != null) {
      running.skip(host.worker().cpuNanos() - before);
    }
  }

  @Override
  long enter(Command command) {
    if (command.is(CommandFlag.NO_MANDATORY_KEYS)) {
      script = new ScriptClock(limits.scriptTime(), host.worker().cpuNanos(), units());
    } else if (script != null) {
      script.enterCommand();
    }
    return heldBytes;
  }

  @Override
  void leave(Command command, long heldBefore) {
    if (command.is(CommandFlag.NO_MANDATORY_KEYS)) {
      script = null;
    } else if (script != null) {
      script.leaveCommand();
    }
    heldBytes = heldBefore;
  }

  @Override
  void chargeGrowth(boolean newEntry, long bytes) {
    keep((newEntry ? HeadTable.KEY_OVERHEAD_BYTES : 0) + bytes);
    super.chargeGrowth(newEntry, bytes);
  }

  /** For memory that lasts until the evaluation ends. */
  void keep(long bytes) {
    lastingBytes += bytes;
    host.needMemory(lastingBytes + heldBytes);
  }

  @Override
  public void hold(long bytes) {
    heldBytes += bytes;
    host.needMemory(lastingBytes + heldBytes);
  }

  @Override
  public void checkValue(long length) {
    limits.checkValue(length);
  }

  @Override
  public void checkReply(long bytes) {
    host.checkMemory(bytes);
  }

  @Override
  public boolean isLarge() {
    return true;
  }

  @Override
  int featureLevel() {
    return FeatureLevel.ELASTIC;
  }
}
