package io.starling.node.command.observe;

import io.starling.node.command.argument.RefusedException;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The blocked clients of one primary (docs/design/blocking.md). A change wakes the first waiter of
 * each queue of its key, and a waiter that leaves wakes the next. No data is reserved, so a lost
 * wake-up or waiter only costs time.
 *
 * <p>Calls during an evaluation only take notes; {@link #settle} acts on them after its write.
 */
public final class WaitQueues {
  /** A registration ends unless it is renewed within this time. */
  public static final Duration LEASE = Duration.ofSeconds(5);

  /** A woken waiter that takes longer is passed over, with the others of its node. */
  public static final Duration TURN = Duration.ofMillis(500);

  /** The longest that a write's reply waits for its {@link WakeChain}. */
  public static final Duration HOLD = Duration.ofMillis(50);

  static final long BYTES_MAX = 16L << 20;
  private static final int TICKETS_PER_MILLI = 1_000;
  private static final Comparator<Interest> BY_TICKET =
      Comparator.comparingLong(Interest::ticket)
          .thenComparing(interest -> interest.waiter().node())
          .thenComparingLong(interest -> interest.waiter().number());

  private record Registration(Interest interest, long renewedNanos) {}

  private record QueueId(DatabaseKey key, String name) {}

  /**
   * A waiter was woken and has not come yet. Those {@code behind} it are woken when it shows
   * itself.
   */
  private record Turn(
      WaiterId waiter, long sinceNanos, WakeChain chain, int renewals, Set<WaiterId> behind) {
    Turn renewed() {
      return new Turn(waiter, sinceNanos, chain, renewals + 1, behind);
    }
  }

  private final LongSupplier nanos;
  private final Consumer<WaiterId> wake;
  private final BiPredicate<DatabaseKey, ValueType> hasType;

  /** In the order of renewal. */
  private final LinkedHashMap<WaiterId, Registration> registrations = new LinkedHashMap<>();

  private final Map<DatabaseKey, Map<String, TreeSet<Interest>>> queues = new LinkedHashMap<>();
  private final LinkedHashMap<QueueId, Turn> turns = new LinkedHashMap<>();
  private final LinkedHashSet<QueueId> due = new LinkedHashSet<>();
  private final LinkedHashSet<WakeChain> holding = new LinkedHashSet<>();

  /** The chains whose waiters came since the last {@link #settle}. */
  private final List<WakeChain> continued = new ArrayList<>();

  private long lastTicket;
  private long bytes;

  /**
   * @param wake sends a wake-up, which may be lost; must not call back
   */
  public WaitQueues(
      LongSupplier nanos, Consumer<WaiterId> wake, BiPredicate<DatabaseKey, ValueType> hasType) {
    this.nanos = nanos;
    this.wake = wake;
    this.hasType = hasType;
  }

  public boolean isEmpty() {
    return registrations.isEmpty();
  }

  /** Tickets follow the wall clock, so that they keep their order under the next primary. */
  public long nextTicket(long wallMillis) {
    lastTicket = Math.max(lastTicket + 1, ticketAt(wallMillis));
    return lastTicket;
  }

  public static long ticketAt(long wallMillis) {
    return wallMillis * TICKETS_PER_MILLI;
  }

  /**
   * Adds or renews a waiter. A shared one moves to the place of its ticket.
   *
   * @throws RefusedException if there is no room for it
   */
  public void register(Interest interest) {
    Registration known = registrations.get(interest.waiter());
    if (known == null) {
      if (bytes + interest.bytes() > BYTES_MAX) {
        throw new RefusedException("too many clients are blocked on keys of this segment");
      }
      bytes += interest.bytes();
      // A shared ticket is only an estimate of this clock.
      lastTicket = Math.max(lastTicket, interest.shared() ? 0 : interest.ticket());
      for (DatabaseKey key : interest.keys()) {
        queues
            .computeIfAbsent(key, _ -> new LinkedHashMap<>())
            .computeIfAbsent(interest.queue(), _ -> new TreeSet<>(BY_TICKET))
            .add(interest);
      }
    }
    boolean moves =
        known != null && interest.shared() && interest.ticket() != known.interest().ticket();
    if (known != null && moves) {
      move(known.interest(), interest);
    }
    registrations.putLast(
        interest.waiter(),
        new Registration(known == null || moves ? interest : known.interest(), nanos.getAsLong()));
  }

  private void move(Interest before, Interest after) {
    DatabaseKey key = before.keys().getFirst();
    QueueId id = new QueueId(key, before.queue());
    boolean couldTake = mayTake(before, key);
    SortedSet<Interest> queue = waiters(id);
    queue.remove(before);
    queue.add(after);
    if (couldTake && !queue.first().waiter().equals(after.waiter())) {
      endTurns(after);
      due.add(id);
    }
  }

  /** Renews a waiter and returns what it waits for; null if it is not registered. */
  public @Nullable Interest extend(WaiterId waiter) {
    Registration known = registrations.get(waiter);
    if (known == null) {
      return null;
    }
    registrations.putLast(waiter, new Registration(known.interest(), nanos.getAsLong()));
    return known.interest();
  }

  /** Whether a waiter was woken for this key, and has not come yet. */
  public boolean hasTurn(Interest interest, DatabaseKey key) {
    return !turns.isEmpty() && hasTurn(interest, new QueueId(key, interest.queue()));
  }

  /**
   * Wakes the first waiter of a key with elements, if that is another one and has no turn. Tells
   * whether it did.
   */
  public boolean offerToFirst(Interest asking, DatabaseKey key) {
    QueueId id = new QueueId(key, asking.queue());
    ValueType type = asking.type();
    boolean unattended =
        type != null && !mayTake(asking, key) && !turns.containsKey(id) && hasType.test(key, type);
    if (unattended) {
      due.add(id);
    }
    return unattended;
  }

  /** A waiter has asked for a key at which it may have the turn. */
  public void renewTurn(Interest interest, DatabaseKey key) {
    if (hasTurn(interest, key)) {
      turns.computeIfPresent(
          new QueueId(key, interest.queue()), (id, turn) -> wakeBehind(turn).renewed());
    }
  }

  /**
   * Whether nothing shows that the woken waiter of a key still waits. The last member of a line may
   * leave during its first renewal.
   */
  public boolean isTurnSilent(Interest asking, DatabaseKey key) {
    Turn turn = turns.get(new QueueId(key, asking.queue()));
    return turn != null && turn.renewals() < 2;
  }

  /**
   * Wakes a waiter when the {@linkplain #isTurnSilent silent} one of a key answers, or is passed
   * over.
   */
  public void wakeAfterTurn(Interest asking, DatabaseKey key) {
    Objects.requireNonNull(turns.get(new QueueId(key, asking.queue())))
        .behind()
        .add(asking.waiter());
  }

  private Turn wakeBehind(Turn turn) {
    turn.behind().forEach(wake);
    turn.behind().clear();
    return turn;
  }

  /** An attempt has taken data. A shared registration stays, for the next in its line. */
  public void served(Interest interest) {
    if (interest.shared()) {
      due.add(new QueueId(interest.keys().getFirst(), interest.queue()));
      endTurns(interest);
    } else {
      remove(interest.waiter());
    }
  }

  /** Whether a registered waiter was woken for this key, or has nobody before it. */
  public boolean mayTake(Interest interest, DatabaseKey key) {
    QueueId id = new QueueId(key, interest.queue());
    SortedSet<Interest> queue = waiters(id);
    return hasTurn(interest, id)
        || (!queue.isEmpty() && queue.first().waiter().equals(interest.waiter()));
  }

  private boolean hasTurn(Interest interest, QueueId id) {
    Turn turn = turns.get(id);
    return turn != null && turn.waiter().equals(interest.waiter());
  }

  private SortedSet<Interest> waiters(QueueId id) {
    TreeSet<Interest> queue = queues.getOrDefault(id.key(), Collections.emptyMap()).get(id.name());
    return queue == null ? Collections.emptySortedSet() : queue;
  }

  /** A waiter has made its attempt. It keeps its place unless it is removed. */
  public void endTurns(Interest interest) {
    for (DatabaseKey key : interest.keys()) {
      QueueId id = new QueueId(key, interest.queue());
      if (hasTurn(interest, id)) {
        WakeChain chain = wakeBehind(Objects.requireNonNull(turns.remove(id))).chain();
        chain.arrived();
        continued.add(chain);
      }
    }
  }

  /** A waiter was served or has given up; what it leaves is offered to the next. */
  public void remove(WaiterId waiter) {
    Registration removed = registrations.remove(waiter);
    if (removed == null) {
      return;
    }
    Interest interest = removed.interest();
    bytes -= interest.bytes();
    for (DatabaseKey key : interest.keys()) {
      QueueId id = new QueueId(key, interest.queue());
      if (mayTake(interest, key)) {
        due.add(id);
      }
      SortedSet<Interest> queue = waiters(id);
      queue.remove(interest);
      if (queue.isEmpty()) {
        Map<String, TreeSet<Interest>> ofKey = Objects.requireNonNull(queues.get(key));
        ofKey.remove(id.name());
        if (ofKey.isEmpty()) {
          queues.remove(key);
        }
      }
    }
    endTurns(interest);
  }

  public void changed(DatabaseKey key) {
    for (String name : queues.getOrDefault(key, Collections.emptyMap()).keySet()) {
      due.add(new QueueId(key, name));
    }
  }

  /** Some keys now belong to another segment. Their waiters find that out when they come. */
  public void moved(Predicate<DatabaseKey> which) {
    for (Registration each : List.copyOf(registrations.values())) {
      if (each.interest().keys().stream().anyMatch(which)) {
        remove(each.interest().waiter());
        wake.accept(each.interest().waiter());
      }
    }
  }

  /** The databases of a bit mask were flushed or swapped. */
  public void replaced(int databases) {
    queues.keySet().stream().filter(key -> key.isIn(databases)).forEach(this::changed);
  }

  /** Sends the wake-ups that are due. Returns their chain if it begins here, otherwise null. */
  public @Nullable WakeChain settle() {
    if (due.isEmpty() && continued.isEmpty()) {
      return null;
    }
    List<WakeChain> earlier = List.copyOf(continued);
    continued.clear();
    WakeChain chain = earlier.isEmpty() ? new WakeChain(nanos.getAsLong()) : earlier.getLast();
    while (!due.isEmpty()) {
      wakeFirst(due.removeFirst(), chain);
    }
    for (WakeChain each : earlier) {
      if (!each.isOpen() && holding.remove(each)) {
        each.release();
      }
    }
    if (!earlier.isEmpty() || !chain.isOpen()) {
      return null;
    }
    holding.add(chain);
    return chain;
  }

  private void wakeFirst(QueueId id, WakeChain chain) {
    SortedSet<Interest> queue = waiters(id);
    if (queue.isEmpty() || turns.containsKey(id)) {
      return;
    }
    Interest first = queue.first();
    ValueType type = first.type();
    if (type == null || hasType.test(id.key(), type)) {
      turns.put(id, new Turn(first.waiter(), nanos.getAsLong(), chain, 0, new LinkedHashSet<>()));
      chain.woken();
      wake.accept(first.waiter());
    }
  }

  public void tick() {
    while (!holding.isEmpty() && isOver(holding.getFirst().startedNanos(), HOLD)) {
      holding.removeFirst().release();
    }
    while (!turns.isEmpty() && isOver(turns.firstEntry().getValue().sinceNanos(), TURN)) {
      passOver(turns.firstEntry().getKey(), turns.firstEntry().getValue().waiter().node());
    }
    while (!registrations.isEmpty()
        && isOver(registrations.firstEntry().getValue().renewedNanos(), LEASE)) {
      remove(registrations.firstEntry().getKey());
    }
    settle();
  }

  /** Whether {@link #tick} may have anything to do. */
  public boolean hasWork() {
    return !(registrations.isEmpty()
        && holding.isEmpty()
        && turns.isEmpty()
        && due.isEmpty()
        && continued.isEmpty());
  }

  /** Those that are alive get their places back with their next renewal. */
  private void passOver(QueueId id, NodeId silent) {
    waiters(id).stream()
        .map(Interest::waiter)
        .filter(waiter -> waiter.node().equals(silent))
        .toList()
        .forEach(this::remove);
  }

  private boolean isOver(long sinceNanos, Duration limit) {
    return nanos.getAsLong() - sinceNanos > limit.toNanos();
  }

  /** The epoch is over: no reply waits any longer. */
  public void end() {
    while (!holding.isEmpty()) {
      holding.removeFirst().release();
    }
  }
}
