package io.starling.node.importing.live;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.reply.Reply;
import io.starling.node.importing.ExistingKeys;
import io.starling.node.importing.ImportStoppedException;
import io.starling.node.importing.Loader;
import io.starling.node.importing.RdbSurvey;
import io.starling.node.importing.Retry;
import io.starling.node.importing.TargetCluster;
import io.starling.node.importing.TargetLimits;
import io.starling.node.importing.source.Topology;
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbFileReader;
import io.starling.node.rdb.RdbVisitor;
import io.starling.node.remote.ReconnectingClient;
import io.starling.node.text.Quantity;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.id.SegmentLayout;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One live import: snapshot, stream, comparison and cut-over. */
public final class LiveImport implements AutoCloseable {
  private static final int PROGRESS_SECONDS = 2;
  private static final int RENEWAL_SECONDS = 5;

  /**
   * @param loaded keys of the first snapshot
   * @param writes commands that followed it
   * @param offset the sum over the shards
   * @param differences at least so many keys differ
   */
  public record Summary(
      long loaded, long writes, long omitted, long offset, boolean compared, long differences) {}

  private final LiveSettings settings;
  private final Cutover cutover;
  private final Consumer<String> notices;
  private final String owner = "starling-import-" + UUID.randomUUID();
  private final List<ShardFeed> shards = new CopyOnWriteArrayList<>();
  private final ReconnectingClient target;
  private final TargetHold hold;

  /** A thread each for acknowledgements, renewals and progress, since all can block. */
  private final ScheduledExecutorService timers =
      Executors.newScheduledThreadPool(
          3, Thread.ofPlatform().daemon().name("import-timer").factory());

  private final AtomicLong omitted = new AtomicLong();
  private volatile Retry.Step<String> progress = () -> "Connecting";
  private TargetLimits limits = TargetLimits.OLDER;
  private boolean targetChanged;

  /**
   * @param notices receives lines for the operator, from several threads
   */
  public LiveImport(LiveSettings settings, Cutover cutover, Consumer<String> notices) {
    this.settings = settings;
    this.cutover = cutover;
    this.notices = notices;

    this.target = TargetCommands.patientClient(settings.targets(), owner);
    this.hold = new TargetHold(settings.targets(), owner);
  }

  /** Returns after the cut-over. */
  public Summary run() throws IOException {
    Closeable feeds = this::closeShards;
    try (target;
        feeds) {
      Topology topology = settings.source().discover();
      openShards(topology);
      requireUsableTarget();
      limits = TargetCluster.limits(target.endpoint());
      every(PROGRESS_SECONDS, this::reportProgress);
      every(RENEWAL_SECONDS, hold::renew);
      return replicate(topology);
    } catch (IOException | UncheckedIOException | RdbException e) {
      String reason =
          e instanceof UncheckedIOException && e.getCause() != null
              ? e.getCause().getMessage()
              : e.getMessage();
      throw new IOException(
          reason
              + (targetChanged
                  ? ". The target is incomplete: start again with --flush-target"
                  : ". Nothing was written"),
          e);
    }
  }

  private void openShards(Topology topology) throws IOException {
    int count = topology.shardCount();
    for (int shard = 0; shard < count; shard++) {
      Source source = new Source(topology, shard);
      source.requireSupported();
      shards.add(
          new ShardFeed(
              source,
              count == 1 ? owner : owner + "-" + shard,
              settings.spoolDirectory(),
              settings.spoolBytesMax() / count));
    }
    if (count > 1) {
      notices.accept("The source is a cluster of " + count + " shards");
    }
  }

  private void closeShards() throws IOException {
    for (ShardFeed shard : shards) {
      shard.close();
    }
  }

