package io.starling.chaos.scenario.applications;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.chaos.application.Application;
import io.starling.chaos.application.ApplicationClient.Fate;
import io.starling.chaos.application.Bank;
import io.starling.chaos.application.FencedLock;
import io.starling.chaos.application.JobQueue;
import io.starling.chaos.application.ListAppend;
import io.starling.chaos.application.PageChurn;
import io.starling.chaos.application.Transfers;
import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.Address;
import io.starling.chaos.harness.process.ClientPort;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.node.admin.NodeReport;
import io.starling.node.admin.SegmentReport;
import io.starling.node.command.ClientContext;
import io.starling.node.command.blocking.Receipts;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.Garbage;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.EntrySize;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Rounds of moves, a kill and a pause under the application workloads, and then the checks. */
final class ApplicationsRun {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** From when all segments serve. A dead driver's locks last up to 3 s, and then waiters queue. */
  private static final Duration LOCK_WAIT_MAX = Duration.ofSeconds(8);

  private static final int THREADS = 12;
  private static final int THINK_MILLIS_MAX = 20;

  /** Elements of a collection: several pages. */
  private static final int SIZE = 200;

  /** The system entries that a copy keeps without any key. */
  private static final long EMPTY_COPY_BYTES_MAX =
      EntrySize.of(StoredKeys.LAST_FILE, Long.BYTES)
          + EntrySize.of(StoredKeys.GARBAGE, Garbage.NONE.encode().length)
          + EntrySize.of(StoredKeys.SYNC_MARK, 0);

  /** The segment that {@link PageChurn} flushes also keeps this. */
  private static final long DATABASE_MAP_BYTES =
      EntrySize.of(StoredKeys.DATABASES, DatabaseMap.INITIAL.encode().length);

  private final List<Application> tagged =
      List.of(
          new JobQueue("{queue}", SIZE),
          new FencedLock("{lock}"),
          new Transfers("{transfers}", SIZE),
          new PageChurn("{churn}", SIZE));
  private final List<Application> spanning =
      List.of(new Bank("bank:", SIZE), new ListAppend("append:", SIZE));
  private final List<Application> applications =
      Stream.concat(tagged.stream(), spanning.stream()).toList();
  private final List<String> violations = new ArrayList<>();
  private final Arena arena;
  private final Operator operator;
  private final List<Address> addresses;
  private final SegmentLayout layout;
  private final SplittableRandom random;
  private final PrintWriter progress;
  private volatile boolean stopped;
  private int kills;
  private int pauses;
  private int moves;
  private long lockWaitMillisMax;

  ApplicationsRun(Arena arena, long seed, PrintWriter progress) throws IOException {
    this.arena = arena;
    this.operator = arena.operator();
    this.addresses = arena.cluster().addresses(ClientPort.ANY_KEY);
    this.layout = new SegmentLayout(segments(operator).size());
    this.random = new SplittableRandom(seed);
    this.progress = progress;
  }

  ApplicationsReport run(int rounds) throws InterruptedException, ExecutionException {
    try {
      disturbUnderLoad(rounds);
      audit();
      checkStorage();
    } catch (IOException | JedisException failed) {
      violations.add("the run did not complete: " + failed.getMessage());
    }
    applications.forEach(each -> violations.addAll(each.violations()));
    return new ApplicationsReport(
        kills,
        pauses,
        moves,
        lockWaitMillisMax,
        applications.stream()
            .map(each ->
                new ApplicationsReport.Row(
                    each.tag(),
                    each.count(Fate.APPLIED),
                    each.count(Fate.NOT_APPLIED),
                    each.count(Fate.UNKNOWN)))
            .toList(),
        violations);
  }

