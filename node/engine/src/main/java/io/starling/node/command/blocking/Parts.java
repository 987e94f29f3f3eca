package io.starling.node.command.blocking;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one blocking command, cut into {@link Part}s, and the rules that keep their order.
 */
final class Parts {
  /** Bounds the work of one step. */
  static final int COUNT_MAX = 10_000;

  /** A pop with more runs of keys in one segment waits in shared lines, after its first run. */
  static final int UNSHARED_MAX = 4;

  /** Of one part, so that an attempt which finds nothing fits a turn. */
  private static final int KEYS_MAX = 1_000;

  /** Lines that a first pass opens together. */
  private static final int OPENED_MAX = 256;

  private static final long NEVER = Long.MAX_VALUE;
  private static final Duration TURN_POLL = Duration.ofMillis(2);

  /**
   * How long a woken pop waits for its turn at an earlier key. Two waiters that name their keys in
   * opposite orders would otherwise wait for each other.
   */
  private static final Duration TURN_WAIT_MAX = Duration.ofMillis(25);

  /**
   * The same behind a waiter that may be gone, with its cancellation still under way. The primary
   * passes that one over sooner.
   */
  private static final Duration SILENT_TURN_WAIT_MAX = LocalWaits.RENEWAL;

  private static final Duration SILENT_TURN_POLL = Duration.ofMillis(10);

  private final BlockedCommand command;
  private final BlockingCall call;
  private final LocalWaits waits;
  private final BlockedCommand.Driver driver;
  private final List<Part> parts = new ArrayList<>();
  private final boolean shared;
  private final long startedAt;

  /** Of the awaited values, which the first attempt tells. */
  private ValueType type = ValueType.STRING;

  /** The parts that the first pass has left behind. */
  private int passed;

  private int woken;
  private long awaitsTurnSinceNanos = NEVER;
  private long pollAtNanos = NEVER;

  Parts(BlockedCommand command, BlockingCall call, LocalWaits waits, BlockedCommand.Driver driver) {
    this.command = command;
    this.call = call;
    this.waits = waits;
    this.driver = driver;
    this.startedAt = waits.stamp();
    List<byte[]> keys = call.keys();
    int[] segments = new int[keys.size()];
    int runs = 0;
    for (int i = 0; i < segments.length; i++) {
      segments[i] = waits.host().segmentOfKey(keys.get(i));
      runs += i == 0 || segments[i] != segments[i - 1] ? 1 : 0;
    }
    this.shared = runs > UNSHARED_MAX && mayShare(call) && isLevelThree();
    int from = 0;
    for (int to = 1; to <= segments.length && parts.size() <= COUNT_MAX; to++) {
      boolean isFull = to - from == KEYS_MAX || (shared && from > 0);
      if (isFull || to == segments.length || segments[to] != segments[from]) {
        parts.add(new Part(this, segments[from], from, to));
        from = to;
      }
    }
  }

  static boolean mayShare(BlockingCall call) {
    return !call.readsStreams() && call.keyCount() > UNSHARED_MAX && call.keyCount() <= COUNT_MAX;
  }

  private boolean isLevelThree() {
    return driver.featureLevel() >= FeatureLevel.ELASTIC;
  }

  BlockedCommand command() {
    return command;
  }

  BlockingCall call() {
    return call;
  }

  LocalWaits waits() {
    return waits;
  }

  BlockedCommand.Driver driver() {
    return driver;
  }

  long startedAt() {
    return startedAt;
  }

  boolean areTooMany() {
    return parts.size() > COUNT_MAX;
  }

  boolean areShared() {
    return shared;
  }

  boolean isInFirstPass() {
    return passed < parts.size();
  }

  void endFirstPass() {
    passed = parts.size();
  }

  /**
   * Joins the lines of keys that were empty, up to the next part that needs a first attempt. Null
   * at the end of the pass, or while it waits for the first answer of a line.
   */
  @Nullable Part continueFirstPass() {
    long now = waits.host().nanos();
    while (isInFirstPass()) {
      Part next = parts.get(passed);
      SharedLine line = shared && passed > 0 ? lineOfNext() : null;
      Finding finding = line == null ? null : line.consult(now);
      if (line != null && finding == Finding.UNDECIDED) {
        line.registration().listen(command);
        return null;
      }
      passed++;
      if (line == null || finding != Finding.EMPTY) {
        next.guardWith(guardOf(next));
        return next;
      }
      next.join(line, now);
    }
    return null;
  }

  private SharedLine lineOfNext() {
    DatabaseKey key = keyOf(parts.get(passed));
    SharedLine line = waits.line(key, type, parts.get(passed).segment());
    if (line != null) {
      return line;
    }
    for (Part each : parts.subList(passed, Math.min(parts.size(), passed + OPENED_MAX))) {
      waits.openLine(keyOf(each), type, each.segment(), each.arguments());
    }
    return Objects.requireNonNull(waits.line(key, type, parts.get(passed).segment()));
  }

  private DatabaseKey keyOf(Part part) {
    return new DatabaseKey(
        driver.database(), Key.of(call.arguments().get(call.firstKey() + part.from())));
  }

  private Guard guardOf(Part next) {
    if (next.from() == 0 || call.readsStreams() || !isLevelThree()) {
      return Guard.NONE;
    }
    // Nobody has looked at the keys of a line for this command. And a transaction within one
    // segment does not show in the quiet time.
    for (Part earlier : parts.subList(0, passed - 1)) {
      if (earlier.isInLine() || earlier.segment() == next.segment()) {
        return Guard.ALWAYS;
      }
    }
    return Guard.RECENT_TRANSACTION;
  }

