package io.starling.node.keyspace;

import io.starling.node.command.Allowance;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandServices;
import io.starling.node.command.Effect;
import io.starling.node.command.EventClass;
import io.starling.node.command.KeyActivity;
import io.starling.node.command.Pages;
import io.starling.node.command.PrimaryState;
import io.starling.node.command.SegmentView;
import io.starling.node.command.SegmentView.ScanStep;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A segment as one request sees it, and what the request changes. Translates client keys to stored
 * keys, and notes the entries that it read, for the reply must wait until those are committed.
 */
public final class CommandView implements SegmentView {
  private final ViewSource source;
  private final CommandServices services;
  private final RequestBudget budget;
  private final Overlay entries;
  private final ChangeSet changes;
  private final Heads heads;
  private @Nullable PrimaryState primary;
  private KeyGuard guard = KeyGuard.NONE;
  private @Nullable Function<byte[], Reply> steps;
  private ClientContext context = ClientContext.DEFAULT;
  private @Nullable EntryPages pages;

  private @Nullable MissEvents missEvents;
  private @Nullable Key inspected;
  private boolean sawWhole;
  private boolean sawTime;
  private boolean staging;
  private long confirmedQuietNanos;
  private int segment;
  private int hits;
  private int misses;

  /**
   * @param mayRemove asked of an entry that has expired; if not, it is just hidden
   */
  public CommandView(ViewSource source, long wallMillis, BooleanSupplier mayRemove) {
    this.source = source;
    this.services = source.services();
    this.budget = new RequestBudget(services, source.featureLevel());
    this.entries = new Overlay(source.copy(), source.queued(), budget);
    this.changes = entries.own();
    this.heads = new Heads(entries, source, wallMillis, mayRemove);
  }

  @Override
  public boolean holds(byte[] key) {
    boolean owns = layout().segmentOfKey(key, 0, key.length) == segment;
    if (!owns && context.layoutVersion() > layout().version()) {
      // The key may be arriving, by a transfer that has committed elsewhere.
      guard.checkKey(storedKey(context.database(), Key.of(key)));
    }
    return owns;
  }

  @Override
  public int enterSegment(int number) {
    segment = number;
    return entries.databasesBefore().generation(number);
  }

  public int segment() {
    return segment;
  }

  @Override
  public SegmentLayout layout() {
    return heads.layout();
  }

  @Override
  public long nowMillis() {
    sawTime = true;
    return heads.wallMillis();
  }

  @Override
  public @Nullable Entry get(Key key) {
    Key stored = accessed(key);
    Entry entry = heads.get(stored);
    if (entry == null && missEvents != null) {
      missEvents.missed(stored);
    }
    return entry;
  }

  @Override
  public @Nullable EntryHeader header(Key key) {
    Key stored = accessed(key);
    EntryHeader header = heads.header(stored);
    if (header == null && missEvents != null) {
      missEvents.missed(stored);
    }
    return header;
  }

  @Override
  public byte[] range(Key key, int from, int to) {
    return entries.range(accessed(key), from, to);
  }

  @Override
  public void set(Key key, byte[] value, long expireAtMillis) {
    heads.overwrite(accessed(key), new Change(value, expireAtMillis, 0));
  }

  @Override
  public void setEdited(Key key, byte[] value, long expireAtMillis) {
    set(key, value, expireAtMillis);
    if (value.length >= Compression.YES.bytesMin()
        && services.compression() != Compression.ALWAYS) {
      changes.storeAs(accessed(key), value, value);
    }
  }

  @Override
  public int valueLength(Key key, EntryHeader header) {
    return entries.valueLength(accessed(key), header);
  }

  @Override
  public void update(Key key, byte[] value, long expireAtMillis, int valueFlags) {
    Key stored = accessed(key);
    heads.beforeWrite(stored);
    entries.put(stored, new Change(value, expireAtMillis, valueFlags));
  }

  @Override
  public void delete(Key key) {
    Key stored = accessed(key);
    EntryHeader old = heads.header(stored);
    if (old != null) {
      heads.replace(stored, old, Change.REMOVAL);
    }
  }

