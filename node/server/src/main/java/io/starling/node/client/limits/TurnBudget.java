package io.starling.node.client.limits;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * How many pipelined requests one event loop takes before it does anything else.
 *
 * <p>Clients that ask faster than they are answered always have more. A loop that took all of it
 * would need longer with each turn, and send its heartbeats later: leases would run out, and other
 * nodes take over, which have the same clients. So what is beyond the budget waits with its
 * connection, and connections go on one after the other when the loop has been round. A request
 * that comes alone is taken in any case: who asks little does not wait behind who asks much. And a
 * short pipeline is taken whole or not at all: cut in two, it would be answered with two packets,
 * and a packet costs as much as eight reads.
 *
 * <p>Belongs to its loop.
 */
public final class TurnBudget {
  /** Some milliseconds of work. */
  static final int REQUESTS_MAX = 256;

  /** A pipeline is interrupted only after so many requests, or a multiple of them. */
  static final int REQUESTS_IN_A_ROW = 64;

  /** So many bytes of a request cost about as much as one more request. */
  private static final int BYTES_PER_REQUEST = 2 << 10;

  private final Executor laterTurn;

  /** Each connection at most once. */
  private final ArrayDeque<Runnable> line = new ArrayDeque<>();

  private final RequestWindows windows = new RequestWindows();
  private final Work work = new Work();
  private long workAtRenewal;
  private int taken;
  private boolean renewalDue;

  /**
   * @param laterTurn runs a task when timers that are due, and sockets, have had their turn
   */
  public TurnBudget(Executor laterTurn) {
    this.laterTurn = laterTurn;
  }

  /**
   * Counts a request, if it may be taken. Renewed half way, the budget holds nobody up in turns
   * that are short.
   *
   * @param before requests that its connection has taken just now
   * @param moreFollows whether the connection has more
   * @return false if the connection has to {@link #await} its turn
   */
  public boolean spend(int before, boolean moreFollows) {
    if (isSpent() && moreFollows && (before % REQUESTS_IN_A_ROW == 0 || isOverworked())) {
      return false;
    }
    if (++taken >= REQUESTS_MAX / 2) {
      renewSoon();
    }
    return true;
  }

  /**
   * How many requests may follow one that was just counted, before {@link #spend} is asked again.
   */
  public static int followersMax(int before) {
    return REQUESTS_IN_A_ROW - 1 - before % REQUESTS_IN_A_ROW;
  }

  /**
   * Counts such requests, and the size of all. Those with a shortcut cost less than half as much as
   * others.
   */
  public void spendFollowers(int requests, long bytes, boolean haveShortcut) {
    taken += haveShortcut ? requests / 2 : requests;
    spendBytes(bytes);
  }

  /** Counts the size of a request that was taken. */
  public void spendBytes(long bytes) {
    taken += (int) (bytes / BYTES_PER_REQUEST);
    if (taken >= REQUESTS_MAX / 2) {
      renewSoon();
    }
  }

  /** A request window for a new connection of this loop. */
  public RequestWindows.Window newWindow() {
    return windows.new Window();
  }

  /**
   * Whether a connection awaits its turn, or unanswered requests pile up.
   *
   * @param transitNanos that a request spends in the network; it also sizes the windows
   */
  public boolean hasQueue(long transitNanos) {
    windows.setTransit(transitNanos);
    return !line.isEmpty() || windows.areCrowded();
  }

  private boolean isSpent() {
    return taken >= REQUESTS_MAX || isOverworked();
  }

  private boolean isOverworked() {
    return work.fillsTurnSince(workAtRenewal);
  }

  public Work work() {
    return work;
  }

  /** Has a connection go on after those that wait already; only after a refusal. */
  public void await(Runnable goOn) {
    line.add(goOn);
  }

  private void renewSoon() {
    if (!renewalDue) {
      renewalDue = true;
      laterTurn.execute(this::renew);
    }
  }

  private void renew() {
    renewalDue = false;
    taken = 0;
    workAtRenewal = work.units();
    try {
      while (!isSpent() && !line.isEmpty()) {
        line.remove().run();
      }
    } finally {
      if (!line.isEmpty()) {
        renewSoon();
      }
    }
  }

  /** Counts what requests cost beyond their number and size, in units of about 100 ns. */
  public final class Work implements LongConsumer {
    private static final long TURN_UNITS = 50_000;

    private long units;

    private Work() {}

    @Override
    public void accept(long more) {
      units += more;
      if (isOverworked()) {
        renewSoon();
      }
    }

    public long units() {
      return units;
    }

    /** Whether the work since an earlier value of {@link #units} is enough for one turn. */
    public boolean fillsTurnSince(long earlier) {
      return units - earlier >= TURN_UNITS;
    }
  }
}