  private void disturbUnderLoad(int rounds)
      throws IOException, InterruptedException, ExecutionException {
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      List<Future<Boolean>> workers =
          random.splits(THREADS).map(own -> threads.submit(() -> work(own))).toList();
      try {
        for (int round = 0; round < rounds; round++) {
          String tag = tagged.get(round % tagged.size()).busyKey();
          move(tag);
          killPrimary(tag);
          String key = spanning.get(round % spanning.size()).busyKey();
          move(key);
          pausePrimary(key);
        }
      } finally {
        stopped = true;
      }
      for (Future<Boolean> worker : workers) {
        worker.get();
      }
    }
  }

  private boolean work(RandomGenerator own) throws InterruptedException {
    try (JedisApplicationClient client = new JedisApplicationClient(addresses, own)) {
      while (!stopped) {
        List<Application> kind = own.nextBoolean() ? tagged : spanning;
        kind.get(own.nextInt(kind.size())).step(client, own, () -> {});
        Thread.sleep(own.nextInt(THINK_MILLIS_MAX));
      }
    }
    return true;
  }

  /** Moves the primary role to a node without a copy, if there is one. */
  private void move(String key) throws IOException, InterruptedException {
    SegmentReport before = segmentOf(key);
    String target =
        operator.byId().keySet().stream()
            .filter(id -> !id.equals(before.primary()))
            .min(Comparator.comparing(before.members()::contains))
            .orElseThrow();
    operator.persuade(
        arena.cluster().members().getFirst(),
        "cluster/move",
        Map.of("segment", Integer.toString(before.segment()), "to", target),
        TIMEOUT);
    if (!Poll.until(TIMEOUT, () -> segmentOf(key).primary().equals(target))) {
      throw new IOException("the move of segment " + before.segment() + " timed out");
    }
    moves++;
    progress.println("moved the segment of " + key);
  }

  private void killPrimary(String key) throws IOException, InterruptedException {
    ServerProcess victim = primaryOf(key);
    victim.kill();
    kills++;
    progress.println("killed its primary, " + victim.server().name());
    checkLocksWithout(victim);
    victim.start();
    arena.cluster().awaitReady(TIMEOUT);
  }

  /** The node resumes with transactions that the others have finished without it. */
  private void pausePrimary(String key) throws IOException, InterruptedException {
    ServerProcess victim = primaryOf(key);
    victim.pause();
    pauses++;
    progress.println("paused its primary, " + victim.server().name());
    try {
      checkLocksWithout(victim);
    } finally {
      victim.resume();
    }
    arena.cluster().awaitReady(TIMEOUT);
  }

  /** Waits for the failover. The victim's locks must end without its help. */
  private void checkLocksWithout(ServerProcess victim) throws IOException, InterruptedException {
    Address survivor =
        addresses.get((arena.cluster().members().indexOf(victim) + 1) % addresses.size());
    long millis = new LockProbe(survivor, layout).measure(TIMEOUT).toMillis();
    lockWaitMillisMax = Math.max(lockWaitMillisMax, millis);
    if (millis > LOCK_WAIT_MAX.toMillis()) {
      violations.add("keys stayed locked for " + millis + " ms after a failover");
    }
  }

  private ServerProcess primaryOf(String key) throws IOException {
    return Objects.requireNonNull(operator.byId().get(segmentOf(key).primary()));
  }

  private SegmentReport segmentOf(String key) throws IOException {
    return segments(operator).get(layout.segmentOfKey(key.getBytes(UTF_8)));
  }

  private static List<SegmentReport> segments(Operator operator) throws IOException {
    List<SegmentReport> segments = operator.segments();
    if (segments.isEmpty()) {
      throw new IOException("no node reports its segments");
    }
    return segments;
  }

  private void audit() throws IOException, InterruptedException {
    try (JedisApplicationClient client = new JedisApplicationClient(addresses, random)) {
      for (Application application : applications) {
        if (application.count(Fate.APPLIED) == 0) {
          violations.add(application.tag() + ": no request succeeded");
        }
        AtomicBoolean read = new AtomicBoolean();
        operator.await(
            application.tag() + " can be read",
            TIMEOUT,
            () -> {
              application.audit(client, read::set);
              return read.get();
            });
      }
    }
  }

  /** Deletes key by key, because a flush would remove leaked pages too. */
  private void checkStorage() throws IOException, InterruptedException {
    HostCommand.Ended verification = arena.verify();
    if (verification.exitCode() != 0) {
      violations.add("starling verify: " + verification.lastLine());
    }
    try (Jedis client = new Jedis(addresses.getFirst().host(), addresses.getFirst().port())) {
      for (int database = 0; database < ClientContext.DATABASES; database++) {
        client.select(database);
        client.keys("*").forEach(client::del);
      }
    }
    progress.println("deleted all keys; waiting for their pages to be freed");
    // A receipt stays for up to two lifetimes, and a new primary starts the last one again.
    if (!Poll.until(Receipts.LIFETIME.multipliedBy(3).plusSeconds(15), () -> leakedBytes() == 0)) {
      violations.add("pages have leaked: " + leakedBytes() + " bytes are in use without a key");
    }
  }

  private long leakedBytes() throws IOException {
    long bytes = 0;
    for (ServerProcess node : arena.cluster().members()) {
      NodeReport report =
          operator
              .self(node)
              .orElseThrow(() -> new IOException(node.server().name() + " does not respond"));
      long systemBytes = report.copies() * EMPTY_COPY_BYTES_MAX + DATABASE_MAP_BYTES;
      bytes += Math.max(0, report.memoryBytes() - systemBytes);
    }
    return bytes;
  }
}
