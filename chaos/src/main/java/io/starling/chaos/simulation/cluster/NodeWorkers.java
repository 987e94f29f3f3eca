package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.LargeEvent;
import io.starling.chaos.simulation.world.Coroutine;
import io.starling.node.command.CommandServices;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.WorkerSettings;
import io.starling.node.transaction.Workers;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The workers of a simulated process. Their tasks are events, some of them late, and a blocking
 * task is a {@link Coroutine}.
 */
final class NodeWorkers implements Workers {
  private static final long DELAY_NANOS_MAX = 200_000;
  private static final int STALLS_ONE_OF = 5_000;

  /** Longer than locks last. */
  private static final long STALL_NANOS_MAX = 4_000_000_000L;

  private final NodeProcess process;
  private final SimulationContext context;
  private final RandomGenerator random;
  private final RequestMemory memory;
  private final Set<Coroutine> suspended = new LinkedHashSet<>();

  NodeWorkers(NodeProcess process, SimulationContext context, RandomGenerator random) {
    this.process = process;
    this.context = context;
    this.random = random;
    this.memory = new RequestMemory(context.large().memoryBytes());
  }

  @Override
  public boolean areEnabled() {
    return context.level().current() >= FeatureLevel.ELASTIC;
  }

  @Override
  public RequestMemory memory() {
    return memory;
  }

  @Override
  public WorkerSettings settings() {
    return context.large().worker();
  }

  @Override
  public Worker open() {
    context.witness().coverage().happened(LargeEvent.STARTED);
    if (memory.waitingCount() > 0) {
      context.witness().coverage().happened(LargeEvent.QUEUED_FOR_MEMORY);
    }
    return new QueuedWorker();
  }

  /** Frees the threads of a process that has ended. */
  void end() {
    suspended.forEach(Coroutine::cancel);
    suspended.clear();
  }

  private void later(long delayNanos, Runnable task) {
    context.queue().after(delayNanos, () -> process.inLoop(task));
  }

  private final class QueuedWorker implements Worker {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final CommandServices services = process.services().forWorker();
    private @Nullable Coroutine blocking;
    private BooleanSupplier awaited = () -> true;
    private long cpuNanos;

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
      if (tasks.size() == 1) {
        boolean stalls = random.nextInt(STALLS_ONE_OF) == 0 && !context.stepFaults().areOver();
        later(random.nextLong(stalls ? STALL_NANOS_MAX : DELAY_NANOS_MAX), this::drain);
      }
    }

    private void drain() {
      while (!tasks.isEmpty()) {
        tasks.element().run();
        Coroutine waiting = blocking;
        if (waiting != null && awaited.getAsBoolean()) {
          run(waiting, waiting::resume);
        }
        tasks.remove();
      }
    }

    @Override
    public void inLoop(Runnable task) {
      later(0, task);
    }

    @Override
    public void runBlocking(Runnable task) {
      Coroutine started = new Coroutine();
      blocking = started;
      run(started, () -> started.start(task));
    }

    private void run(Coroutine coroutine, Runnable step) {
      suspended.remove(coroutine);
      step.run();
      if (coroutine.isDone()) {
        blocking = null;
      } else {
        suspended.add(coroutine);
      }
    }

    @Override
    public void await(BooleanSupplier condition) {
      if (!condition.getAsBoolean()) {
        awaited = condition;
        Objects.requireNonNull(blocking).suspend();
      }
    }

    @Override
    public CommandServices services() {
      return services;
    }

    @Override
    public long cpuNanos() {
      cpuNanos += DELAY_NANOS_MAX;
      return cpuNanos;
    }

    @Override
    public ScratchFile newScratchFile() {
      context.witness().coverage().happened(LargeEvent.SCRATCH_FILE_USED);
      return new HeapFile();
    }
  }

  private static final class HeapFile implements Worker.ScratchFile {
    private byte[] content = {};

    @Override
    public void write(long position, byte[] bytes, int offset, int length) {
      if (position + length > content.length) {
        content = Arrays.copyOf(content, 2 * Math.toIntExact(position + length));
      }
      System.arraycopy(bytes, offset, content, (int) position, length);
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) {
      System.arraycopy(content, (int) position, bytes, offset, length);
    }

    @Override
    public void close() {
      content = new byte[0];
    }
  }
}
