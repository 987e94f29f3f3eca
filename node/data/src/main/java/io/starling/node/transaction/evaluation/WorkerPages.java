package io.starling.node.transaction.evaluation;

import io.starling.node.command.paged.PageExtent;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Page;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The pages of an evaluation on a worker. It fetches them when they are needed. */
final class WorkerPages implements TransactionPages {
  /** Receives a page; its content is null if it was deleted. */
  interface PageVisitor {
    void visit(int number, byte @Nullable [] content);
  }

  // The state of a page is these flags and a handle of the scratch; 0 if nothing is known of it.
  private static final long PRESENT = 1L << 61;
  private static final long ABSENT = 1L << 62;
  private static final long CHANGED = 1L << 63;
  private static final long HANDLE = PRESENT - 1;

  /** Fetching so many costs about as much as the round trip. */
  private static final int FETCHED_PAGES_MAX = 512;

  private static final int FETCHED_PAGES_MIN = 16;
  private static final int FILE_BYTES = 200;
  private static final int UNDO_BYTES_PER_WEIGHT = 1 << 10;

  private record PageId(long file, int number) {}

  private final class File {
    private final @Nullable Origin origin;
    private final boolean isCopy;
    private final PageIndex states = new PageIndex(budget::keep);
    private int window = FETCHED_PAGES_MIN;

    /** All pages from 1 to before this one are known. */
    private int firstUnknown = 1;

    File(@Nullable Origin origin, boolean isCopy) {
      this.origin = origin;
      this.isCopy = isCopy;
    }

    boolean lacks(int page) {
      return origin != null && page <= origin.extent().lastPage() && states.get(page) == 0;
    }
  }

  private final LargeEvaluation.Host host;
  private final UndoLog undo;
  private final WorkerBudget budget;
  private final Scratch scratch;
  private final List<File> files = new ArrayList<>();
  private final Map<Origin, Long> ids = new LinkedHashMap<>();

  WorkerPages(LargeEvaluation.Host host, UndoLog undo, WorkerBudget budget) {
    this.host = host;
    this.undo = undo;
    this.budget = budget;
    this.scratch = new Scratch(host);
  }

  @Override
  public int pageBytes() {
    return host.worker().services().pageBytes();
  }

  @Override
  public long fileOf(Origin origin) {
    return ids.computeIfAbsent(origin, _ -> add(new File(origin, /* isCopy= */ false)));
  }

  @Override
  public long newFile() {
    return add(new File(null, /* isCopy= */ false));
  }

  /** The stored pages stay as they are until the commit, so the copy can read them later. */
  @Override
  public long copy(long id, int lastPage, int pageCount) {
    File copy = new File(file(id).origin, /* isCopy= */ true);
    forEachChange(id, (number, content) -> store(copy, number, content, CHANGED));
    return add(copy);
  }

  private long add(File file) {
    budget.keep(FILE_BYTES);
    files.add(file);
    return files.size();
  }

  private File file(long id) {
    return files.get((int) id - 1);
  }

  @Override
  public byte @Nullable [] read(long id, int page) {
    File file = file(id);
    if (file.lacks(page)) {
      fetch(file, withNeighbours(file, page), (number, content) -> store(file, number, content, 0));
      file.window = Math.min(FETCHED_PAGES_MAX, file.window + FETCHED_PAGES_MIN);
    }
    byte[] content = contentOf(file, page);
    budget.chargeAccess(content == null ? 0 : content.length);
    return content;
  }

  /** The page and the unknown ones after it. Where those are few, the first unknown ones follow. */
  private static List<Integer> withNeighbours(File file, int page) {
    List<Integer> numbers = lacking(file, page, file.window);
    int lastPage = Objects.requireNonNull(file.origin).extent().lastPage();
    while (file.firstUnknown <= lastPage && !file.lacks(file.firstUnknown)) {
      file.firstUnknown++;
    }
    lacking(file, file.firstUnknown, file.window - numbers.size()).stream()
        .filter(number -> number < page)
        .forEach(numbers::add);
    return numbers;
  }