  @Override
  public void detach(Key key) {
    entries.put(accessed(key), Change.REMOVAL);
  }

  @Override
  public void flushAll() {
    flush(heads.hasSpaces() ? Heads.ALL_DATABASES : 1);
  }

  @Override
  public void flushDatabase() {
    flush(1 << context.database());
  }

  private void flush(int databases) {
    guard.checkAllKeys();
    dependOnAllWrites();
    heads.flush(databases);
  }

  @Override
  public void swapDatabases(int first, int second) {
    heads.requireSpaces();
    guard.checkAllKeys();
    dependOnAllWrites();
    heads.swap(first, second);
  }

  @Override
  public KeyStatistics keyStatistics() {
    dependOnAllWrites();
    return KeyStatistics.of(heads.tally(context.database()));
  }

  @Override
  public ScanStep scan(long cursor, int count, BiPredicate<Key, ValueType> wanted) {
    dependOnAllWrites();
    return heads.scan(context.database(), cursor, count, wanted);
  }

  @Override
  public void countLookup(boolean hit) {
    hits += hit ? 1 : 0;
    misses += hit ? 0 : 1;
    if (!hit && missEvents != null) {
      missEvents.counted();
    }
  }

  @Override
  public @Nullable KeyActivity inspect(Key key) {
    inspected = accessed(key);
    // No version confirms this to a follower.
    sawWhole |= primary == null;
    return primary == null ? null : primary.activityOf(inspected);
  }

  @Override
  public boolean mayExpireFields() {
    // A follower leaves the read to the primary, which records the expiry.
    sawWhole |= primary == null;
    return heads.mayRemove();
  }

  @Override
  public void countExpiredFields(int count) {
    heads.countExpiredFields(count);
  }

  @Override
  public void trackReads(List<Key> keys) {
    sawWhole |= primary == null;
    if (primary != null) {
      primary.feed().publish(ChangeNotice.Kind.READ, context.tracker(), keys);
    }
  }

  public int expiredFields() {
    return heads.expiredFields();
  }

  @Override
  public Pages pages() {
    if (pages == null) {
      pages = new EntryPages(entries, services.pageBytes(), page -> {});
    }
    return pages;
  }

  @Override
  public ClientContext context() {
    return context;
  }

  @Override
  public void setContext(ClientContext changed) {
    context = changed;
  }

  @Override
  public void useStaging(boolean on) {
    staging = on;
  }

  @Override
  public CommandServices services() {
    return services;
  }

  @Override
  public RandomGenerator random() {
    return source.random();
  }

  @Override
  public int featureLevel() {
    return source.featureLevel();
  }

  @Override
  public void charge(long units) {
    budget.charge(units);
  }

  @Override
  public Allowance allowance() {
    return budget;
  }

  @Override
  public int begin(Command command) {
    budget.begin(command);
    missEvents = services.notifies(EventClass.KEY_MISS) ? new MissEvents(heads, command) : null;
    return savepoint();
  }

  @Override
  public int savepoint() {
    return heads.savepoint();
  }

  @Override
  public void release(int savepoint) {
    if (savepoint > 0) {
      entries.savepoints().release(savepoint);
    }
  }

  @Override
  public void rollBackTo(int savepoint) {
    heads.rollBackTo(savepoint);
  }

  @Override
  public void emit(Effect effect) {
    heads.emit(effect);
  }

  @Override
  public void notify(EventClass eventClass, String event, Key key) {
    if (services.notifies(eventClass)) {
      SegmentView.super.notify(eventClass, event, key);
    }
  }

  @Override
  public void finish() {
    heads.finish();
  }

  /** Removals that no client asked for. */
  public Maintenance maintenance() {
    return new Maintenance(this, entries, heads);
  }

  @Override
  public byte @Nullable [] systemEntry(Key stored) {
    return storedEntries().value(stored);
  }

  @Override
  public void setSystemEntry(Key stored, byte[] value) {
    heads.requireSpaces();
    storedEntries().putSystem(stored, value);
  }

