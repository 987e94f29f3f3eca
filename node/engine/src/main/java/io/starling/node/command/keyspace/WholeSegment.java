package io.starling.node.command.keyspace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.ClientContext;
import io.starling.node.command.SegmentView;
import io.starling.node.command.SegmentView.ScanStep;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.ChangeFeed;
import io.starling.node.command.reply.Reply;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.StoredKeys;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * What is asked of one segment for commands about the whole cluster. Whoever asks walks through the
 * segments; within a segment each step is short and says where the next one begins.
 */
final class WholeSegment {
  /** Keys that one step visits at most: it shares the loop with other commands. */
  static final int STEP_KEYS_MAX = 10_000;

  /** Bytes of the keys in one step, unless they lie in one place. */
  private static final long STEP_BYTES_MAX = 1 << 20;

  private static final int SCAN_COUNT_DEFAULT = 10;
  private static final int DROPPED_KEYS_MAX = 500;
  private static final int RANDOM_CANDIDATES = 8;
  private static final int RANDOM_STEPS_MAX = 8;

  private WholeSegment() {}

  /** See {@link Misrouted#QUERY}. */
  static Reply layout(SegmentView view, List<byte[]> arguments) {
    return view.layout().version() > Integers.parse(arguments.get(1))
        ? new Reply.Bulk(view.layout().state().toByteArray())
        : Reply.NIL;
  }

  /** See {@link Misrouted#DROP_FOREIGN}. */
  static Reply dropForeign(SegmentView view, List<byte[]> arguments) {
    if (view.isAtDriver()) {
      throw new RefusedException("only the primary knows its own layout");
    }
    SegmentLayout latest = view.services().layouts().get();
    if (latest.version() < view.context().layoutVersion()) {
      throw new RefusedException("the primary has yet to learn the layout");
    }
    int segment = (int) Integers.parse(arguments.get(1));
    if (view.layout().generation(segment) >= latest.generation(segment)) {
      return Reply.number(0);
    }
    ScanStep step =
        step(
            view,
            cursor(arguments.get(2)),
            DROPPED_KEYS_MAX,
            (key, type) -> latest.segmentOfKey(key.bytes()) != segment);
    step.keys().forEach(view::delete);
    return Reply.number(step.nextCursor());
  }

  /** See {@link KeyspaceCommands#SEGMENT_TRACK}. */
  static Reply track(SegmentView view, List<byte[]> arguments) {
    ChangeFeed feed = view.primary().feed();
    NodeId node;
    try {
      node = NodeId.parse(new String(arguments.get(1), US_ASCII));
    } catch (IllegalArgumentException malformed) {
      throw RefusedException.syntaxError();
    }
    return Reply.array(
        Reply.number(feed.epoch()),
        Reply.number(feed.subscribe(node)),
        Reply.number(view.layout().version()));
  }

  /** Answers once all earlier writes are on the disks of a majority. */
  static Reply sync(SegmentView view, List<byte[]> arguments) {
    view.setSystemEntry(StoredKeys.SYNC_MARK, new byte[0]);
    return Reply.OK;
  }

  static Reply count(SegmentView view, List<byte[]> arguments) {
    return Reply.number(view.keyStatistics().keys());
  }

  /**
   * {@code segment.stats}: keys, keys with an expiry, and their mean time to live in milliseconds,
   * for each database from 0 to the last one that has keys. If hashes have expiring fields, an
   * array of their number in each database follows.
   */
  static Reply stats(SegmentView view, List<byte[]> arguments) {
    int databases = view.featureLevel() < FeatureLevel.DATA_TYPES ? 1 : ClientContext.DATABASES;
    List<Reply> figures = new ArrayList<>();
    List<Reply> hashes = new ArrayList<>();
    boolean fieldsExpire = false;
    int end = 0;
    for (int database = 0; database < databases; database++) {
      SegmentView.KeyStatistics counted = Databases.within(view, database, view::keyStatistics);
      figures.add(Reply.number(counted.keys()));
      figures.add(Reply.number(counted.expiring()));
      figures.add(Reply.number(Math.max(0, counted.meanExpireAtMillis() - view.nowMillis())));
      hashes.add(Reply.number(counted.withExpiringFields()));
      fieldsExpire |= counted.withExpiringFields() > 0;
      end = database == 0 || counted.keys() > 0 ? figures.size() : end;
    }
    if (fieldsExpire) {
      figures.add(end++, new Reply.Array(hashes));
    }
    return new Reply.Array(figures.subList(0, end));
  }

