package io.starling.chaos.simulation.services;

import io.starling.node.command.blocking.LocalWaits;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link LocalWaits} of one process. */
public final class Waiters {

  private @Nullable LocalWaits waits;

  /** They are created for the first blocking command, since most runs have none. */
  public LocalWaits of(Supplier<LocalWaits.Host> host) {
    if (waits == null) {
      waits = new LocalWaits(host.get());
    }
    return waits;
  }

  public boolean isEmpty() {
    return waits == null || waits.isIdle();
  }

  public void wake(long number) {
    if (waits != null) {
      waits.wake(number);
    }
  }

  public void tick() {
    if (waits != null) {
      waits.tick();
    }
  }

  public void epochChanged(int segment) {
    if (waits != null) {
      waits.epochChanged(changed -> changed == segment);
    }
  }
}
