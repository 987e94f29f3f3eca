package io.starling.node.command.blocking;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The blocking commands of one event loop. It keeps their registrations alive with one request a
 * second for each segment, and holds the {@link SharedLine}s.
 *
 * <p>An input only notes what is due, and {@link #run} does it. So a reply may come from within the
 * call that sent its request.
 */
public final class LocalWaits {
  /** Each registration is kept alive this often. */
  public static final Duration RENEWAL = Duration.ofSeconds(1);

  /** Failed requests are repeated this often. */
  public static final Duration TICK = Duration.ofMillis(100);

  private static final long TICKS_A_RENEWAL = RENEWAL.dividedBy(TICK);

  /** The event loop and its node. */
  public interface Host {
    /** Monotonic. */
    long nanos();

    int featureLevel();

    int segmentOfKey(byte[] key);

    /** Learns the layout that a segment has, and tells the reply to that query. */
    void refreshLayout(int segment, Consumer<Reply> reply);

    /** The node, and a number that it has never used, at which wake-ups reach {@link #wake}. */
    WaiterId nextWaiter();

    /** Sends a request of no connection to a primary; the reply may come before this returns. */
    void submit(int segment, int database, List<byte[]> arguments, Consumer<Reply> reply);

    /** Calls {@link #tick} once, after {@link #TICK}. */
    void scheduleTick();
  }

  private record LineId(DatabaseKey key, ValueType type, int segment) {}

  private final Host host;
  private final Map<Long, Registration> registrations = new LinkedHashMap<>();
  private final Map<LineId, SharedLine> lines = new LinkedHashMap<>();
  private final LinkedHashSet<BlockedCommand> dueCommands = new LinkedHashSet<>();
  private final Deque<Registration> dueRequests = new ArrayDeque<>();
  private final Cancellations cancellations;
  private long lastStamp;
  private long tickedNanos;
  private boolean tickScheduled;
  private boolean running;

  public LocalWaits(Host host) {
    this.host = host;
    this.cancellations = new Cancellations(host::nanos, this::tickSoon);
  }

  /** A primary has woken a waiter. */
  public void wake(long number) {
    Registration woken = registrations.get(number);
    if (woken != null) {
      woken.holder().wokenByPrimary();
      run();
    } else {
      cancellations.repeat(number);
    }
  }

  /** These segments have a new epoch, whose primary knows no waiters. */
  public void epochChanged(IntPredicate segments) {
    for (Registration each : registrations.values()) {
      if (segments.test(each.segment())) {
        each.ask(Registration.Request.RENEWAL);
      }
    }
    run();
  }

  public void tick() {
    long now = host.nanos();
    long before = tickedNanos;
    tickScheduled = false;
    List<SharedLine> unused = lines.values().stream().filter(line -> line.isUnused(now)).toList();
    if (!unused.isEmpty()) {
      lines.values().removeIf(line -> line.isUnused(now));
      unused.forEach(SharedLine::close);
    }
    for (Registration each : registrations.values()) {
      each.tick(periodOf(each.segment(), now) != periodOf(each.segment(), before));
    }
    cancellations.repeatAll();
    if (!isIdle()) {
      tickSoon();
      tickedNanos = now;
    }
    run();
  }

  /** The periods of different segments begin at different ticks. */
  private static long periodOf(int segment, long nanos) {
    return Math.floorDiv(Math.floorDiv(nanos, TICK.toNanos()) + segment, TICKS_A_RENEWAL);
  }

  /** Whether it has no registration, line or refused cancellation. */
  public boolean isIdle() {
    return registrations.isEmpty() && lines.isEmpty() && cancellations.isEmpty();
  }

  void tickSoon() {
    if (!tickScheduled) {
      tickScheduled = true;
      tickedNanos = host.nanos();
      host.scheduleTick();
    }
  }

  Cancellations cancellations() {
    return cancellations;
  }

  Host host() {
    return host;
  }

  /** A number above all earlier ones. It tells whether a request was sent after some event. */
  long stamp() {
    return ++lastStamp;
  }

  Registration register(int segment, Registration.Holder holder) {
    Registration registration = new Registration(this, host.nextWaiter(), segment, holder);
    registrations.put(registration.id().number(), registration);
    return registration;
  }

  void forget(Registration registration) {
    registrations.remove(registration.id().number());
  }

  @Nullable SharedLine line(DatabaseKey key, ValueType type, int segment) {
    return lines.get(new LineId(key, type, segment));
  }

  /**
   * Creates the line of a key, unless it has one.
   *
   * @param command a blocking pop of only that key
   */
  void openLine(DatabaseKey key, ValueType type, int segment, List<byte[]> command) {
    lines.computeIfAbsent(
        new LineId(key, type, segment),
        id -> SharedLine.open(this, segment, key.database(), type, command));
  }

  void advanceSoon(BlockedCommand command) {
    dueCommands.add(command);
  }

  void sendSoon(Registration registration) {
    dueRequests.add(registration);
  }

  /** Does what is due, unless a caller further up does that already. */
  void run() {
    if (running) {
      return;
    }
    running = true;
    try {
      while (!dueCommands.isEmpty() || !dueRequests.isEmpty()) {
        if (dueCommands.isEmpty()) {
          sendRequests();
        } else {
          dueCommands.removeFirst().proceed();
        }
      }
    } finally {
      running = false;
    }
  }

  private void sendRequests() {
    boolean hasKeepAlives = host.featureLevel() >= FeatureLevel.ELASTIC;
    long now = host.nanos();
    Map<Integer, List<Registration>> bySegment = new LinkedHashMap<>();
    while (!dueRequests.isEmpty()) {
      Registration next = dueRequests.remove();
      switch (next.begin(hasKeepAlives, now)) {
        case NONE -> {}
        case KEEP_ALIVE ->
            bySegment.computeIfAbsent(next.segment(), _ -> new ArrayList<>()).add(next);
        case RENEWAL ->
            next.holder()
                .message(WaitRequest.RENEW)
                .send(reply -> answered(List.of(next), reply, Finding.READY));
      }
    }
    bySegment.forEach(this::keepAlive);
  }

  private void keepAlive(int segment, List<Registration> all) {
    int from = 0;
    int keys = 0;
    for (int i = 0; i < all.size(); i++) {
      keys += all.get(i).holder().keyCount();
      if (i + 1 == all.size() || keys + all.get(i + 1).holder().keyCount() > KeepAlive.KEYS_MAX) {
        List<Registration> batch = all.subList(from, i + 1);
        host.submit(
            segment,
            /* database= */ 0,
            KeepAlive.encode(batch.stream().map(Registration::id).toList()),
            reply -> answered(batch, reply, Finding.UNDECIDED));
        from = i + 1;
        keys = 0;
      }
    }
  }

  private void answered(List<Registration> batch, Reply reply, Finding onError) {
    Findings findings = Findings.from(reply, batch.size(), onError);
    long now = host.nanos();
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).answered(findings.each().get(i), findings.clock(), now);
    }
    run();
  }
}