  /** An attempt found nothing. */
  void blocked(Part part, WaitRequest next) {
    type = next.type();
    SharedLine line =
        shared && !part.isWaiting() ? waits.line(keyOf(part), type, part.segment()) : null;
    if (line != null) {
      line.refresh();
    }
    part.blocked(next);
  }

  /** Replaces a part whose keys have moved. One that was waiting keeps its place in line. */
  void regroup(Part moved) {
    List<byte[]> keys = call.keys();
    List<Part> successors = new ArrayList<>();
    int end = moved.from() + moved.keyCount();
    int from = moved.from();
    while (from < end) {
      int segment = waits.host().segmentOfKey(keys.get(from));
      int to = from + 1;
      while (!shared && to < end && waits.host().segmentOfKey(keys.get(to)) == segment) {
        to++;
      }
      successors.add(moved.successor(segment, from, to));
      from = to;
    }
    int index = parts.indexOf(moved);
    parts.remove(index);
    parts.addAll(index, successors);
    passed = moved.isWaiting() ? passed + successors.size() - 1 : index;
    woken -= moved.wokenAt() == 0 ? 0 : 1;
    moved.close(waits.host().nanos());
  }

  /** Notes the wake-up of a part, and returns its stamp. */
  long woken(boolean newly) {
    woken += newly ? 1 : 0;
    awaitsTurnSinceNanos = NEVER;
    waits.advanceSoon(command);
    return waits.stamp();
  }

  /** A woken part makes its attempt. */
  void attended() {
    woken--;
  }

  boolean anyIsWoken() {
    return woken > 0;
  }

  /** When a wait for a turn needs the next look, in the command's elapsed time. */
  long pollAtNanos() {
    return woken > 0 ? pollAtNanos : NEVER;
  }

  /** The first woken part, once all before it were found empty since it was woken; else null. */
  @Nullable Part nextToAttempt() {
    for (int i = 0; woken > 0 && i < parts.size(); i++) {
      Part part = parts.get(i);
      if (part.wokenAt() != 0) {
        return call.readsStreams() || areEmpty(parts.subList(0, i), part.wokenAt()) ? part : null;
      }
    }
    return null;
  }

  private boolean areEmpty(List<Part> earlier, long since) {
    long now = driver.elapsedNanos();
    boolean polls = now >= pollAtNanos;
    boolean late = hasAwaitedTurnFor(TURN_WAIT_MAX, now);
    long nextPollNanos =
        polls || pollAtNanos == NEVER
            ? now + (late ? SILENT_TURN_POLL : TURN_POLL).toNanos()
            : pollAtNanos;
    if (late && polls) {
      renewTurns();
    }
    pollAtNanos = NEVER;
    Registration awaited = null;
    for (Part part : earlier) {
      Registration registration = part.registration();
      if (registration.isUnavailable()) {
        continue;
      }
      if (!registration.isAnsweredSince(since) || part.mayHaveTurn()) {
        registration.askOnceSince(
            since,
            part.isInLine() ? Registration.Request.KEEP_ALIVE : Registration.Request.RENEWAL);
        awaited = registration;
      } else if (registration.finding().hasElements() && mayAwaitTurn(part, now)) {
        registration.ask(polls ? Registration.Request.RENEWAL : Registration.Request.NONE);
        pollAtNanos = nextPollNanos;
        awaited = registration;
      } else if (!part.isConfirmed()) {
        part.skipLineUnlessConfirmed();
        return false;
      }
    }
    return !await(awaited);
  }

  private boolean mayAwaitTurn(Part part, long nowNanos) {
    awaitsTurnSinceNanos = Math.min(awaitsTurnSinceNanos, nowNanos);
    boolean silent =
        part.isConfirmed() && part.registration().finding() == Finding.BEHIND_SILENT_WAITER;
    return !hasAwaitedTurnFor(silent ? SILENT_TURN_WAIT_MAX : TURN_WAIT_MAX, nowNanos);
  }

  private boolean hasAwaitedTurnFor(Duration time, long nowNanos) {
    return nowNanos - awaitsTurnSinceNanos >= time.toNanos();
  }

  /** Shows those who wait for this pop that it is not gone. */
  private void renewTurns() {
    for (Part part : parts) {
      if (part.wokenAt() != 0 && part.isWaiting()) {
        part.registration().ask(Registration.Request.RENEWAL);
      }
    }
  }

  /**
   * Whether every key was seen empty since the command began. If not, it sees to that.
   *
   * @param patient whether it still waits for its turn at keys that have elements. Otherwise lines
   *     whose first members keep timing out could pass the turn between them for ever.
   */
  boolean mayTimeOut(boolean patient) {
    Registration awaited = null;
    for (Part part : parts) {
      if (!part.isConfirmed() || (patient && part.isNextInLine())) {
        awaited = part.registration();
        awaited.askAtTick(Registration.Request.KEEP_ALIVE);
        if (!patient && (awaited.isUnavailable() || awaited.isAnsweredSince(startedAt))) {
          part.skipLineUnlessConfirmed();
        }
      }
    }
    return !await(awaited);
  }

  /** Answers come roughly in order, so listening for the last one saves most repeated scans. */
  private boolean await(@Nullable Registration last) {
    if (last != null) {
      last.listen(command);
    }
    return last != null;
  }

  void close() {
    long now = waits.host().nanos();
    for (Part part : parts) {
      part.close(now);
    }
  }
}
