package io.starling.node.transaction.evaluation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.ReplyList;
import io.starling.node.command.SegmentCommand;
import io.starling.node.command.SegmentView;
import io.starling.node.command.argument.Integers;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.keyspace.KeyspaceCommands;
import io.starling.node.command.keyspace.ScanCursor;
import io.starling.node.command.keyspace.ScanOptions;
import io.starling.node.command.reply.Reply;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.node.transaction.proto.TransactionProto.Locked;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * KEYS, SCAN, DBSIZE and RANDOMKEY within a transaction. Each locks the segments that it visits.
 */
record SpanningScans(
    SegmentView view, ReadSet reads, SpanningHeads heads, EvaluationBudget budget) {
  /** Each step of a segment costs a round trip and another evaluation, so steps are long. */
  private static final int SCAN_STEP_KEYS = 2_000;

  private static final int RANDOM_STEP_KEYS = 16;
  private static final int SCAN_COUNT_DEFAULT = 10;

  /** The evaluator of one of these commands; null for any other. */
  @Nullable SegmentCommand evaluatorOf(Command command) {
    if (!(command.scope() instanceof ExecutionScope.ByEverySegment every)) {
      return null;
    }
    return switch (every.sweep()) {
      case KEYS -> (_, arguments) -> keys(arguments.get(1));
      case SCAN -> (_, arguments) -> scan(arguments);
      case COUNT -> (_, arguments) -> count();
      case RANDOM_KEY -> (_, arguments) -> randomKey();
      case FLUSH_DATABASE, FLUSH_ALL, SWAP_DATABASES -> null;
    };
  }

  private Reply count() {
    long[] sum = {0};
    for (int segment = 0; segment < segments(); segment++) {
      sum[0] += query(segment, List.of(word(KeyspaceCommands.SEGMENT_COUNT))).getNumber();
      heads.forEachChange(
          segment,
          space(),
          (key, before, now) -> sum[0] += (now == null ? 0 : 1) - (before == null ? 0 : 1));
    }
    return Reply.number(sum[0]);
  }

  private Reply keys(byte[] pattern) {
    ScanOptions options = new ScanOptions(Integer.MAX_VALUE, pattern, null);
    List<Key> found = new ArrayList<>();
    for (int segment = 0; segment < segments(); segment++) {
      long place = 0;
      do {
        place = step(segment, place, options, found);
      } while (place != 0);
    }
    return toReply(view, found);
  }

  /** Cursors are those of a SCAN outside a transaction. */
  private Reply scan(List<byte[]> arguments) {
    ScanCursor cursor =
        ScanCursor.parse(arguments.get(1), reads.layout(), view.featureLevel())
            .orElseThrow(() -> new RefusedException("invalid cursor"));
    ScanOptions asked = ScanOptions.parse(arguments, 2, SCAN_COUNT_DEFAULT);
    ScanOptions options = new ScanOptions(SCAN_STEP_KEYS, asked.pattern(), asked.type());
    List<Key> found = new ArrayList<>();
    for (int steps = 0; cursor != null && Math.max(steps, found.size()) < asked.count(); steps++) {
      long place = step(cursor.segment(), cursor.placeToAsk(reads.layout()), options, found);
      cursor = cursor.after(place, reads.layout());
    }
    return Reply.array(
        Reply.Bulk.of(cursor == null ? "0" : cursor.format(reads.layout())), toReply(view, found));
  }

  /** Visits the first segment twice, since it starts in the middle of it. */
  private Reply randomKey() {
    ScanOptions options = new ScanOptions(RANDOM_STEP_KEYS, null, null);
    int first = view.random().nextInt(segments());
    long place = view.random().nextLong(SegmentView.CURSOR_LIMIT);
    List<Key> found = new ArrayList<>();
    for (int i = 0; i <= segments() && found.isEmpty(); i += place == 0 ? 1 : 0) {
      place = step((first + i) % segments(), place, options, found);
    }
    return found.isEmpty()
        ? Reply.NIL
        : new Reply.Bulk(found.get(view.random().nextInt(found.size())).bytes());
  }

  /** Returns the next place. Keys that the transaction created belong to a segment's first step. */
  private long step(int segment, long place, ScanOptions options, List<Key> found) {
    List<byte[]> arguments =
        new ArrayList<>(
            List.of(
                word(KeyspaceCommands.SEGMENT_SCAN),
                Integers.format(place),
                word("count"),
                Integers.format(options.count())));
    addOption(arguments, "match", options.pattern());
    addOption(arguments, "type", options.type());
    Locked.Result result = query(segment, arguments);
    Set<Key> keys = new LinkedHashSet<>();
    result.getKeysList().forEach(key -> keys.add(Key.of(key.toByteArray())));
    BiPredicate<Key, ValueType> wanted = options.filter(view);
    heads.forEachChange(
        segment,
        space(),
        (key, before, now) -> {
          if (now == null || !wanted.test(key, now.header().type())) {
            keys.remove(key);
          } else if (place == 0 && (before == null || !wanted.test(key, before.type()))) {
            keys.add(key);
          }
        });
    found.addAll(keys);
    return result.getNumber();
  }

  private Locked.Result query(int segment, List<byte[]> arguments) {
    if (!SpanningHeads.isStored(space())) {
      return Locked.Result.getDefaultInstance();
    }
    Invocation query = Steps.invocation(space(), arguments);
    budget.require(() -> reads.of(segment).needResult(query));
    Locked.Result result = reads.of(segment).result(query);
    budget.chargeGrowth(
        /* newEntry= */ true, (long) query.getSerializedSize() + result.getSerializedSize());
    budget.charge(result.getKeysCount());
    return result;
  }

  private int space() {
    return heads.spaceOf(view.context().database());
  }

  private int segments() {
    return reads.layout().segmentCount();
  }

  private static void addOption(List<byte[]> arguments, String name, byte @Nullable [] value) {
    if (value != null) {
      arguments.addAll(List.of(word(name), value));
    }
  }

  private static byte[] word(String text) {
    return text.getBytes(US_ASCII);
  }

  private static Reply toReply(SegmentView view, List<Key> keys) {
    ReplyList list = new ReplyList(view);
    keys.forEach(key -> list.add(key.bytes()));
    return list.toArray();
  }
}
