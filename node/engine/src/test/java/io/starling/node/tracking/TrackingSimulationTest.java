package io.starling.node.tracking;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.observe.ChangeFeed;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.storage.entry.Key;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Caching clients of one node, and primaries that write, fail over, move and transfer keys.
 * Notices, renewals and replies are delayed independently, and the first two may be lost.
 */
class TrackingSimulationTest {
  private static final int SEEDS = Integer.getInteger("starling.tracking.seeds", 150);
  private static final int SEGMENTS = 4;
  private static final int KEYS = 40;
  private static final long RUN_MILLIS = 60_000;
  private static final long STALE_MILLIS_MAX = FeedSubscriptions.SILENCE_MAX.toMillis() + 600;
  private static final NodeId NODE = new NodeId(1, 1);
  private static final SegmentLayout LAYOUT = new SegmentLayout(SEGMENTS);

  /** What the driver can leave out, to show that the check needs it. */
  enum Bug {
    NONE,
    READS_IN_FLIGHT_IGNORED,
    SCRIPT_READS_IGNORED,
    EPOCH_IGNORED,
    SEQUENCE_IGNORED,
    SILENCE_IGNORED,
    NO_REPEAT_AFTER_GAP,
    NO_REPEAT_AFTER_READ,
    LAYOUT_IGNORED
  }

