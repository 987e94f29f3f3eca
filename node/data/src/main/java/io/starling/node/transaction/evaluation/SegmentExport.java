package io.starling.node.transaction.evaluation;

import io.starling.node.command.observe.DatabaseKey;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.Page;
import io.starling.storage.entry.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Brings the changes of a large request to one segment, in bounded steps. */
final class SegmentExport {
  private final LargeEvaluation.Host host;
  private final SpanningHeads heads;
  private final WorkerPages pages;
  private final int segment;
  private final ChangeLog log;

  /** The segment's files that a changed head names. */
  private final Set<Long> keptFiles = new TreeSet<>();

  private final List<Page> batch = new ArrayList<>();
  private long batchBytes;

  SegmentExport(LargeEvaluation.Host host, SpanningHeads heads, WorkerPages pages, int segment) {
    this.host = host;
    this.heads = heads;
    this.pages = pages;
    this.segment = segment;
    this.log = new ChangeLog(host, segment);
  }

  /** Stages what is large, and returns the rest. */
  Changes run() {
    heads.export(segment, false, (name, head) -> exportEdits(head));
    heads.export(segment, true, (name, head) -> exportEdits(head));
    heads.export(
        segment,
        false,
        (name, head) -> {
          PageExtent old = heads.storedPages(segment, name);
          boolean keepsFile = old != null && keptFiles.contains(old.file());
          log.addKey(changeOf(name, head).setKeepsFile(keepsFile).build());
        });
    log.addDatabases(heads.databaseChanges());
    heads.export(segment, true, (name, head) -> log.addKeyAfterFlush(changeOf(name, head).build()));
    return log.finish();
  }

  private void exportEdits(@Nullable Entry head) {
    if (head == null || !head.header().isPaged()) {
      return;
    }
    long id = PageExtent.ofHead(head.value()).file();
    PageExtent stored = pages.storedIn(segment, id);
    if (stored != null) {
      keptFiles.add(stored.file());
      pages.forEachChange(
          id, (number, content) -> log.addPage(Steps.page(stored.file(), number, content)));
    }
  }

  private KeyChange.Builder changeOf(DatabaseKey name, @Nullable Entry head) {
    KeyChange.Builder change = KeyChange.newBuilder().setName(Steps.encode(name));
    if (head == null) {
      return change;
    }
    byte[] value = head.value();
    if (head.header().isPaged()) {
      PageExtent extent = PageExtent.ofHead(value);
      PageExtent stored = pages.storedIn(segment, extent.file());
      if (stored != null) {
        value = PageExtent.withFile(value, stored.file());
      } else if (weightOf(extent) >= host.settings().stepBytes() / 2 && extent.pageCount() > 0) {
        change.setStagedFile(stage(extent));
      } else {
        change.setNewFile(true);
        pages.forEachPage(
            extent, (number, content) -> change.addPages(Steps.page(0, number, content)));
      }
    }
    return change.setHead(Steps.head(head.header(), value));
  }

  private static long weightOf(PageExtent extent) {
    return extent.bytes() + (long) ChangeLog.ENTRY_BYTES * extent.pageCount();
  }

  private int stage(PageExtent extent) {
    int file = log.newFile();
    pages.forEachPage(
        extent,
        (number, content) -> {
          batch.add(Steps.page(0, number, content));
          batchBytes += ChangeLog.ENTRY_BYTES + batch.getLast().getSerializedSize();
          if (batchBytes >= host.settings().stepBytes()) {
            sendBatch(file);
          }
        });
    sendBatch(file);
    return file;
  }

  private void sendBatch(int file) {
    if (!batch.isEmpty()) {
      host.stage(segment, file, List.copyOf(batch));
      batch.clear();
      batchBytes = 0;
    }
  }
}