  private Summary replicate(Topology topology) throws IOException {
    long firstMillis = Long.MAX_VALUE;
    for (ShardFeed shard : shards) {
      showTransfer("Receiving the snapshot", shard.snapshot());
      every(1, shard.start(notices)::acknowledge);
      firstMillis =
          Math.min(firstMillis, SnapshotHeader.read(shard.snapshot().read()).takenAtMillis());
    }
    topology.requireUnchanged();
    RdbSurvey survey = survey();
    takeTarget(firstMillis);
    long loaded = load(survey.keys());
    for (ShardFeed shard : shards) {
      shard.follow(target, hold, survey, this::omit, notices);
    }
    notices.accept("Loaded " + loaded + " keys; following the source");
    progress = () -> "Following: " + sum(Follower::writes) + " writes, " + lag();
    OptionalLong differences = followUntilCutover();
    topology.requireUnchanged();
    hold.end();
    return new Summary(
        loaded,
        sum(Follower::writes),
        omitted.get(),
        sum(Follower::offset),
        differences.isPresent(),
        differences.orElse(0));
  }

  private Stream<Follower> followers() {
    return shards.stream().map(ShardFeed::follower);
  }

  private long sum(ToLongFunction<Follower> figure) {
    return followers().mapToLong(figure).sum();
  }

  private void readSnapshots(RdbVisitor visitor) throws IOException {
    for (ShardFeed shard : shards) {
      RdbFileReader.read(shard.snapshot().read(), visitor);
    }
  }

  private void requireUsableTarget() throws IOException {
    SegmentLayout _ = TargetCluster.layout(target.endpoint());
    List<Integer> all = IntStream.range(0, CommandStream.DATABASES).boxed().toList();
    boolean empty =
        TargetCluster.occupiedDatabases(target.endpoint(), all).isEmpty()
            && TargetCommands.call(target, "FUNCTION", "LIST").equals(Reply.EMPTY_ARRAY);
    if (!empty && !settings.flushTarget()) {
      throw new ImportStoppedException(
          "a live import needs a target without keys and functions; --flush-target deletes them all");
    }
  }

  /** Checks the snapshot before anything is written, and counts its keys. */
  private RdbSurvey survey() throws IOException {
    progress = () -> "Checking the snapshot";
    RdbSurvey survey =
        new RdbSurvey(
            limits,
            omission -> {
              if (!settings.skipUnsupported()) {
                name(omission.toString());
              }
            },
            notices);
    readSnapshots(survey);
    requireNoOmissions();
    return survey;
  }

  private void takeTarget(long snapshotMillis) throws IOException {
    // Fails early if no cut-over could ever be requested.
    Optional<Duration> _ = cutover.afterIdle();
    hold.begin(snapshotMillis, shards.stream().map(ShardFeed::offsetKey).toList());
    if (settings.flushTarget()) {
      targetChanged = true;
      // Not repeated: a flush whose outcome is unknown could still take effect during the load.
      target.close();
      TargetCommands.call(target, "FLUSHALL");
      TargetCommands.call(target, "FUNCTION", "FLUSH");
    } else {
      Retry.until(
          "begin",
          () -> {
            requireUsableTarget();
            return true;
          });
      targetChanged = true;
    }
  }

  private long load(long keys) throws IOException {
    try (Loader loader =
        Loader.open(
            target.endpoint(),
            ExistingKeys.REPLACE,
            omission -> name(omission.toString()),
            TargetCommands.greeting(owner))) {
      progress = () -> "Loading: " + loader.totals().loaded() + " of " + keys + " keys, " + lag();
      readSnapshots(loader);
      long loaded = loader.finish().loaded();
      requireNoOmissions();

      return loaded;
    }
  }

