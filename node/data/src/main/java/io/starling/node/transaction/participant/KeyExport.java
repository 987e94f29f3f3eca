package io.starling.node.transaction.participant;

import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.CommandView;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.node.transaction.proto.TransactionProto.Stage;
import io.starling.node.transaction.proto.TransactionProto.Stages;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.segment.DamagedEntryException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Reads the locked keys that leave a segment, a batch at a time. It makes the pages of two logs:
 * the target's, which adds the keys, and the source's, which removes them.
 */
final class KeyExport {
  private static final int LOG_PAGE_STEPS_MAX = 4;

  private final Deque<Key> heads;
  private final Predicate<Key> leaves;
  private final int stepBytes;
  private int batches;
  private int lastFile = Staging.LOG;
  private int targetLogPages;
  private int sourceLogPages;

  /** The value whose pages are being read, and how far. */
  private PageExtent value = new PageExtent(0, 0, 0, 0);

  private int nextPage = 1;
  private int pagesFound;
  private long batchBytes;

  /**
   * @param removals for the source's log
   */
  record Batch(Stages forTarget, Stage removals, int keys, boolean last) {}

  KeyExport(List<Key> heads, Predicate<Key> leaves, int stepBytes) {
    this.leaves = leaves;
    this.heads = new ArrayDeque<>(heads);
    this.stepBytes = stepBytes;
  }

  /** Counts a batch as begun. After one that has failed halfway, the number matches no more. */
  boolean begin(int batch) {
    boolean next = batch == batches;
    batches = next ? batch + 1 : -1;
    return next;
  }

  Batch read(CommandView view) {
    Stages.Builder stages = Stages.newBuilder();
    Changes.Builder added = Changes.newBuilder();
    batchBytes = 0;
    while (batchBytes < stepBytes && !isDone()) {
      if (nextPage <= value.lastPage()) {
        stages.addStages(
            Stage.newBuilder().setFile(lastFile).addAllPages(readPages(view, stepBytes)));
      } else if (leaves.test(heads.element())) {
        added.addKeys(readKey(view, heads.remove()));
      } else {
        batchBytes += 1 + heads.remove().length();
      }
    }
    Changes.Builder removed = Changes.newBuilder();
    added
        .getKeysList()
        .forEach(key -> removed.addKeys(KeyChange.newBuilder().setName(key.getName())));
    List<Page> additions =
        Steps.logPages(added.build(), targetLogPages, LOG_PAGE_STEPS_MAX * stepBytes);
    List<Page> removals =
        Steps.logPages(removed.build(), sourceLogPages, LOG_PAGE_STEPS_MAX * stepBytes);
    targetLogPages += additions.size();
    sourceLogPages += removals.size();
    if (!additions.isEmpty()) {
      stages.addStages(Stage.newBuilder().addAllPages(additions));
    }
    return new Batch(
        stages.build(),
        Stage.newBuilder().addAllPages(removals).build(),
        added.getKeysCount(),
        isDone());
  }

  private boolean isDone() {
    return heads.isEmpty() && nextPage > value.lastPage();
  }

  /** A small value has its pages in the log. A larger one gets a staged file. */
  private KeyChange.Builder readKey(CommandView view, Key stored) {
    Entry head = view.storedEntries().get(stored);
    if (head == null) {
      throw new DamagedEntryException(stored);
    }
    int database = view.storedEntries().databases().databaseOf(StoredKeys.spaceOf(stored));
    KeyChange.Builder change =
        KeyChange.newBuilder()
            .setName(Steps.encode(new DatabaseKey(database, StoredKeys.clientKeyOf(stored))))
            .setHead(Steps.head(head.header(), head.value()));
    batchBytes += stored.length() + head.value().length + MovingKeys.ENTRY_BYTES;
    if (!head.header().isPaged()) {
      return change;
    }
    value = PageExtent.ofHead(head.value());
    nextPage = 1;
    pagesFound = 0;
    return value.bytes() + (long) value.lastPage() * MovingKeys.ENTRY_BYTES > stepBytes
        ? change.setStagedFile(++lastFile)
        : change.setNewFile(true).addAllPages(readPages(view, Long.MAX_VALUE));
  }

  private List<Page> readPages(CommandView view, long batchBytesMax) {
    List<Page> pages = new ArrayList<>();
    for (; nextPage <= value.lastPage() && batchBytes < batchBytesMax; nextPage++) {
      byte[] content = view.pages().read(value.file(), nextPage);
      batchBytes += MovingKeys.ENTRY_BYTES;
      if (content != null) {
        pages.add(Steps.page(0, nextPage, content));
        batchBytes += content.length;
        pagesFound++;
      }
    }
    if (nextPage > value.lastPage() && pagesFound != value.pageCount()) {
      throw new RefusedException(
          "a value has "
              + pagesFound
              + " of its "
              + value.pageCount()
              + " pages in the primary's copy");
    }
    return pages;
  }
}
