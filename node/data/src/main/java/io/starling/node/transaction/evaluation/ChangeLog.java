package io.starling.node.transaction.evaluation;

import io.starling.node.transaction.Steps;
import io.starling.node.transaction.proto.TransactionProto.Changes;
import io.starling.node.transaction.proto.TransactionProto.Changes.DatabaseChange;
import io.starling.node.transaction.proto.TransactionProto.Changes.KeyChange;
import io.starling.node.transaction.proto.TransactionProto.Page;
import java.util.List;

/**
 * Collects the changes of a large request in one segment. If they outgrow a step, it cuts them into
 * parts, and stages those as the pages of the log. They must come in the order of their
 * application.
 */
final class ChangeLog {
  /** Applying an entry costs about as much as so many bytes. */
  static final int ENTRY_BYTES = 160;

  /** A part with a long value takes several pages. */
  private static final int PAGE_STEPS_MAX = 4;

  private static final int LOG_FILE = 0;

  private final LargeEvaluation.Host host;
  private final int segment;
  private final int stepBytes;
  private Changes.Builder part = Changes.newBuilder();
  private long partBytes;
  private int lastPage;
  private int lastFile = LOG_FILE;

  ChangeLog(LargeEvaluation.Host host, int segment) {
    this.host = host;
    this.segment = segment;
    this.stepBytes = host.settings().stepBytes();
  }

  /** The number of another staged file. */
  int newFile() {
    return ++lastFile;
  }

  void addPage(Page page) {
    partFor(page.getSerializedSize(), 1).addPages(page);
  }

  void addKey(KeyChange change) {
    partFor(change.getSerializedSize(), 1 + change.getPagesCount()).addKeys(change);
  }

  /** It begins a part, since the segment would count the earlier changes of its part again. */
  void addDatabases(List<DatabaseChange> changes) {
    if (!changes.isEmpty()) {
      stagePart();
      partFor(0, changes.size()).addAllDatabases(changes);
    }
  }

  void addKeyAfterFlush(KeyChange change) {
    partFor(change.getSerializedSize(), 1 + change.getPagesCount()).addKeysAfterFlush(change);
  }

  /** What the intent holds. */
  Changes finish() {
    if (lastPage == 0) {
      return part.setLarge(true).build();
    }
    stagePart();
    return Changes.newBuilder().setLarge(true).setLog(Changes.Log.getDefaultInstance()).build();
  }

  private Changes.Builder partFor(long bytes, long entries) {
    if (partBytes >= stepBytes) {
      stagePart();
    }
    partBytes += bytes + entries * ENTRY_BYTES;
    return part;
  }

  private void stagePart() {
    List<Page> pages = Steps.logPages(part.build(), lastPage, PAGE_STEPS_MAX * stepBytes);
    part = Changes.newBuilder();
    partBytes = 0;
    lastPage += pages.size();
    pages.forEach(page -> host.stage(segment, LOG_FILE, List.of(page)));
  }
}