  /** Those among so many numbers. */
  private static List<Integer> lacking(File file, int from, int count) {
    List<Integer> numbers = new ArrayList<>();
    for (long page = from; page < Math.min(Integer.MAX_VALUE, (long) from + count); page++) {
      if (file.lacks((int) page)) {
        numbers.add((int) page);
      }
    }
    return numbers;
  }

  /** Fetches the first of these pages, and as many more as fit a reply. */
  private void fetch(File file, List<Integer> numbers, PageVisitor visitor) {
    Origin origin = Objects.requireNonNull(file.origin);
    List<Page> names =
        numbers.stream().map(number -> Steps.page(origin.extent().file(), number, null)).toList();
    budget.waitFor(() -> {
      for (Page page : host.fetch(origin.segment(), names)) {
        visitor.visit(page.getNumber(), page.hasContent() ? page.getContent().toByteArray() : null);
      }
    });
  }

  @Override
  public void write(long id, int page, byte[] bytes) {
    change(id, page, bytes);
  }

  @Override
  public void delete(long id, int page) {
    change(id, page, null);
  }

  private void change(long id, int page, byte @Nullable [] content) {
    File file = file(id);
    budget.chargeAccess(content == null ? 0 : content.length);
    if (undo.isRecording()) {
      boolean changed = (file.states.get(page) & CHANGED) != 0;
      byte[] old = changed ? contentOf(file, page) : null;
      undo.note(
          new PageId(id, page),
          changed ? () -> store(file, page, old, CHANGED) : () -> setState(file, page, 0),
          1 + (old == null ? 0 : old.length / UNDO_BYTES_PER_WEIGHT));
    }
    store(file, page, content, CHANGED);
  }

  private void store(File file, int page, byte @Nullable [] content, long flags) {
    setState(file, page, flags | (content == null ? ABSENT : PRESENT | scratch.add(content)));
  }

  private void setState(File file, int page, long state) {
    long old = file.states.get(page);
    if ((old & PRESENT) != 0) {
      scratch.free(old & HANDLE);
    }
    file.states.set(page, state);
  }

  private byte @Nullable [] contentOf(File file, int page) {
    long state = file.states.get(page);
    return (state & PRESENT) == 0 ? null : scratch.get(state & HANDLE);
  }

  /** The stored file that this one is, if that is in the segment; otherwise null. */
  @Nullable PageExtent storedIn(int segment, long id) {
    Origin origin = file(id).origin;
    return origin != null && origin.segment() == segment && !file(id).isCopy
        ? origin.extent()
        : null;
  }

  void forEachChange(long id, PageVisitor visitor) {
    File file = file(id);
    file.states.forEach(
        CHANGED,
        number -> {
          budget.charge(1);
          visitor.visit(number, contentOf(file, number));
        });
  }

  /** Shows the pages that exist, in any order. Those that it has to fetch are not kept. */
  void forEachPage(PageExtent extent, PageVisitor visitor) {
    File file = file(extent.file());
    PageVisitor existing =
        (number, content) -> {
          budget.charge(1);
          if (content != null) {
            visitor.visit(number, content);
          }
        };
    file.states.forEach(PRESENT, number -> existing.visit(number, contentOf(file, number)));
    int lastStored = file.origin == null ? 0 : file.origin.extent().lastPage();
    for (long from = 1; from <= lastStored; from += FETCHED_PAGES_MAX) {
      List<Integer> left = lacking(file, (int) from, FETCHED_PAGES_MAX);
      while (!left.isEmpty()) {
        fetch(
            file,
            left,
            (number, content) -> {
              left.removeFirst();
              existing.visit(number, content);
            });
      }
    }
  }

  void close() {
    scratch.close();
  }
}
