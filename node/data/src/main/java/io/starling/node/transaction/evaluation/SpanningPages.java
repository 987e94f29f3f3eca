package io.starling.node.transaction.evaluation;

import io.starling.node.command.paged.PageExtent;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.Invocation;
import io.starling.storage.entry.Entry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The pages of an evaluation on an event loop. */
final class SpanningPages implements TransactionPages {
  /** Ends a command that needs a page which has not been read yet. */
  static final class MissingPageException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient SpanningPages pages;
    private final long file;
    private final int page;

    MissingPageException(SpanningPages pages, long file, int page) {
      super(null, null, false, false);
      this.pages = pages;
      this.file = file;
      this.page = page;
    }

    void prefetch(Invocation command, boolean severalKeys) {
      pages.prefetch(this, command, severalKeys);
    }
  }

  private record PageId(long file, int number) {}

  private static final int BLIND_READ_AHEAD_PAGES_MAX = 2_048;
  private static final long READ_AHEAD_PER_USED_PAGE = 8;

  private final ReadSet reads;
  private final UndoLog undo;
  private final LoopBudget budget;
  private final int pageBytes;
  private final boolean mayReadAhead;
  private final Map<Long, Origin> origins = new LinkedHashMap<>();
  private final Map<Origin, Long> files = new LinkedHashMap<>();
  private final NavigableMap<PageId, Optional<byte[]>> written =
      new TreeMap<>(Comparator.comparingLong(PageId::file).thenComparingInt(PageId::number));

  /** By file, the numbers of the pages that were read. */
  private final Map<Long, Set<Integer>> used = new LinkedHashMap<>();

  private final Set<Long> filesReadAhead = new LinkedHashSet<>();
  private long lastFile;

  SpanningPages(ReadSet reads, UndoLog undo, LoopBudget budget, int pageBytes) {
    this.reads = reads;
    this.undo = undo;
    this.budget = budget;
    this.pageBytes = pageBytes;
    this.mayReadAhead = reads.mayGuess();
  }

  @Override
  public long fileOf(Origin origin) {
    long file = files.computeIfAbsent(origin, _ -> newFile());
    origins.put(file, origin);
    return file;
  }

  /** Adds a head and its changed pages to a change; all pages if they come from another segment. */
  void exportHead(int segment, Entry head, KeyChange.Builder change) {
    byte[] value = head.value();
    if (head.header().isPaged()) {
      PageExtent extent = PageExtent.ofHead(value);
      Origin origin = origins.get(extent.file());
      if (origin != null && origin.segment() == segment) {
        value = PageExtent.withFile(value, origin.extent().file());
        written
            .subMap(new PageId(extent.file(), 0), new PageId(extent.file() + 1, 0))
            .forEach((page, content) ->
                change.addPages(Steps.page(0, page.number(), content.orElse(null))));
      } else {
        exportFile(extent, change.setNewFile(true));
      }
    }
    change.setHead(Steps.head(head.header(), value));
  }

  private void exportFile(PageExtent extent, KeyChange.Builder change) {
    WriteLimit.check(extent.bytes(), extent.pageCount(), budget);
    for (int number = 1;
        number <= extent.lastPage() && change.getPagesCount() < extent.pageCount();
        number++) {
      budget.charge(1);
      byte[] content = isKnown(extent.file(), number) ? read(extent.file(), number) : null;
      if (content != null) {
        change.addPages(Steps.page(0, number, content));
      }
    }
  }

  /**
   * Asks for more pages that a command is likely to need. Its segment can find them by a trial,
   * unless they depend on keys elsewhere or on the transaction's earlier changes. The first is
   * expected of a command on several keys; the second shows when a trial has not sufficed.
   */
  private void prefetch(MissingPageException missing, Invocation command, boolean severalKeys) {
    Origin origin = Objects.requireNonNull(origins.get(missing.file));
    PageReads stored = reads.of(origin.segment()).pages();
    stored.addTrial(command, origin.extent().file());
    long wanted =
        severalKeys ? (long) Math.min(BLIND_READ_AHEAD_PAGES_MAX, Math.pow(4, stored.rounds())) : 0;
    Set<Integer> read = used.get(missing.file);
    if (read != null && stored.wasTried(command)) {
      wanted = Math.max(wanted, READ_AHEAD_PER_USED_PAGE * read.size());
    }
    if (mayReadAhead && wanted > 0 && filesReadAhead.add(missing.file)) {
      stored.readAhead(origin.extent(), missing.page, wanted);
    }
  }

  private boolean isKnown(long file, int page) {
    Origin origin = origins.get(file);
    return origin == null
        || written.containsKey(new PageId(file, page))
        || budget.require(
            () -> reads.of(origin.segment()).pages().need(origin.extent().file(), page));
  }

  @Override
  public int pageBytes() {
    return pageBytes;
  }

  @Override
  public long newFile() {
    return ++lastFile;
  }

  @Override
  public byte @Nullable [] read(long file, int page) {
    if (!isKnown(file, page)) {
      throw new MissingPageException(this, file, page);
    }
    Origin origin = origins.get(file);
    PageId id = new PageId(file, page);
    used.computeIfAbsent(file, _ -> new LinkedHashSet<>()).add(page);
    byte[] content =
        origin == null || written.containsKey(id)
            ? written.getOrDefault(id, Optional.empty()).orElse(null)
            : reads.of(origin.segment()).pages().get(origin.extent().file(), page);
    budget.chargeAccess(content == null ? 0 : content.length);
    return content;
  }

  @Override
  public void write(long file, int page, byte[] bytes) {
    put(new PageId(file, page), Optional.of(bytes));
  }

  @Override
  public void delete(long file, int page) {
    put(new PageId(file, page), Optional.empty());
  }

  private void put(PageId id, Optional<byte[]> content) {
    budget.chargeAccess(lengthOf(content));
    budget.chargeGrowth(
        !written.containsKey(id),
        lengthOf(content) - lengthOf(written.getOrDefault(id, Optional.empty())));
    undo.put(written, id, content);
  }

  private static long lengthOf(Optional<byte[]> content) {
    return content.map(bytes -> bytes.length).orElse(0);
  }
}