  public StoredEntries storedEntries() {
    return new StoredEntries(entries);
  }

  /** A view of the same state whose changes are discarded. It reports the pages that it reads. */
  public CommandView trial(long wallMillis, Consumer<Key> pageRead) {
    CommandView trial = new CommandView(source.after(changes), wallMillis, () -> false);
    trial.segment = segment;
    trial.pages = new EntryPages(trial.entries, services.pageBytes(), pageRead);
    return trial;
  }

  public void guardWith(KeyGuard locks) {
    guard = locks;
  }

  public void takeStepsWith(Function<byte[], Reply> participant) {
    steps = participant;
  }

  @Override
  public Reply takeStep(byte[] message) {
    return steps == null ? SegmentView.super.takeStep(message) : steps.apply(message);
  }

  /** Makes the reply wait for every earlier write. */
  public void dependOnAllWrites() {
    guard.checkScan();
    sawWhole = true;
  }

  private Key accessed(Key key) {
    Key stored = staging ? heads.stagedKey(key) : storedKey(context.database(), key);
    guard.checkKey(stored);
    return stored;
  }

  /** Valid until the database is flushed or swapped. */
  public Key storedKey(int database, Key key) {
    return heads.storedKey(database, key);
  }

  /** Like {@link #header}, for a stored key. */
  public @Nullable EntryHeader storedHeader(Key stored) {
    return heads.header(stored);
  }

  /** The header that a client would see, without any charge, event or removal. */
  public @Nullable EntryHeader peek(int database, Key key) {
    return heads.peek(storedKey(database, key));
  }

  /** Shows the keys that were written or removed one by one; see {@link #replacedDatabases}. */
  public void forEachChangedKey(ChangedKeys visitor) {
    heads.forEachChangedKey(visitor);
  }

  /** Bit n is set if database n was flushed or swapped, so any of its keys may have changed. */
  public int replacedDatabases() {
    return heads.replacedDatabases();
  }

  /** Marks this as the view of a primary. */
  public void leadAs(PrimaryState state) {
    primary = state;
  }

  @Override
  public PrimaryState primary() {
    return primary == null ? SegmentView.super.primary() : primary;
  }

  /** Sets the quiet time of all keys, for a follower's view. */
  public void confirmQuiet(long nanos) {
    confirmedQuietNanos = nanos;
  }

  @Override
  public long quietNanos(List<byte[]> keys) {
    return primary == null ? confirmedQuietNanos : primary.quietNanos(keys);
  }

  @Override
  public List<Effect> effects() {
    return heads.effects();
  }

  public int hits() {
    return hits;
  }

  public int misses() {
    return misses;
  }

  /** The number of expired keys that the request found and removes or replaces. */
  public int expiredKeys() {
    return heads.expiredKeys();
  }

  /** The work so far, in the units of {@link #charge}. */
  @Override
  public long workUnits() {
    return budget.units();
  }

  public ChangeSet changes() {
    return changes;
  }

  public boolean hasChanges() {
    return !changes.isEmpty();
  }

  /** Whether the request stores client data; otherwise it only removes. */
  public boolean setsValue() {
    return changes.setsValue();
  }

  /** Bytes of the keys and values that the request sets. */
  public long changedBytes() {
    return changes.bytes();
  }

  /** All changes as one write with this version. */
  public Write toWrite(Version version) {
    return changes.toWrite(version);
  }

  /** Whether the request scanned or counted, and so depends on every earlier write. */
  public boolean sawWhole() {
    return sawWhole;
  }

  /** Whether the command asked for the time, other than to see whether a key has expired. */
  public boolean sawTime() {
    return sawTime;
  }

  /** The stored keys of the heads and system entries that the request has seen. */
  public List<Key> touched() {
    return entries.touched();
  }

  /** Shows the stored key of each head that the request has seen or set, some of them twice. */
  public void forEachKey(Consumer<Key> visitor) {
    entries.forEachUsedHead(inspected, visitor);
  }
}
