package io.starling.node.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.starling.node.command.SegmentView.ScanStep;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.CommandTable;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A segment in a sorted map, with a clock that a test sets; counts the changes made to it. */
public final class FakeSegment implements SegmentView {
  private static final int PLACE_SHIFT = 32;

  private final List<SortedMap<Key, Entry>> databases = new ArrayList<>();
  private final List<Runnable> undo = new ArrayList<>();
  private final List<Effect> effects = new ArrayList<>();
  private final SortedMap<Key, byte[]> system = new TreeMap<>();
  private @Nullable PrimaryState primary;
  private ClientContext context = ClientContext.DEFAULT;
  private CommandServices services = CommandServices.DEFAULT;
  private long work;
  private boolean large;
  private int level = FeatureLevel.DATA_TYPES;
  private @Nullable Entry lastDeleted;
  private long held;
  private long heldMax;
  private final FakePages pages = new FakePages(undo);
  private final RandomGenerator random = new SplittableRandom(1);
  private long nowMillis;
  private int changeCount;
  private long quietNanos = Long.MAX_VALUE;

  public FakeSegment(long nowMillis) {
    this.nowMillis = nowMillis;
    while (databases.size() < ClientContext.DATABASES) {
      databases.add(new TreeMap<>());
    }
  }

  public void setNow(long millis) {
    nowMillis = millis;
  }

  public void setQuietNanos(long nanos) {
    quietNanos = nanos;
  }

  @Override
  public long quietNanos(List<byte[]> keys) {
    return quietNanos;
  }

  /** Checks that the head of a key counts exactly the pages of its file. */
  public void assertPagesAreCounted(String key) {
    assertPagesAreCounted(get(Key.of(key)));
  }

  /** The same for the head that was deleted last, by which a real segment frees the pages. */
  public void assertDeletedPagesAreCounted() {
    assertPagesAreCounted(Objects.requireNonNull(lastDeleted));
  }

  private void assertPagesAreCounted(@Nullable Entry head) {
    if (head != null && head.header().isPaged()) {
      PageExtent extent = PageExtent.ofHead(head.value());
      assertEquals(pages.extentOf(extent.file(), extent.lastPage()), extent);
    }
  }

  int changeCount() {
    return changeCount;
  }

  /** Evaluates a command given as words. */
  public Reply evaluate(String... words) {
    return CommandTable.evaluate(this, Words.of(words));
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  @Override
  public @Nullable Entry get(Key key) {
    Entry entry = entries().get(key);
    return entry != null && entry.header().isVisibleAt(nowMillis) ? entry : null;
  }

  @Override
  public @Nullable EntryHeader header(Key key) {
    Entry entry = get(key);
    return entry == null ? null : entry.header();
  }

  @Override
  public void set(Key key, byte[] value, long expireAtMillis) {
    update(key, value, expireAtMillis, 0);
  }

  @Override
  public void update(Key key, byte[] value, long expireAtMillis, int valueFlags) {
    changeCount++;
    Entry before =
        entries()
            .put(key, Entry.of(new Version(1, changeCount), expireAtMillis, valueFlags, value));
    SortedMap<Key, Entry> changed = entries();
    undo.add(() -> changed.compute(key, (same, now) -> before));
  }

  @Override
  public void delete(Key key) {
    if (get(key) != null) {
      changeCount++;
      Entry before = entries().remove(key);
      lastDeleted = before;
      SortedMap<Key, Entry> changed = entries();
      undo.add(() -> changed.put(key, before));
    }
  }

  @Override
  public void detach(Key key) {
    delete(key);
  }

  @Override
  public void flushAll() {
    changeCount++;
    databases.forEach(Map::clear);
  }

  @Override
  public void flushDatabase() {
    changeCount++;
    entries().clear();
  }

  @Override
  public void swapDatabases(int first, int second) {
    changeCount++;
    Collections.swap(databases, first, second);
  }

  @Override
  public KeyStatistics keyStatistics() {
    return new KeyStatistics(
        entries().size(), expiryTimes().count(), Math.round(expiryTimes().average().orElse(0)), 0);
  }

  private SortedMap<Key, Entry> entries() {
    return databases.get(context.database());
  }

  private LongStream expiryTimes() {
    return entries().values().stream()
        .map(Entry::header)
        .filter(EntryHeader::expires)
        .mapToLong(EntryHeader::expireAtMillis);
  }

  @Override
  public void countLookup(boolean hit) {}

  @Override
  public ScanStep scan(long cursor, int count, BiPredicate<Key, ValueType> wanted) {
    List<Key> ahead = new ArrayList<>(entries().keySet());
    ahead.removeIf(key -> place(key) < cursor || get(key) == null);
    ahead.sort(Comparator.comparingLong(FakeSegment::place));
    List<Key> visited = ahead.subList(0, Math.min(count, ahead.size()));
    long next = visited.size() == ahead.size() ? 0 : place(ahead.get(visited.size()));
    return new ScanStep(
        visited.stream().filter(key -> wanted.test(key, get(key).header().type())).toList(), next);
  }

  /** From 1 on, because a cursor of 0 is the end. */
  private static long place(Key key) {
    return Math.max(1, key.placementHash() >>> PLACE_SHIFT);
  }

  @Override
  public FakePages pages() {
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
  public CommandServices services() {
    return services;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public int featureLevel() {
    return large ? FeatureLevel.ELASTIC : level;
  }

  public void setFeatureLevel(int raised) {
    level = raised;
  }

  /** Makes this the view of a worker, with pages of the real size. */
  public FakeSegment onWorker() {
    large = true;
    pages.setPageBytes(Pages.PAGE_BYTES);
    return this;
  }

  @Override
  public boolean isLarge() {
    return large;
  }

  @Override
  public void checkValue(long length) {
    if (large) {
      services.limits().checkValue(length);
    } else {
      SegmentView.super.checkValue(length);
    }
  }

  @Override
  public void checkReply(long bytes) {
    if (!large) {
      SegmentView.super.checkReply(bytes);
    }
  }

  @Override
  public void hold(long bytes) {
    held += bytes;
    heldMax = Math.max(heldMax, held);
  }

  /** The most that was held since the last call. */
  public long takeHeldMax() {
    long most = heldMax;
    held = 0;
    heldMax = 0;
    return most;
  }

  @Override
  public int savepoint() {
    return undo.size();
  }

  @Override
  public void rollBackTo(int savepoint) {
    while (undo.size() > savepoint) {
      undo.removeLast().run();
    }
  }

  @Override
  public void emit(Effect effect) {
    effects.add(effect);
    undo.add(effects::removeLast);
  }

  /** Marks this as the view of a primary. */
  public void leadAs(PrimaryState state) {
    primary = state;
  }

  @Override
  public PrimaryState primary() {
    return primary == null ? SegmentView.super.primary() : primary;
  }

  @Override
  public List<Effect> effects() {
    return effects;
  }

  public void use(CommandServices provided) {
    services = provided;
  }

  @Override
  public void charge(long units) {
    work += units;
  }

  public long work() {
    return work;
  }

  @Override
  public byte @Nullable [] systemEntry(Key stored) {
    return system.get(stored);
  }

  @Override
  public void setSystemEntry(Key stored, byte[] value) {
    byte[] before = system.put(stored, value);
    undo.add(() -> system.compute(stored, (same, now) -> before));
  }
}
