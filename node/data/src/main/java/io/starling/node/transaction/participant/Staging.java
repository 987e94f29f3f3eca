package io.starling.node.transaction.participant;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.Change;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.ValueType;
import io.starling.storage.keyspace.DatabaseMap;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.keyspace.TransactionId;
import io.starling.storage.keyspace.TransactionRecord;
import io.starling.storage.segment.DamagedEntryException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The staged files of one transaction in a segment
 * (docs/design/large-requests.md#staging-and-commit). Each has a head in the staging space that has
 * already expired, so it lasts while it is locked.
 *
 * <p>A part of the log fills one or more pages. Each begins with a byte that tells whether another
 * follows. Applied pages are removed, so the page count of the head shows the progress.
 */
public final class Staging {
  /** The number of the staged file that is the log. */
  static final int LOG = 0;

  private static final byte[] KEY_PREFIX = "staged:".getBytes(StandardCharsets.US_ASCII);
  private static final int DISCARDED_FILES_MAX = 256;
  private static final int HEAD_FLAGS = ValueType.LIST.flags() | EntryHeader.PAGED;

  private final CommandView view;
  private final TransactionId id;

  Staging(CommandView view, TransactionId id) {
    this.view = view;
    this.id = id;
  }

  /**
   * Whether a copy may hold a part of a large request's changes, so that it must answer no read.
   */
  public static boolean hasLogUnderIntent(SegmentCopy copy) {
    Set<TransactionRecord> intents = copy.census().intents();
    return !intents.isEmpty()
        && intents.stream()
            .map(intent -> copy.header(keyOf(intent.id(), LOG)))
            .anyMatch(header -> header != null && !header.isTombstone());
  }

  /** The stored key of a staged file's head. */
  public static Key keyOf(TransactionId id, int file) {
    ByteBuffer name =
        ByteBuffer.allocate(KEY_PREFIX.length + 2 * Long.BYTES + Integer.BYTES)
            .put(KEY_PREFIX)
            .putLong(id.driver())
            .putLong(id.attempt())
            .putInt(file);
    return StoredKeys.head(DatabaseMap.STAGING_SPACE, Key.of(name.array()));
  }

  void add(Stage stage) {
    PageExtent old = extentOf(stage.getFile());
    long file = old == null ? view.pages().newFile() : old.file();
    int lastPage = old == null ? 0 : old.lastPage();
    long bytes = old == null ? 0 : old.bytes();
    for (Page page : stage.getPagesList()) {
      view.pages().write(file, page.getNumber(), page.getContent().toByteArray());
      lastPage = Math.max(lastPage, page.getNumber());
      bytes += page.getContent().size();
    }
    int pageCount = (old == null ? 0 : old.pageCount()) + stage.getPagesCount();
    store(stage.getFile(), new PageExtent(file, lastPage, pageCount, bytes));
  }

  /** Removes the head of a staged file, but not its pages. Null if it was lost with a copy. */
  @Nullable PageExtent detach(int staged) {
    PageExtent extent = extentOf(staged);
    if (extent != null) {
      view.storedEntries().remove(keyOf(id, staged));
    }
    return extent;
  }

  /** Whether a part of the log has been applied. */
  boolean hasBegun() {
    PageExtent log = extentOf(LOG);
    return log != null && log.pageCount() < log.lastPage();
  }

  /** Frees the first files up to this one at once. Expiry would take longer to find them. */
  void discard(int lastFile) {
    for (int file = LOG; file <= Math.min(lastFile, DISCARDED_FILES_MAX); file++) {
      view.maintenance().expire(keyOf(id, file));
    }
  }

  boolean hasLog() {
    return extentOf(LOG) != null;
  }

  /** Removes the next part of the log and returns it. Empty if the log was lost with a copy. */
  Changes takePart() {
    PageExtent log = detach(LOG);
    if (log == null) {
      return Changes.getDefaultInstance();
    }
    ByteString part = ByteString.EMPTY;
    int left = log.pageCount();
    long bytes = log.bytes();
    for (boolean more = true; more; left--) {
      int number = log.lastPage() - left + 1;
      byte[] page = view.pages().read(log.file(), number);
      if (page == null) {
        throw new DamagedEntryException(StoredKeys.page(log.file(), number));
      }
      view.pages().delete(log.file(), number);
      part = part.concat(Steps.wrap(page).substring(1));
      bytes -= page.length;
      more = page[0] == Steps.LOG_PART_GOES_ON;
    }
    if (left > 0) {
      store(LOG, new PageExtent(log.file(), log.lastPage(), left, bytes));
    }
    return Steps.parse(Changes.parser(), part.toByteArray());
  }

  /** The change of an indexed key; null if it is no longer in the log. */
  @Nullable Changes changeOf(Key stored, LogIndex index) {
    PageExtent log = extentOf(LOG);
    return log == null ? null : index.read(view, log.file(), stored);
  }

  private @Nullable PageExtent extentOf(int staged) {
    Entry head = view.storedEntries().get(keyOf(id, staged));
    return head == null ? null : PageExtent.ofHead(head.value());
  }

  private void store(int staged, PageExtent extent) {
    view.storedEntries()
        .put(
            keyOf(id, staged),
            new Change(extent.toHead(), DatabaseMap.STAGED_FILE_DEADLINE, HEAD_FLAGS));
  }
}