  /** Returns the result of the final comparison, if there was one. */
  private OptionalLong followUntilCutover() throws IOException {
    while (true) {
      List<Follower> busy = followers().filter(Follower::hasInput).toList();
      for (Follower follower : busy.isEmpty() ? List.of(shards.getFirst().follower()) : busy) {
        follower.step(Long.MAX_VALUE);
      }
      if (cutover.takeComparisonRequest()) {
        compare();
      }
      long activity = sum(Follower::activity);
      if (cutover
              .afterIdle()
              .filter(idle -> followers().allMatch(follower -> follower.isIdleFor(idle)))
              .isPresent()
          && activityWhenCaughtUp() == activity) {
        if (!settings.compare() && followers().noneMatch(Follower::repliesLost)) {
          return OptionalLong.empty();
        }
        if (!settings.compare()) {
          notices.accept("Comparing despite --no-compare, because replies of the target were lost");
        }
        long differences = compare();
        if (activityWhenCaughtUp() == activity) {
          return OptionalLong.of(differences);
        }
        notices.accept(
            "The source was written during the comparison; waiting for its writes to stop");
      }
    }
  }

  private long activityWhenCaughtUp() throws IOException {
    for (ShardFeed shard : shards) {
      shard.catchUp();
    }
    return sum(Follower::activity);
  }

  /**
   * Takes a second snapshot of the source, brings the target to its offset, and takes one there.
   */
  private long compare() throws IOException {
    Retry.Step<String> following = progress;
    try (ScratchFile found = new ScratchFile(settings.spoolDirectory())) {
      for (ShardFeed shard : shards) {
        showTransfer("Comparing: snapshot of the source", shard.snapshot());
        shard.catchUpWithSnapshot();
      }
      showTransfer("Comparing: snapshot of the target", found);
      Retry.until(
          "take a snapshot of the target",
          () -> {
            TargetCommands.snapshot(target, found.overwrite());
            return found;
          });
      progress = () -> "Comparing the snapshots";
      long now = System.currentTimeMillis();

      Comparison.Result result =
          new Comparison(
                  shards.stream()
                      .<Comparison.Snapshot>map(shard -> shard.snapshot()::read)
                      .toList(),
                  found::read,
                  limits,
                  key ->
                      new String(key.name(), US_ASCII).startsWith(owner)
                          || (key.expireAtMillis() != EntryHeader.NEVER
                              && key.expireAtMillis() <= now))
              .run();
      result.examples().forEach(line -> notices.accept("Differs: " + line));
      notices.accept(
          "Compared "
              + result.sourceKeys()
              + " keys of the source with "
              + result.targetKeys()
              + " of the target at offset "
              + sum(Follower::offset)
              + ": "
              + (result.differences() == 0
                  ? "equal"
                  : "at least " + result.differences() + " differ"));
      return result.differences();
    } finally {
      progress = following;
    }
  }

  private void omit(String what) throws IOException {
    name(what);
    requireNoOmissions();
  }

  private void name(String omission) {
    omitted.incrementAndGet();
    notices.accept("Cannot import " + omission);
  }

  private void requireNoOmissions() throws IOException {
    if (omitted.get() > 0 && !settings.skipUnsupported()) {
      throw new ImportStoppedException(
          "some of the source's data cannot be imported; --skip-unsupported goes on without it");
    }
  }

  private String lag() {
    try {
      long bytes = 0;
      for (ShardFeed shard : shards) {
        bytes += shard.lagBytes();
      }
      return "lag "
          + Quantity.bytes(bytes)
          + (shards.stream().anyMatch(ShardFeed::isSpoolFull) ? "; the spool is full" : "");
    } catch (IOException e) {
      return "lag unknown (" + e.getMessage() + ")";
    }
  }

  private void showTransfer(String phase, ScratchFile file) {
    progress = () -> phase + ", " + Quantity.bytes(file.channel().size());
  }

  private void reportProgress() {
    try {
      String line = progress.run();
      if (!timers.isShutdown()) {
        notices.accept(line);
      }
    } catch (IOException e) {
      // The phase has just ended and closed its file.
    }
  }

  private void every(int seconds, Runnable task) {
    Future<?> _ = timers.scheduleWithFixedDelay(task, seconds, seconds, TimeUnit.SECONDS);
  }

  /** Releases the target. Any thread; an import that still runs then fails. */
  @Override
  public void close() {
    timers.shutdownNow();
    hold.close();
  }
}
