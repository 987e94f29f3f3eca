package io.starling.node.command;

import io.starling.antientropy.copy.KeyTally;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.SegmentLayout;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A segment as a command sees it while its primary evaluates the command: expired entries and
 * tombstones are hidden, and the command sees its own changes. The changes become one write, with
 * one version, when the command returns; if it throws, nothing has changed.
 */
public interface SegmentView {
  /**
   * Cursors are less than this, so that with the number of a segment above it one is less than
   * 2^53: some clients keep them in floating-point numbers.
   */
  long CURSOR_LIMIT = 1L << 32;

  /** The wall-clock time of this evaluation, in milliseconds since 1970; constant within it. */
  long nowMillis();

  /** The entry of a key; null if no client may see one. */
  @Nullable Entry get(Key key);

  /** Like {@link #get(Key)}, but refuses another type with WRONGTYPE. */
  default @Nullable Entry get(Key key, ValueType type) {
    Entry entry = get(key);
    if (entry != null && entry.header().type() != type) {
      throw RefusedException.wrongType();
    }
    return entry;
  }

  /** Like {@link #get}, without reading the value. */
  @Nullable EntryHeader header(Key key);

  /** The length of a value whose {@link #header} this is. That has the stored length. */
  default int valueLength(Key key, EntryHeader header) {
    return header.valueLength();
  }

  /** Like {@link #set}, for a string that will probably be edited again, and is not compressed. */
  default void setEdited(Key key, byte[] value, long expireAtMillis) {
    set(key, value, expireAtMillis);
  }

  /**
   * The bytes from {@code from} to before {@code to} of an entry whose {@link #header} shows them.
   */
  default byte[] range(Key key, int from, int to) {
    return Arrays.copyOfRange(Objects.requireNonNull(get(key)).value(), from, to);
  }

  /**
   * Sets a key to a string. The pages of the value that it replaces are freed later.
   *
   * @param expireAtMillis deadline in milliseconds since 1970, or {@link EntryHeader#NEVER}
   */
  void set(Key key, byte[] value, long expireAtMillis);

  /**
   * Writes a key without freeing any pages: the key is absent, or this is the new state of its
   * value.
   *
   * @param valueFlags see {@link EntryHeader#valueFlags}
   */
  void update(Key key, byte[] value, long expireAtMillis, int valueFlags);

  /** Removes a key, if a client can see it. Its pages are freed later. */
  void delete(Key key);

  /** Removes a key that exists but keeps its pages: the command stores its head elsewhere. */
  void detach(Key key);

  /** Removes the keys of all databases. */
  void flushAll();

  /** Removes the keys of the selected database. */
  void flushDatabase();

  void swapDatabases(int first, int second);

  /** Counts the keys of the selected database, with expired ones that were not yet removed. */
  KeyStatistics keyStatistics();

  /** Counts a keyspace hit or miss for a command whose reply does not show which it was. */
  void countLookup(boolean hit);

  /**
   * Visits the keys from a cursor on, at least {@code count} of them unless the end comes first.
   * The cursor names a place in the keyspace, not in this copy's store: it stays valid on every
   * member.
   *
   * @param cursor 0 to begin, what an earlier call returned, or any other place below {@link
   *     #CURSOR_LIMIT}, such as one drawn at random: places are spread evenly over the keys
   */
  ScanStep scan(long cursor, int count, BiPredicate<Key, ValueType> wanted);

  /** The accesses to a key, to which this request adds none; null if they are not tracked here. */
  default @Nullable KeyActivity inspect(Key key) {
    return null;
  }

  /**
   * Asked by a command that finds expired hash fields: whether it may write that. If not, it only
   * hides them.
   */
  default boolean mayExpireFields() {
    return true;
  }

  /** A script of a connection with a {@link ClientContext#tracker} reads these keys. */
  default void trackReads(List<Key> keys) {
    services().trackReads(context().tracker(), keys);
  }

  default void countExpiredFields(int count) {}

  Pages pages();

  /** Names the segment of the request, for {@link #holds}, and returns its generation. */
  default int enterSegment(int segment) {
    return 0;
  }

  /** A layout that is exact about the keys which this view holds. */
  default SegmentLayout layout() {
    return services().layouts().get();
  }

  /** Whether a key belongs to this segment. */
  default boolean holds(byte[] key) {
    return true;
  }

  /** Whether the driver of a transaction evaluates the request, and not a copy of a segment. */
  default boolean isAtDriver() {
    return false;
  }

  /** Whether commands on the whole keyspace can be evaluated here. */
  default boolean holdsAllKeys() {
    return layout().segmentCount() == 1;
  }

  /** Evaluates a command within a transaction or script. */
  default Reply evaluateNested(Command command, SegmentCommand evaluator, List<byte[]> arguments) {
    return command.evaluate(
        new ExecutionScope.BySegment(evaluator, ExecutionScope.Split.REFUSED), this, arguments);
  }

