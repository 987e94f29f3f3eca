package io.starling.node.transaction;

import io.starling.node.command.CommandServices;
import java.util.function.BooleanSupplier;

/**
 * Runs the tasks of one large request outside its event loop, one at a time and in order. Unless
 * noted, its methods are for those tasks.
 */
public interface Worker {
  /** Queues a task. Any thread. */
  void execute(Runnable task);

  /** Queues a task for the event loop, and keeps the order of such tasks. */
  void inLoop(Runnable task);

  /** Runs a task that may call {@link #await}. Nothing may follow this call in the current task. */
  void runBlocking(Runnable task);

  /** Runs queued tasks until a condition holds. */
  void await(BooleanSupplier condition);

  /** Their {@code publish} calls back in a task. */
  CommandServices services();

  /** The CPU time of the thread that runs a blocking task. */
  long cpuNanos();

  ScratchFile newScratchFile();

  /** A temporary file. Its methods throw {@link LimitExceededException} if the disk fails them. */
  interface ScratchFile {
    void write(long position, byte[] bytes, int offset, int length);

    void read(long position, byte[] bytes, int offset, int length);

    void close();
  }
}
