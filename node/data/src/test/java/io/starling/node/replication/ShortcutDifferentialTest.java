package io.starling.node.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.command.Access;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.Words;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.node.load.DemandCount;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.eviction.EvictionPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two equal groups get the same random requests. One offers them to their shortcuts first, the
 * other evaluates all of them in general. They may group writes differently, so versions and
 * tombstones are not compared.
 */
class ShortcutDifferentialTest {
  private static final int SEGMENT = 0;
  private static final int SEEDS = 4;
  private static final int STEPS = 700;
  private static final long MILLI = 1_000_000;

  private final Map<String, Integer> offered = new HashMap<>();
  private final Map<String, Integer> served = new HashMap<>();
  private int deferred;
  private int pagedEntries;

  @ParameterizedTest
  @CsvSource({
    "1, NOEVICTION, 0",
    "3, NOEVICTION, 0",
    "1, ALLKEYS_LFU, 50000000",
    "3, ALLKEYS_LRU, 50000000",
    "1, NOEVICTION, 30000",
    "3, NOEVICTION, 30000",
    "1, ALLKEYS_LRU, 200000",
    "1, VOLATILE_TTL, 30000"
  })
  void shortcutsDoWhatTheGeneralEvaluationDoes(int members, EvictionPolicy policy, long bytes) {
    long expired = 0;
    long evicted = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Play play = new Play(members, new MemoryLimit(bytes, policy), new Random(seed));
      try {
        play.run();
      } catch (AssertionError | RuntimeException wrong) {
        throw new AssertionError("seed " + seed + ": " + wrong.getMessage(), wrong);
      }
      expired += play.fast.primary.shard.keyspace().expired().count();
      evicted += play.fast.primary.shard.keyspace().evicted().count();
    }
    for (Command command : RandomCalls.WITH_SHORTCUT) {
      int all = offered.get(command.name());
      int taken = served.getOrDefault(command.name(), 0);
      assertTrue(
          taken > all / 5 && taken < all,
          "the shortcut of %s took %d of %d calls".formatted(command.name(), taken, all));
    }
    assertTrue(deferred > 0 || (members == 1 && isReached(bytes)), "no reply waited for a commit");
    assertTrue(pagedEntries > 0, "no value had pages");
    assertTrue(expired > 0, "no key expired");
    assertEquals(isReached(bytes) && policy != EvictionPolicy.NOEVICTION, evicted > 0, "evictions");
  }

  private static boolean isReached(long limitBytes) {
    return limitBytes > 0 && limitBytes < 1_000_000;
  }

  /** One sequence of requests, deliveries and ticks. */
  private final class Play {
    private final Random random;
    private final RandomCalls calls;
    private final Side fast;
    private final Side general;
    private final List<String> requests = new ArrayList<>();

    /** Memory is counted when a write is applied, so near the limit none may stay queued. */
    private final boolean settlesEachRequest;

    /**
     * A declined write asks for room twice. If the first time finds no victim, the second draws
     * more random numbers, and the groups go on to evict different keys. Ballast is always a
     * victim.
     */
    private final boolean addsBallast;

    private ClientContext context = ClientContext.DEFAULT;
    private int compared;
    private int watch = -1;

    Play(int members, MemoryLimit limit, Random random) {
      this.random = random;
      this.calls = new RandomCalls(random);
      this.fast = new Side(members, limit);
      this.general = new Side(members, limit);
      this.settlesEachRequest = isReached(limit.bytes());
      this.addsBallast = settlesEachRequest && limit.evicts();
    }

    void run() {
      for (int step = 0; step < STEPS; step++) {
        int choice = random.nextInt(100);
        if (choice < 45) {
          offerRun();
        } else if (choice < 60) {
          submit(addsBallast && random.nextInt(3) == 0 ? calls.ballast() : calls.other());
        } else if (choice < 80) {
          int node = random.nextInt(fast.group.nodes.size());
          onBoth(side -> side.sendFrom(node));
        } else if (choice < 87) {
          onBoth(side -> side.group.nanos += MILLI);
        } else if (choice < 90) {
          context = context.withDatabase(random.nextInt(3));
        } else if (choice < 91 || (choice < 95 && watch >= 0)) {
          watchOrExec();
        } else {
          compare();
          onBoth(side -> side.group.tick());
        }
      }
      compare();
    }

    private void offerRun() {
      Command command =
          RandomCalls.WITH_SHORTCUT.get(random.nextInt(RandomCalls.WITH_SHORTCUT.size()));
      List<List<byte[]>> drawn =
          Stream.generate(() -> calls.of(command)).limit(1 + random.nextInt(4)).toList();
      List<List<byte[]>> alike =
          drawn.stream().filter(call -> call.size() == drawn.getFirst().size()).toList();
      assertTrue(RequestRun.carries(command, alike.getFirst().size()));
      RequestRun run =
          RequestRun.pack(
              command, new RequestRun.Origin(levels(), 1, context), alike, i -> SEGMENT);
      for (int index = 0; index < run.size(); index++) {
        int number = note(alike.get(index));
        fast.offer(number, run, index);
        general.submit(
            number,
            new SegmentRequest(SEGMENT, alike.get(index), run.origin().levels(), 1).in(context));
        settleIfNeeded();
      }
    }

    private Levels levels() {
      return random.nextInt(10) > 0
          ? Levels.DEFAULT
          : new Levels(
              calls.pick(List.of(WriteLevel.values())), calls.pick(List.of(ReadLevel.values())));
    }

    /** EXEC tells whether a write of a watched key was noticed. */
    private void watchOrExec() {
      compare();
      if (watch < 0) {
        watch = requests.size();
        submit(
            TransactionRequests.watch(
                TransactionRequests.NO_TOKEN, List.of(calls.anyKey(), calls.anyKey())));
      } else {
        String token = ((Reply.Status) general.replies.get(watch)).text();
        watch = -1;
        submit(TransactionRequests.exec(token, Access.READ, List.of(Words.of("TYPE", "k0"))));
      }
    }

    private void submit(List<byte[]> call) {
      int number = note(call);
      SegmentRequest request = new SegmentRequest(SEGMENT, call, Levels.DEFAULT, 1).in(context);
      onBoth(side -> side.submit(number, request));
      settleIfNeeded();
    }

    private int note(List<byte[]> call) {
      String shown = Words.show(call.stream().map(ShortcutDifferentialTest::shortened).toList());
      requests.add("database " + context.database() + ": " + shown);
      return requests.size() - 1;
    }

    private void settleIfNeeded() {
      if (settlesEachRequest) {
        onBoth(side -> side.group.deliver());
      }
    }

    private void onBoth(Consumer<Side> action) {
      action.accept(fast);
      action.accept(general);
    }

    private void compare() {
      onBoth(side -> side.group.deliver());
      for (; compared < requests.size(); compared++) {
        assertEquals(general.reply(compared), fast.reply(compared), this::latestRequests);
      }
      Map<Key, String> expected = entries(general.primary);
      for (TestNode node : fast.group.nodes) {
        assertEquals(expected, entries(node), this::latestRequests);
      }
      assertEquals(general.counters(), fast.counters(), this::latestRequests);
    }

    private String latestRequests() {
      int end = Math.min(compared + 1, requests.size());
      return String.join("\n", requests.subList(Math.max(0, end - 20), end)) + "\n";
    }
  }

  private static String text(Reply reply) {
    if (reply instanceof Reply.Array(List<Reply> items)) {
      return items.stream().map(ShortcutDifferentialTest::text).toList().toString();
    }
    return reply instanceof Reply.Bulk(byte[] bytes) ? '"' + Words.text(bytes) : Words.show(reply);
  }

  private static byte[] shortened(byte[] word) {
    return word.length <= 24 ? word : Words.bytes("<" + word.length + " bytes>");
  }

  /** Values, pages and system entries by their stored keys. */
  private Map<Key, String> entries(TestNode node) {
    Map<Key, String> entries = new TreeMap<>();
    FlawedStore store = node.store(SEGMENT);
    for (int slice = 0; slice < store.sliceCount(); slice++) {
      store.scan(
          slice,
          (key, header, value) -> {
            if (!header.isTombstone()) {
              pagedEntries += header.isPaged() ? 1 : 0;
              long[] fields = {
                header.valueFlags(),
                header.expireAtMillis(),
                header.valueHash(),
                Entry.hashValue(value.get())
              };
              entries.put(key, Arrays.toString(fields));
            }
            return true;
          });
    }
    return entries;
  }

  /** A group, and the replies of its primary by the numbers of their requests. */
  private final class Side {
    final TestGroup group;
    final TestNode primary;
    final Map<Integer, Reply> replies = new HashMap<>();

    Side(int members, MemoryLimit limit) {
      group = new TestGroup(members, 1);
      primary = group.awaitPrimary(SEGMENT);
      group.nodes.forEach(node -> node.quota.changeLimit(was -> limit));
      group.nodes.forEach(node -> node.acknowledgesAtOnce = true);
      group.ticks(2);
    }

    void offer(int number, RequestRun run, int index) {
      Command command = run.command();
      ShortcutOutcome outcome =
          primary.shard.shortcut(
              run, index, command.shortcut(), same -> receiver(number), group.now());
      offered.merge(command.name(), 1, Integer::sum);
      if (outcome == ShortcutOutcome.DECLINED) {
        submit(number, run.request(index));
        return;
      }
      served.merge(command.name(), 1, Integer::sum);
      if (outcome == ShortcutOutcome.ANSWERED) {
        receiver(number).receive(run.reply(index));
      } else {
        deferred++;
      }
    }

    void submit(int number, SegmentRequest request) {
      if (primary.shard.submit(request, receiver(number), group.now())
          instanceof Evaluation.NotServed refused) {
        receiver(number).receive(new Reply.Status("not served: " + refused.reason()));
      }
    }

    private ReplyReceiver receiver(int number) {
      return reply -> assertNull(replies.put(number, reply), "a second reply");
    }

    String reply(int number) {
      assertTrue(replies.containsKey(number), "no reply to request " + number);
      return text(replies.get(number));
    }

    /** Delivers what one node has sent so far, which leaves writes queued or in flight. */
    void sendFrom(int node) {
      TestNode sender = group.nodes.get(node);
      for (int left = sender.sent.size(); left > 0; left--) {
        sender.sent.removeFirst().accept(group);
      }
    }

    String counters() {
      DemandCount demand = primary.replica(SEGMENT).demand().count();
      KeyspaceCounters keyspace = primary.shard.keyspace();
      return "reads %d, writes %d, refused %d, bytes in %d, out %d, written %d, extra entries %d, hits %d, misses %d, expired %d, evicted %d, keys %d"
          .formatted(
              demand.reads(),
              demand.writes(),
              demand.turnedAway(),
              demand.bytesIn(),
              // What goes to backups depends on how writes were grouped.
              group.nodes.size() == 1 ? demand.bytesOut() : 0,
              demand.bytesWritten(),
              demand.extraEntries(),
              keyspace.hits().count(),
              keyspace.misses().count(),
              keyspace.expired().count(),
              keyspace.evicted().count(),
              primary.copy(SEGMENT).keyCount());
    }
  }
}