  /** The value of a system entry; null if there is none. The reply waits for its commit. */
  default byte @Nullable [] systemEntry(Key stored) {
    throw new RefusedException("this request cannot read system entries");
  }

  default void setSystemEntry(Key stored, byte[] value) {
    throw new RefusedException("this request cannot write system entries");
  }

  /** Evaluates a step of a transaction across segments. */
  default Reply takeStep(byte[] message) {
    throw new RefusedException("only the primary takes part in transactions");
  }

  /**
   * The quiet time of some keys: every transaction across segments whose change of them is visible
   * here has held all its locks at least this long ago.
   */
  default long quietNanos(List<byte[]> keys) {
    return 0;
  }

  /** The error that a command which needs memory would get now; null if it may run. */
  default @Nullable Reply memoryRefusal() {
    return primary().memoryRefusal();
  }

  /** The database that all keys refer to, and the user. */
  ClientContext context();

  void setContext(ClientContext context);

  /**
   * While it is on, keys refer to the staging space, which no client sees, and not to a database.
   */
  default void useStaging(boolean on) {
    throw new RefusedException("values cannot be staged here");
  }

  CommandServices services();

  /**
   * @throws RefusedException if another copy than the primary evaluates the request
   */
  default PrimaryState primary() {
    throw new RefusedException("only the primary can evaluate this request");
  }

  /** The type of a key of any database; null if it is absent. */
  default @Nullable ValueType typeOf(DatabaseKey key) {
    ClientContext selected = context();
    setContext(selected.withDatabase(key.database()));
    EntryHeader header = header(key.key());
    setContext(selected);
    return header == null ? null : header.type();
  }

  RandomGenerator random();

  /** 1 while all that is written must be readable by release 8ebb6821, otherwise 2. */
  int featureLevel();

  /**
   * Counts work against the request's limit. A unit is about 100 ns: one small element visited. The
   * view counts its own reads and writes.
   *
   * @throws LimitExceededException beyond the limit
   */
  void charge(long units);

  /**
   * To be called before a string or an element is stored, or a string is made that long. If it is
   * longer than an entry, this returns only where it may be stored in pages.
   */
  default void checkValue(long length) {
    allowance().checkValue(length);
  }

  /** To be called as a reply grows, with its size so far. It reserves no memory. */
  default void checkReply(long bytes) {
    allowance().checkReply(bytes);
  }

  /**
   * To be called before a command takes much heap, for its reply or its work; negative to give it
   * back. What a command holds counts until it ends. Its reply counts on by its size.
   *
   * @throws LimitExceededException if there is not enough
   */
  default void hold(long bytes) {
    allowance().hold(bytes);
  }

  /**
   * Whether a worker evaluates the request, under {@link CommandServices#limits}. Elsewhere, what
   * exceeds a limit of the event loop throws {@link #tooLarge}.
   */
  default boolean isLarge() {
    return allowance().isLarge();
  }

  /**
   * The exception for a request that exceeds a limit of the event loop: {@link Outgrown} if it can
   * run again as a large request, otherwise one with this message.
   */
  default LimitExceededException tooLarge(String message) {
    return allowance().tooLarge(message);
  }

  default Allowance allowance() {
    return Allowance.FIXED;
  }

  /**
   * Announces about how much will be charged, so that an event loop does not begin what it cannot
   * finish.
   */
  default void expectWork(long units) {
    if (units > services().turnLimits().workUnits()
        && !isLarge()
        && featureLevel() >= FeatureLevel.ELASTIC) {
      charge(units);
    }
  }

  /** The work charged so far. */
  default long workUnits() {
    return 0;
  }

  /** Marks the changes and effects so far. */
  int savepoint();

  /** A command begins, perhaps within another one. Returns a {@link #savepoint}. */
  default int begin(Command command) {
    return savepoint();
  }

  /** Gives up a savepoint and all later ones, and the memory that they hold. */
  default void release(int savepoint) {}

  /** The request has been evaluated. */
  default void finish() {}

  /** Undoes the changes and effects since a savepoint. */
  void rollBackTo(int savepoint);

  void emit(Effect effect);

  /** What the request has emitted so far. */
  List<Effect> effects();

  /** Emits a keyspace notification for a key of the selected database. */
  default void notify(EventClass eventClass, String event, Key key) {
    emit(new Effect.KeyEvent(eventClass, event, context().database(), key));
  }

  /** Keys of one step, and where to go on; {@code nextCursor} is 0 at the end. */
  record ScanStep(List<Key> keys, long nextCursor) {}

  /** How many keys there are, how many of them expire, and when on average (0 if none does). */
  record KeyStatistics(long keys, long expiring, long meanExpireAtMillis, long withExpiringFields) {
    public static KeyStatistics of(KeyTally tally) {
      return new KeyStatistics(
          tally.keys(), tally.expiring(), tally.meanExpireAtMillis(), tally.withExpiringFields());
    }
  }
}
