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
import io.starling.node.rdb.RdbException;
import io.starling.node.rdb.RdbFileReader;
import io.starling.node.remote.ReconnectingClient;
import io.starling.node.remote.RespClient;
import io.starling.node.text.Quantity;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.id.SegmentLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One live import: snapshot, stream, comparison and cut-over. */
public final class LiveImport implements AutoCloseable {
  private static final int PROGRESS_SECONDS = 2;
  private static final int RENEWAL_SECONDS = 5;

  /**
   * @param loaded keys of the first snapshot
   * @param writes commands that followed it
   * @param differences at least so many keys differ
   */
  public record Summary(
      long loaded, long writes, long omitted, long offset, boolean compared, long differences) {}

  private final LiveSettings settings;
  private final Cutover cutover;
  private final Consumer<String> notices;
  private final String owner = "starling-import-" + UUID.randomUUID();
  private final Source source;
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
    this.source = new Source(settings.source());
    this.target = TargetCommands.patientClient(settings.targets(), owner);
    this.hold = new TargetHold(settings.targets(), owner);
  }

  /** Returns after the cut-over. */
  public Summary run() throws IOException {
    try (target;
        ScratchFile snapshot = new ScratchFile(settings.spoolDirectory());
        ScratchFile spooled = new ScratchFile(settings.spoolDirectory())) {
      source.requireSupported();
      requireUsableTarget();
      limits = TargetCluster.limits(target.endpoint());
      every(PROGRESS_SECONDS, this::reportProgress);
      every(RENEWAL_SECONDS, hold::renew);
      return replicate(snapshot, new Spool(spooled.channel(), settings.spoolBytesMax()));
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

  private Summary replicate(ScratchFile snapshot, Spool spool) throws IOException {
    try (RespClient client = source.connect()) {
      showTransfer("Receiving the snapshot", snapshot);
      Source.Position start = Source.fullSync(client, snapshot.overwrite());
      try (SourceLink link = new SourceLink(source, client, start, spool, notices)) {
        link.start();
        link.acknowledge();
        every(1, link::acknowledge);
        long keys = survey(snapshot);
        SnapshotHeader header = SnapshotHeader.read(snapshot.read());
        takeTarget(header);
        long loaded = load(snapshot, keys, () -> lag(start.offset(), spool));
        Follower follower =
            new Follower(
                link,
                spool,
                new CommandStream(
                    spool, start.offset(), header.database(), limits, this::omit, notices),
                new BatchApplier(target, owner, this::omit, notices),
                hold);
        notices.accept("Loaded " + loaded + " keys; following the source");
        progress =
            () -> "Following: " + follower.writes() + " writes, " + lag(follower.offset(), spool);
        OptionalLong differences = followUntilCutover(follower);
        hold.end();
        return new Summary(
            loaded,
            follower.writes(),
            omitted.get(),
            follower.offset(),
            differences.isPresent(),
            differences.orElse(0));
      }
    }
  }

  private void requireUsableTarget() throws IOException {
    SegmentLayout unused = TargetCluster.layout(target.endpoint());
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
  private long survey(ScratchFile snapshot) throws IOException {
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
    RdbFileReader.read(snapshot.read(), survey);
    requireNoOmissions();
    return survey.keys();
  }

  private void takeTarget(SnapshotHeader header) throws IOException {
    // Fails early if no cut-over could ever be requested.
    Optional<Duration> unused = cutover.afterIdle();
    hold.begin(header.takenAtMillis());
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

  private long load(ScratchFile snapshot, long keys, Supplier<String> lag) throws IOException {
    try (Loader loader =
        Loader.open(
            target.endpoint(),
            ExistingKeys.REPLACE,
            omission -> name(omission.toString()),
            TargetCommands.greeting(owner))) {
      progress =
          () -> "Loading: " + loader.totals().loaded() + " of " + keys + " keys, " + lag.get();
      RdbFileReader.read(snapshot.read(), loader);
      long loaded = loader.finish().loaded();
      requireNoOmissions();
      snapshot.channel().truncate(0);
      return loaded;
    }
  }

  /** Returns the result of the final comparison, if there was one. */
  private OptionalLong followUntilCutover(Follower follower) throws IOException {
    while (true) {
      follower.step(Long.MAX_VALUE);
      if (cutover.takeComparisonRequest()) {
        compare(follower);
      }
      long activity = follower.activity();
      if (cutover.afterIdle().filter(follower::isIdleFor).isPresent()
          && activityWhenCaughtUp(follower) == activity) {
        if (!settings.compare() && !follower.repliesLost()) {
          return OptionalLong.empty();
        }
        if (!settings.compare()) {
          notices.accept("Comparing despite --no-compare, because replies of the target were lost");
        }
        long differences = compare(follower);
        if (activityWhenCaughtUp(follower) == activity) {
          return OptionalLong.of(differences);
        }
        notices.accept(
            "The source was written during the comparison; waiting for its writes to stop");
      }
    }
  }

  private long activityWhenCaughtUp(Follower follower) throws IOException {
    catchUp(follower, "read the source's offset", source::position);
    return follower.activity();
  }

  private static void catchUp(Follower follower, String goal, Retry.Step<Source.Position> ask)
      throws IOException {
    follower.catchUpTo(
        Retry.until(
            goal,
            () -> {
              Source.Position position = ask.run();
              if (!follower.canReach(position)) {
                throw new IOException("its position is not ahead in the stream that was followed");
              }
              return position.offset();
            }));
  }

  /**
   * Takes a second snapshot of the source, brings the target to its offset, and takes one there.
   */
  private long compare(Follower follower) throws IOException {
    Retry.Step<String> following = progress;
    try (ScratchFile expected = new ScratchFile(settings.spoolDirectory());
        ScratchFile found = new ScratchFile(settings.spoolDirectory())) {
      showTransfer("Comparing: snapshot of the source", expected);
      catchUp(
          follower,
          "take a snapshot of the source",
          () -> {
            try (RespClient client = source.connect()) {
              return Source.fullSync(client, expected.overwrite());
            }
          });
      showTransfer("Comparing: snapshot of the target", found);
      Retry.until(
          "take a snapshot of the target",
          () -> {
            TargetCommands.snapshot(target, found.overwrite());
            return found;
          });
      progress = () -> "Comparing the snapshots";
      long now = System.currentTimeMillis();
      byte[] offsetKey = owner.getBytes(US_ASCII);
      Comparison.Result result =
          new Comparison(
                  expected::read,
                  found::read,
                  limits,
                  key ->
                      Arrays.equals(key.name(), offsetKey)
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
              + follower.offset()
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

  private String lag(long appliedOffset, Spool spool) {
    try {
      return "lag "
          + Quantity.bytes(Math.max(0, source.position().offset() - appliedOffset))
          + (spool.isFull() ? "; the spool is full" : "");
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
    Future<?> unused = timers.scheduleWithFixedDelay(task, seconds, seconds, TimeUnit.SECONDS);
  }

  /** Releases the target. Any thread; an import that still runs then fails. */
  @Override
  public void close() {
    timers.shutdownNow();
    hold.close();
  }
}
