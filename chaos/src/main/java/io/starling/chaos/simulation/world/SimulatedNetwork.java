package io.starling.chaos.simulation.world;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Directed links between machines, each with a generator of its own. A healthy link delivers in
 * order after a short delay; a sick one loses, repeats, delays or reorders messages; a cut one
 * delivers nothing.
 */
public final class SimulatedNetwork {
  private static final long IN_ORDER_GAP_NANOS = 1_000;

  /** After which a connection repeats what was lost. */
  private static final long REPEATED_AFTER_NANOS = 200_000_000;

  private final EventQueue queue;
  private final RandomGenerator[][] random;
  private final LinkQuality[][] quality;
  private final long[][] distanceNanos;
  private final boolean[][] cut;
  private final long[][] lastArrivalNanos;
  private final long[][] lastConnectedNanos;
  private final long[][] changedNanos;
  private final boolean[][] broken;
  private final int[][] breaks;
  private boolean healed;

  public SimulatedNetwork(EventQueue queue, SplittableRandom random, int machines) {
    this.queue = queue;
    this.random = new RandomGenerator[machines][machines];
    this.quality = new LinkQuality[machines][machines];
    this.distanceNanos = new long[machines][machines];
    this.cut = new boolean[machines][machines];
    this.lastArrivalNanos = new long[machines][machines];
    this.lastConnectedNanos = new long[machines][machines];
    this.changedNanos = new long[machines][machines];
    this.broken = new boolean[machines][machines];
    this.breaks = new int[machines][machines];
    for (LinkQuality[] row : quality) {
      Arrays.fill(row, LinkQuality.HEALTHY);
    }
    for (RandomGenerator[] row : this.random) {
      Arrays.setAll(row, _ -> random.split());
    }
  }

  /** What happens at the far end of a link. */
  @FunctionalInterface
  public interface Arrival {
    /**
     * A message arrives.
     *
     * @param inOrder whether after all that was sent before it and arrives at all
     */
    void arrive(boolean inOrder);
  }

  /** Takes a message over a link; it arrives never, once or twice. */
  public void carry(int from, int to, Arrival arrival) {
    LinkQuality link = quality[from][to];
    if (link.loses(random[from][to])) {
      return;
    }
    arriveOnce(from, to, link, arrival);
    if (link.repeats(random[from][to])) {
      arriveOnce(from, to, link, arrival);
    }
  }

  private void arriveOnce(int from, int to, LinkQuality link, Arrival arrival) {
    long at = queue.nowNanos() + distanceNanos[from][to] + link.delayNanos(random[from][to]);
    boolean inOrder = !link.reorders(random[from][to]);
    if (inOrder) {
      at = Math.max(at, lastArrivalNanos[from][to] + IN_ORDER_GAP_NANOS);
      lastArrivalNanos[from][to] = at;
    }
    queue.after(
        at - queue.nowNanos(),
        () -> {
          if (!cut[from][to]) {
            arrival.arrive(inOrder);
          }
        });
  }

  /**
   * Takes a message over the connection between two machines: it arrives once, after all that was
   * sent before it and keeps its order. Sick links make it late; a cut one breaks the connection,
   * and nothing that was sent behind a lost message arrives.
   *
   * @param lost called in place of the arrival
   */
  public void carryConnected(int from, int to, Runnable arrival, Runnable lost) {
    LinkQuality link = quality[from][to];
    long at = queue.nowNanos() + distanceNanos[from][to] + link.delayNanos(random[from][to]);
    while (link.loses(random[from][to])) {
      at += REPEATED_AFTER_NANOS;
    }
    long last = Math.max(lastConnectedNanos[from][to], lastArrivalNanos[from][to]);
    at = Math.max(at, last + IN_ORDER_GAP_NANOS);
    lastConnectedNanos[from][to] = at;
    int breaksBefore = breaks[from][to];
    queue.after(
        at - queue.nowNanos(),
        () -> {
          if (cut[from][to]) {
            broken[from][to] = true;
            broken[to][from] = true;
            breaks[from][to]++;
            lost.run();
          } else if (breaks[from][to] == breaksBefore) {
            arrival.run();
          }
        });
  }

  /** Whether there is a connection: one that broke comes back when the link works both ways. */
  public boolean isConnected(int from, int to) {
    broken[from][to] &= cut[from][to] || cut[to][from];
    return !broken[from][to];
  }

  /** Makes a link deliver nothing, or again: what is on the way arrives if it is whole by then. */
  public void setCut(int from, int to, boolean isCut) {
    cut[from][to] = isCut && !healed;
    changedNanos[from][to] = queue.nowNanos();
  }

  /** Delays every message of a link for good. That is no fault, and healing does not end it. */
  public void setDistance(int from, int to, long oneWayNanos) {
    distanceNanos[from][to] = oneWayNanos;
  }

  /** From now on a link is like this. */
  public void setQuality(int from, int to, LinkQuality now) {
    quality[from][to] = healed ? LinkQuality.HEALTHY : now;
    changedNanos[from][to] = queue.nowNanos();
  }

  /** Since when a link has been whole and healthy; {@link Long#MAX_VALUE} if it is not. */
  public long wellSinceNanos(int from, int to) {
    boolean isWell = !cut[from][to] && quality[from][to].equals(LinkQuality.HEALTHY);
    return isWell ? changedNanos[from][to] : Long.MAX_VALUE;
  }

  /** Makes every link whole and healthy, for good. */
  public void heal() {
    healed = true;
    for (int from = 0; from < cut.length; from++) {
      for (int to = 0; to < cut.length; to++) {
        setCut(from, to, false);
        setQuality(from, to, LinkQuality.HEALTHY);
      }
    }
  }

  /** Ends the effect of {@link #heal} on later faults. */
  public void allowFaults() {
    healed = false;
  }

  public boolean isCut(int from, int to) {
    return cut[from][to];
  }

  /** Machines on this network. */
  public int machines() {
    return cut.length;
  }
}