  /** {@code segment.scan CURSOR [MATCH pattern] [COUNT count] [TYPE type]}: next cursor, keys. */
  static Reply scan(SegmentView view, List<byte[]> arguments) {
    long cursor = cursor(arguments.get(1));
    ScanOptions options = ScanOptions.parse(arguments, 2, SCAN_COUNT_DEFAULT);
    int count = (int) Math.min(options.count(), STEP_KEYS_MAX);
    ScanStep step = step(view, cursor, count, options.filter(view));
    return reply(step.nextCursor(), keys(step.keys()));
  }

  /** {@code segment.keys-in-slot SLOT CURSOR}: next cursor, keys. */
  static Reply keysInSlot(SegmentView view, List<byte[]> arguments) {
    ScanStep step = stepInSlot(view, arguments);
    return reply(step.nextCursor(), keys(step.keys()));
  }

  /** {@code segment.count-in-slot SLOT CURSOR}: next cursor, number of keys in this step. */
  static Reply countInSlot(SegmentView view, List<byte[]> arguments) {
    ScanStep step = stepInSlot(view, arguments);
    return reply(step.nextCursor(), Reply.number(step.keys().size()));
  }

  /** {@code segment.random CURSOR}: a key near a place that the asker has drawn; or nil. */
  static Reply random(SegmentView view, List<byte[]> arguments) {
    return randomKey(view, cursor(arguments.get(1)));
  }

  /** Draws from several keys: the first one after a place would favour keys behind wide gaps. */
  static Reply randomKey(SegmentView view, long place) {
    Set<Key> found = new LinkedHashSet<>();
    long cursor = place;
    for (int steps = 0; steps < RANDOM_STEPS_MAX; steps++) {
      // Steps that met only expired keys make the next ones longer.
      ScanStep step =
          view.scan(cursor, steps < 2 ? RANDOM_CANDIDATES : STEP_KEYS_MAX, (key, type) -> true);
      found.addAll(step.keys());
      boolean sawAll = cursor == 0 && step.nextCursor() == 0;
      cursor = step.nextCursor();
      if (sawAll || (cursor != 0 && !found.isEmpty())) {
        break;
      }
    }
    return found.isEmpty()
        ? Reply.NIL
        : new Reply.Bulk(List.copyOf(found).get(view.random().nextInt(found.size())).bytes());
  }

  private static ScanStep stepInSlot(SegmentView view, List<byte[]> arguments) {
    long slot = Integers.parse(arguments.get(1));
    return step(
        view,
        cursor(arguments.get(2)),
        STEP_KEYS_MAX,
        (key, type) -> HashSlot.of(key.bytes()) == slot);
  }

  /** A step that is shorter where keys are long. */
  private static ScanStep step(
      SegmentView view, long cursor, int count, BiPredicate<Key, ValueType> wanted) {
    for (int visited = count; visited > 1; visited /= 8) {
      long[] bytes = new long[1];
      ScanStep step =
          view.scan(
              cursor,
              visited,
              (key, type) -> {
                boolean found = bytes[0] <= STEP_BYTES_MAX && wanted.test(key, type);
                bytes[0] += found ? key.length() : 0;
                return found;
              });
      if (bytes[0] <= STEP_BYTES_MAX) {
        return step;
      }
    }
    return view.scan(cursor, 1, wanted);
  }

  private static long cursor(byte[] text) {
    long cursor = Integers.parse(text);
    if (cursor < 0 || cursor >= SegmentView.CURSOR_LIMIT) {
      throw new RefusedException("invalid cursor");
    }
    return cursor;
  }

  private static Reply reply(long nextCursor, Reply found) {
    return new Reply.Array(List.of(new Reply.Bulk(Integers.format(nextCursor)), found));
  }

  private static Reply keys(List<Key> keys) {
    List<Reply> replies = new ArrayList<>(keys.size());
    for (Key key : keys) {
      replies.add(new Reply.Bulk(key.bytes()));
    }
    return new Reply.Array(replies);
  }
}
