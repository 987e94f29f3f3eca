package io.starling.node.replication;

import io.starling.node.command.CommandServices;
import io.starling.node.transaction.RequestMemory;
import io.starling.node.transaction.Worker;
import io.starling.node.transaction.WorkerSettings;
import io.starling.node.transaction.Workers;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Workers without threads: a blocked task lets the rest of the test's cluster go on meanwhile. */
final class TestWorkers implements Workers {
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final CommandServices services;
  private final Consumer<BooleanSupplier> runUntil;

  boolean enabled;
  RequestMemory memory = new RequestMemory(64 << 20);
  WorkerSettings settings = new WorkerSettings(600, 1 << 20, 2, 1_024, 4_096);

  /** The worker's node has died: no task runs any more. */
  boolean dead;

  long cpuNanos;
  long cpuNanosPerReading;
  int openFiles;

  /** Unwinds the task of a node that has died. */
  private static final class Death extends Error {
    private static final long serialVersionUID = 1L;
  }

  TestWorkers(CommandServices services, Consumer<BooleanSupplier> runUntil) {
    this.services = services;
    this.runUntil = runUntil;
  }

  /** False if there is none. */
  boolean runTask() {
    Runnable task = dead ? null : tasks.poll();
    if (task != null) {
      try {
        task.run();
      } catch (Death died) {
        return false;
      }
    }
    return task != null;
  }

  @Override
  public boolean areEnabled() {
    return enabled;
  }

  @Override
  public RequestMemory memory() {
    return memory;
  }

  @Override
  public WorkerSettings settings() {
    return settings;
  }

  @Override
  public Worker open() {
    return new Worker() {
      @Override
      public void execute(Runnable task) {
        tasks.add(task);
      }

      @Override
      public void inLoop(Runnable task) {
        if (!dead) {
          task.run();
        }
      }

      @Override
      public void runBlocking(Runnable task) {
        task.run();
      }

      @Override
      public void await(BooleanSupplier condition) {
        if (!condition.getAsBoolean()) {
          runUntil.accept(() -> dead || condition.getAsBoolean());
        }
        if (dead) {
          throw new Death();
        }
      }

      @Override
      public CommandServices services() {
        return services;
      }

      @Override
      public long cpuNanos() {
        cpuNanos += cpuNanosPerReading;
        return cpuNanos;
      }

      @Override
      public ScratchFile newScratchFile() {
        openFiles++;
        return new HeapFile();
      }
    };
  }

  private final class HeapFile implements Worker.ScratchFile {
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
      openFiles--;
    }
  }
}