  @Test
  void noCacheStaysStale() {
    long hits = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Run run = new Run(seed, Bug.NONE).play();
      assertTrue(
          run.staleMillisMax <= (run.faulty ? STALE_MILLIS_MAX : 250),
          "seed " + seed + ": stale for " + run.staleMillisMax + " ms");
      hits += run.hits;
    }
    assertTrue(hits > 200L * SEEDS, "the caches were hardly used: " + hits);
  }

  @ParameterizedTest
  @EnumSource(value = Bug.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void findsAPlantedBug(Bug bug) {
    assertTrue(
        IntStream.range(0, SEEDS)
            .anyMatch(seed -> new Run(seed, bug).play().staleMillisMax > STALE_MILLIS_MAX));
  }

  private record Event(long atMillis, long ticket, Runnable task) {}

  /** One value of a key, and when it was replaced. */
  private static final class Value {
    private long replacedMillis = 2 * RUN_MILLIS;
  }

  private static final class Run {
    private final PriorityQueue<Event> events =
        new PriorityQueue<>(
            Comparator.comparingLong(Event::atMillis).thenComparingLong(Event::ticket));
    private final TrackingTable table = new TrackingTable(LAYOUT);
    private final FeedSubscriptions subscriptions = new FeedSubscriptions(table, this::renew);
    private final ChangeFeed[] feeds = new ChangeFeed[SEGMENTS];
    private final long[] cutUntilMillis = new long[SEGMENTS];
    private final long[] linkMillis = new long[SEGMENTS];
    private final Map<Key, Value> values = new LinkedHashMap<>();
    private final List<Client> clients = new ArrayList<>();
    private final Random random;
    private final Bug bug;
    private final boolean faulty;
    private final boolean lossy;
    private final int keysMax;
    private final Set<Key> existing = new LinkedHashSet<>();
    private final boolean transfers;
    private SegmentLayout actual = LAYOUT;
    private SegmentLayout known = LAYOUT;
    private long nowMillis;
    private long tickets;
    private long staleMillisMax;
    private long hits;

    Run(int seed, Bug bug) {
      this.random = new Random(seed);
      this.bug = bug;
      this.faulty = seed % 4 != 0;
      this.lossy = seed % 2 != 0;
      this.transfers = seed % 3 == 0;
      this.keysMax = seed % 5 == 0 ? 8 : KEYS;
    }

    Run play() {
      table.setKeysMax(keysMax);
      IntStream.range(0, SEGMENTS).forEach(segment -> open(segment, 1));
      IntStream.range(1, 6).forEach(id -> clients.add(new Client(id)));
      for (long at = 0; at < RUN_MILLIS; at += 20) {
        // In the pauses, no later notice reveals a lost one.
        if (at % 15_000 < 10_000) {
          after(at, this::act);
        }
        if (at % FeedSubscriptions.TICK.toMillis() == 0) {
          after(at, this::tick);
        }
      }
      while (!events.isEmpty()) {
        nowMillis = events.element().atMillis();
        events.remove().task().run();
      }
      return this;
    }

    private void after(long millis, Runnable task) {
      events.add(new Event(nowMillis + millis, tickets++, task));
    }

    private long nanos() {
      return nowMillis * 1_000_000;
    }

    private boolean isCut(int segment) {
      return nowMillis < cutUntilMillis[segment];
    }

    private void open(int segment, long epoch) {
      feeds[segment] =
          new ChangeFeed(
              segment,
              bug == Bug.EPOCH_IGNORED ? 1 : epoch,
              this::nanos,
              (node, notice) ->
                  send(segment, () -> subscriptions.receive(notice, nanos()), () -> {}));
    }

    /** A link keeps the order of its messages. */
    private void send(int segment, Runnable arrives, Runnable isLost) {
      linkMillis[segment] = Math.max(linkMillis[segment], nowMillis + random.nextInt(30));
      after(
          linkMillis[segment] - nowMillis,
          isCut(segment) || (lossy && random.nextInt(15) == 0) ? isLost : arrives);
    }

    private void renew(int segment) {
      after(
          random.nextInt(30),
          () -> {
            long epoch = feeds[segment].epoch();
            long sequence = isCut(segment) ? 0 : feeds[segment].subscribe(NODE);
            SegmentLayout latest = actual;
            int stored = latest.generation(segment);
            Runnable renewed =
                () -> {
                  subscriptions.renewed(
                      segment, epoch, bug == Bug.SEQUENCE_IGNORED ? 0 : sequence, stored);
                  known = stored > known.version() ? latest : known;
                };
            send(
                segment,
                renewed,
                bug == Bug.SILENCE_IGNORED
                    ? renewed
                    : () -> after(random.nextInt(5_000), () -> subscriptions.failed(segment)));
          });
    }

    private void tick() {
      subscriptions.tick(bug == Bug.LAYOUT_IGNORED ? LAYOUT : known, nanos());
      assertTrue(table.counts().keys() <= keysMax);
      for (Client client : clients) {
        client.repeat();
        long allowedMillis = client.storesLate() ? 2 * LateRepeats.PERIOD.toMillis() : 0;
        client
            .cache
            .values()
            .forEach(value ->
                staleMillisMax =
                    Math.max(staleMillisMax, nowMillis - value.replacedMillis - allowedMillis));
      }
    }

    private void act() {
      Key key = Key.of("k" + random.nextInt(KEYS));
      int segment = owner(key);
      Client client = clients.get(random.nextInt(clients.size()));
      int choice = random.nextInt(1_000);
      if (choice < 3 && faulty) {
        open(segment, feeds[segment].epoch() + 1);
      } else if (choice < 4 && faulty) {
        cutUntilMillis[segment] = nowMillis + random.nextInt(12_000);
      } else if (choice < 6) {
        feeds[segment].interrupt();
        open(segment, feeds[segment].epoch() + 1);
      } else if (choice < 60) {
        write(key, 0);
      } else if (choice < 80 && !isCut(segment)) {
        client.request(() -> write(key, client.tracked.id()), () -> client.wrote(key));
      } else if (choice >= 985 && transfers) {
        transfer();
      } else if (client.cache.containsKey(key)) {
        hits++;
      } else if (!isCut(segment)) {
        client.read(key);
      }
    }

    private int owner(Key key) {
      return actual.segmentOfKey(key.bytes());
    }

    /** The slots of segment 1 go to segment 2, or back. Both report those keys that exist. */
    private void transfer() {
      SegmentLayout before = actual;
      actual = Layouts.withQuarterIn(3 - before.segmentOfSlot(Layouts.QUARTER), before);
      for (Key key : existing) {
        if (before.segmentOfKey(key.bytes()) != owner(key)) {
          report(before.segmentOfKey(key.bytes()), key, 0);
          report(owner(key), key, 0);
        }
      }
    }

    /** Creates or deletes a key. */
    private void write(Key key, long tracker) {
      Optional.ofNullable(values.remove(key)).ifPresent(old -> old.replacedMillis = nowMillis);
      if (!existing.remove(key)) {
        existing.add(key);
      }
      report(owner(key), key, tracker);
    }

    private void report(int segment, Key key, long tracker) {
      if (feeds[segment].hasSubscribers()) {
        feeds[segment].publish(ChangeNotice.Kind.CHANGED, tracker, List.of(key));
      }
    }

    /**
     * Client 1 has the default mode, 2 has NOLOOP, 3 reads by scripts, 4 has BCAST, and 5 stores
     * its replies late.
     */
    private final class Client {
      private final Map<Key, Value> cache = new LinkedHashMap<>();
      private final Map<Key, Value> unstored = new LinkedHashMap<>();
      private final LateRepeats repeats = new LateRepeats();
      private final InvalidationOrder order = new InvalidationOrder(this::drop, repeats);
      private final TrackedClient tracked;
      private long requests;
      private long answered;
      private long evaluatedMillis;
      private long answeredMillis;

      Client(int id) {
        tracked = new TrackedClient(id, () -> after(random.nextInt(5), this::deliver));
        tracked.skipOwnWrites(id == 2);
        table.open(tracked, id == 4 ? List.of(Key.of("k")) : List.of());
      }

      private void deliver() {
        for (Invalidation each : tracked.takeMail()) {
          // Such a client can miss a write that closely follows a reply with Redis too.
          if (each.cause() != Invalidation.Cause.GAP) {
            store();
          }
          order.offer(each, requests, answered);
        }
      }

      boolean storesLate() {
        return tracked.id() == 5;
      }

      private void store() {
        cache.putAll(unstored);
        unstored.clear();
      }

      private void receive(Key key, Value value) {
        unstored.put(key, value);
        if (storesLate()) {
          after(50, this::store);
        } else {
          store();
        }
      }

      private void drop(Invalidation it) {
        cache.keySet().removeIf(key -> it.keys().isEmpty() || it.keys().contains(key));
      }

      void repeat() {
        if (nowMillis % LateRepeats.PERIOD.toMillis() == 0) {
          repeats.takeDue().stream()
              .filter(it ->
                  bug
                      != (it.cause() == Invalidation.Cause.GAP
                          ? Bug.NO_REPEAT_AFTER_GAP
                          : Bug.NO_REPEAT_AFTER_READ))
              .forEach(this::drop);
        }
      }

      void wrote(Key key) {
        if (tracked.id() == 2) {
          cache.remove(key);
        }
      }

      void read(Key key) {
        boolean byScript = tracked.id() == 3;
        if (byScript) {
          tracked.noteScript();
          order.noteScript(requests + 1);
        } else if (bug != Bug.READS_IN_FLIGHT_IGNORED) {
          order.noteRead(List.of(key), requests + 1);
        }
        if (tracked.id() < 3 || storesLate()) {
          table.read(tracked, List.of(key));
        }
        Value[] seen = new Value[1];
        request(
            () -> {
              known = actual.generation(owner(key)) > known.version() ? actual : known;
              seen[0] = values.computeIfAbsent(key, _ -> new Value());
              if (byScript && bug != Bug.SCRIPT_READS_IGNORED) {
                feeds[owner(key)].publish(ChangeNotice.Kind.READ, tracked.id(), List.of(key));
              }
            },
            () -> receive(key, seen[0]));
      }

      void request(Runnable evaluation, Runnable reply) {
        requests++;
        evaluatedMillis = Math.max(evaluatedMillis, nowMillis + random.nextInt(30));
        answeredMillis = Math.max(answeredMillis, evaluatedMillis + random.nextInt(100));
        after(evaluatedMillis - nowMillis, evaluation);
        after(
            answeredMillis - nowMillis,
            () -> {
              reply.run();
              order.answered(++answered);
            });
      }
    }
  }
}
