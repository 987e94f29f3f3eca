package io.starling.chaos.harness.workload;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.chaos.checker.Call;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A store that loses power while clients write, and comes back with what it had some time before.
 */
@Timeout(60)
final class LapseTest {
  private static final int THREADS = 4;
  private static final int CALLS = 6_000;

  private static final WorkloadSettings SETTINGS =
      new WorkloadSettings(THREADS, 2, 8, 100, CallMix.EVEN, 0, 1, Promise.LASTING);

  private final MemoryStore store = new MemoryStore(0);
  private final StoreClient honest = store.client();
  private final AtomicInteger calls = new AtomicInteger();
  private volatile boolean down;
  private BinaryOperator<String> changed = (key, value) -> value;

  /** Answers nothing while the store has no power. */
  private final StoreClient client =
      new StoreClient() {
        @Override
        public Answer call(Call call) {
          synchronized (store) {
            calls.incrementAndGet();
            return down ? Answer.unreachable() : honest.call(call);
          }
        }

        @Override
        public void close() {}
      };

  @Test
  void forgivesThatTheLastWritesAreMissing() throws InterruptedException {
    Findings findings = run(/* lostCalls= */ CALLS, /* forgivenCalls= */ CALLS);
    assertTrue(findings.isClean(), findings::toString);
  }

  @Test
  void findsWhatIsMissingThoughItWasOlder() throws InterruptedException {
    Findings findings = run(/* lostCalls= */ CALLS, /* forgivenCalls= */ CALLS / 10);
    assertTrue(findings.lostWrites() > 0, findings::toString);
  }

  /** Nobody has promised the last writes, but nothing else may have come in their place. */
  @Test
  void findsWhatWasNeverThere() throws InterruptedException {
    changed = (key, value) -> key.contains("log") ? value + value : value;
    Findings findings = run(/* lostCalls= */ CALLS, /* forgivenCalls= */ CALLS);
    assertTrue(findings.contradictions() > 0, findings::toString);
  }

  /**
   * @param lostCalls how many calls before the blow are as if they had not been
   * @param forgivenCalls of how many that is allowed
   */
  private Findings run(int lostCalls, int forgivenCalls) throws InterruptedException {
    Workload workload = new Workload(SETTINGS, Collections.nCopies(THREADS, client));
    workload.start();
    awaitCalls(CALLS);
    long since = System.nanoTime();
    Map<String, String> kept = new TreeMap<>(store.copy());
    awaitCalls(lostCalls - forgivenCalls);
    since = lostCalls == forgivenCalls ? since : System.nanoTime();
    awaitCalls(forgivenCalls);
    synchronized (store) {
      down = true;
    }
    kept.replaceAll(changed);
    store.returnTo(kept);
    workload.forgive(since);
    down = false;
    awaitCalls(CALLS);
    workload.stop();
    return workload.judge(client).findings();
  }

  private void awaitCalls(int count) {
    int until = calls.get() + count;
    while (calls.get() < until) {
      Thread.onSpinWait();
    }
  }
}
