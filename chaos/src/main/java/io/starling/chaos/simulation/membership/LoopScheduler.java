package io.starling.chaos.simulation.membership;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/** What Reactor takes for a thread: the loop of a simulated node. */
final class LoopScheduler implements Scheduler {
  private static final long ONCE = -1;

  private final NodeLoop loop;
  private final Chance chance;

  LoopScheduler(NodeLoop loop, Chance chance) {
    this.loop = loop;
    this.chance = chance;
  }

  @Override
  public long now(TimeUnit unit) {
    return unit.convert(loop.nowNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public Disposable schedule(Runnable task) {
    return new Timer(task, ONCE, () -> false).in(0);
  }

  @Override
  public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
    return new Timer(task, ONCE, () -> false).in(unit.toNanos(delay));
  }

  @Override
  public Disposable schedulePeriodically(
      Runnable task, long initialDelay, long period, TimeUnit unit) {
    return new Timer(task, unit.toNanos(period), () -> false).in(unit.toNanos(initialDelay));
  }

  @Override
  public Worker createWorker() {
    return new LoopWorker();
  }

  private final class Timer implements Disposable {
    private final Runnable task;
    private final long periodNanos;
    private final BooleanSupplier over;
    private boolean disposed;

    Timer(Runnable task, long periodNanos, BooleanSupplier over) {
      this.task = task;
      this.periodNanos = periodNanos;
      this.over = over;
    }

    Timer in(long delayNanos) {
      loop.after(Math.max(0, delayNanos), this::fire);
      return this;
    }

    private void fire() {
      if (!isDisposed()) {
        chance.take(task);
        if (periodNanos != ONCE) {
          in(periodNanos);
        }
      }
    }

    @Override
    public void dispose() {
      disposed = true;
    }

    @Override
    public boolean isDisposed() {
      return disposed || over.getAsBoolean();
    }
  }

  private final class LoopWorker implements Worker {
    private boolean disposed;

    @Override
    public Disposable schedule(Runnable task) {
      return new Timer(task, ONCE, this::isDisposed).in(0);
    }

    @Override
    public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
      return new Timer(task, ONCE, this::isDisposed).in(unit.toNanos(delay));
    }

    @Override
    public Disposable schedulePeriodically(
        Runnable task, long initialDelay, long period, TimeUnit unit) {
      return new Timer(task, unit.toNanos(period), this::isDisposed).in(unit.toNanos(initialDelay));
    }

    @Override
    public void dispose() {
      disposed = true;
    }

    @Override
    public boolean isDisposed() {
      return disposed;
    }
  }
}
