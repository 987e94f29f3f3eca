package io.starling.chaos.simulation.membership;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.AbstractQueue;
import java.util.Collections;
import java.util.Iterator;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Hooks;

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

  /** The instance whose step runs in this thread. */
  private static final ThreadLocal<@Nullable Chance> RUNNING = new ThreadLocal<>();

  static {
    Hooks.addQueueWrapper(Chance.class.getName(), Chance::reseeding);
  }

  private final RandomGenerator random;
  private long seed;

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
    ThreadLocalRandom _ = ThreadLocalRandom.current();
    seedThread(random.nextLong());
    RUNNING.set(this);
    try {
      step.run();
    } finally {
      RUNNING.remove();
    }
  }

  private void seedThread(long next) {
    seed = next;
    THREAD_SEED.set(Thread.currentThread(), threadSeed());
  }

  /** Every draw adds twice the thread's id to its seed. This cancels that for one draw. */
  private long threadSeed() {
    return seed - 2 * Thread.currentThread().threadId();
  }

  private static <T> Queue<T> reseeding(Queue<T> queue) {
    Chance running = RUNNING.get();
    return running == null ? queue : running.new ReseedingQueue<>(queue);
  }

  /** A step can handle several queued events, and draws once for each new member among them. */
  private final class ReseedingQueue<T> extends AbstractQueue<T> {
    private final Queue<T> queue;

    ReseedingQueue(Queue<T> queue) {
      this.queue = queue;
    }

    @Override
    public @Nullable T poll() {
      if ((long) THREAD_SEED.get(Thread.currentThread()) != threadSeed()) {
        seedThread(seed + 1);
      }
      return queue.poll();
    }

    @Override
    public boolean offer(T element) {
      return queue.offer(element);
    }

    @Override
    public @Nullable T peek() {
      return queue.peek();
    }

    @Override
    public Iterator<T> iterator() {
      return queue.iterator();
    }

    @Override
    public int size() {
      return queue.size();
    }
  }

  private static final class Shuffler extends Random {
    private static final long serialVersionUID = 1;

    @Override
    protected int next(int bits) {
      return SHUFFLES.get().nextInt() >>> (Integer.SIZE - bits);
    }
  }
}
