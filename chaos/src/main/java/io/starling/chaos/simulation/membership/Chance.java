package io.starling.chaos.simulation.membership;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Collections;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * What ScaleCube draws: it asks the JVM's own sources of chance, {@link Collections#shuffle} and
 * {@link ThreadLocalRandom}, which are given their seed before each of its steps. Other threads
 * notice nothing.
 */
final class Chance {
  /** By which {@link Collections#shuffle} draws in a thread of a run. */
  private static final ThreadLocal<RandomGenerator> SHUFFLES =
      ThreadLocal.withInitial(SplittableRandom::new);

  private static final VarHandle THREAD_SEED = takeOver();

  private final RandomGenerator random;

  Chance(RandomGenerator random) {
    this.random = random;
  }

  private static VarHandle takeOver() {
    try {
      Field shuffler = Collections.class.getDeclaredField("r");
      shuffler.setAccessible(true);
      shuffler.set(null, new Shuffler());
      return MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup())
          .findVarHandle(Thread.class, "threadLocalRandomSeed", long.class);
    } catch (ReflectiveOperationException otherJdk) {
      throw new IllegalStateException("cannot seed ThreadLocalRandom on this JDK", otherJdk);
    }
  }

  /** Lets a step of ScaleCube draw what this run has for it. */
  void take(Runnable step) {
    SHUFFLES.set(new SplittableRandom(random.nextLong()));
    // Asked once, it gives the thread a seed of its own first.
    ThreadLocalRandom unused = ThreadLocalRandom.current();
    // What it draws depends on the number of the thread, too, which is another one each time.
    THREAD_SEED.set(
        Thread.currentThread(), random.nextLong() - 2 * Thread.currentThread().threadId());
    step.run();
  }

  private static final class Shuffler extends Random {
    private static final long serialVersionUID = 1;

    @Override
    protected int next(int bits) {
      return SHUFFLES.get().nextInt() >>> (Integer.SIZE - bits);
    }
  }
}
