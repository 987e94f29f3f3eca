package io.starling.node.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.command.ClientContext;
import io.starling.node.command.CommandServices;
import io.starling.node.command.EventClass;
import io.starling.node.command.LimitExceededException;
import io.starling.node.command.WireReply;
import io.starling.node.command.Words;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.command.reply.Reply;
import io.starling.node.command.table.NestedCommands;
import io.starling.node.replication.MemoryLog;
import io.starling.node.resp.ReplyWriter;
import io.starling.node.resp.RespVersion;
import io.starling.storage.entry.Compression;
import io.starling.storage.entry.ValueType;
import io.starling.storage.entry.Version;
import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.EntrySize;
import io.starling.storage.segment.SegmentStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A real copy with tiny pages, and a write queue that the test drains. Wants all events. */
public final class StoredSegment implements CommandServices {
  final SegmentCopy copy;
  final List<ChangeSet> queue = new ArrayList<>();
  long nowMillis = 1_000_000;
  int level = FeatureLevel.LATEST;
  int pageBytes = 64;
  Compression compression = Compression.NO;
  int segments = 1;
  int number;
  boolean late;

  /** That of the latest request. */
  CommandView view;

  private final SplittableRandom random = new SplittableRandom(1);
  private ClientContext context = ClientContext.DEFAULT;
  private long sequence;

  StoredSegment(SegmentStore store) {
    copy = SegmentCopy.open(0, store, new MemoryLog(), Version.ZERO);
  }

  @Override
  public int pageBytes() {
    return pageBytes;
  }

  @Override
  public Compression compression() {
    return compression;
  }

  @Override
  public boolean notifies(EventClass eventClass) {
    return true;
  }

  @Override
  public KnownLayout layouts() {
    return new KnownLayout(new SegmentLayout(segments));
  }

  @Override
  public void checkDeadline() {
    if (late) {
      throw new LimitExceededException("late");
    }
  }

  CommandView newView() {
    CommandView fresh =
        new CommandView(new ViewSource(copy, queue, level, this, random), nowMillis, () -> true);
    fresh.setContext(context);
    fresh.enterSegment(number);
    return fresh;
  }

  /** Evaluates commands on one view, as a transaction does, and queues the changes. */
  List<Reply> evaluate(List<List<byte[]>> commands) {
    view = newView();
    List<Reply> replies = new ArrayList<>();
    for (List<byte[]> arguments : commands) {
      replies.add(
          NestedCommands.EVALUATOR.evaluate(
              view, NestedCommands.EVALUATOR.resolve(arguments), arguments));
    }
    view.finish();
    context = view.context();
    enqueue(view);
    return replies;
  }

  /** Evaluates and applies commands that are separated by semicolons; shows the last reply. */
  String run(String commands) {
    List<Reply> replies =
        evaluate(
            Arrays.stream(commands.split("; ")).map(line -> Words.of(line.split(" "))).toList());
    applyAll();
    return show(wire(replies.getLast()));
  }

  public static String show(WireReply reply) {
    if (reply.type() == '*') {
      return reply.items().stream().map(StoredSegment::show).toList().toString();
    }
    return reply.type() == '_' ? "nil" : reply.text();
  }

  public static WireReply wire(Reply reply) {
    ByteBuf bytes = Unpooled.buffer();
    ReplyWriter.write(reply, RespVersion.RESP2, bytes);
    try {
      return WireReply.read(new ByteArrayInputStream(ByteBufUtil.getBytes(bytes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void applyFirst() {
    copy.apply(queue.removeFirst().compressed(compression).toWrite(new Version(1, ++sequence)));
  }

  void applyAll() {
    while (!queue.isEmpty()) {
      applyFirst();
    }
  }

  /** Queues the removal of all retired heads and of one batch of pages. */
  void reclaim() {
    CommandView cleanup = newView();
    copy.scanLeaves(
        0,
        ScanOrder.LEAF_COUNT,
        (leaf, key, header, value) -> {
          if (header.isHead()
              && copy.census().databases().isRetired(StoredKeys.spaceOf(key))
              && queue.stream().allMatch(changes -> changes.find(key) == null)) {
            assertFalse(cleanup.maintenance().evict(key));
          }
        });
    long _ = cleanup.maintenance().freePages();
    enqueue(cleanup);
  }

  /** Frees all garbage; then the pages must be exactly those that the heads account for. */
  void assertNoLeak() {
    applyAll();
    for (int batch = 0; batch < 100 && copy.census().hasGarbage(); batch++) {
      reclaim();
      applyAll();
    }
    assertOwnsAllPages(copy);
  }

  public static void assertOwnsAllPages(SegmentCopy copy) {
    Map<Long, Long> owned = new TreeMap<>();
    Map<Long, Long> stored = new TreeMap<>();
    copy.scanLeaves(
        0,
        ScanOrder.LEAF_COUNT,
        (leaf, key, header, value) -> {
          if (header.isPaged() && PageExtent.ofHead(value.get()).pageCount() > 0) {
            PageExtent extent = PageExtent.ofHead(value.get());
            assertNull(owned.put(extent.file(), extent.memoryBytes()), "a file has two heads");
          } else if (header.type() == ValueType.PAGE) {
            stored.merge(StoredKeys.fileOf(key), EntrySize.of(key, header), Long::sum);
          }
        });
    assertEquals(owned, stored);
    assertEquals(0, copy.census().garbageBytes());
  }

  private void enqueue(CommandView evaluated) {
    if (evaluated.hasChanges()) {
      queue.add(evaluated.changes());
    }
  }
}
