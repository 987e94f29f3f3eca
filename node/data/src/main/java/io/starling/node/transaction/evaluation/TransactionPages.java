package io.starling.node.transaction.evaluation;

import io.starling.node.command.Pages;
import io.starling.node.command.paged.PageExtent;
import io.starling.node.keyspace.Change;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.EntryHeader;

/**
 * The pages of one evaluation. File ids are unique only within a segment, so heads get ids of the
 * evaluation when they are read, and real ones when they are written back.
 */
interface TransactionPages extends Pages {
  /** Where the stored pages of a file are. */
  record Origin(int segment, PageExtent extent) {}

  /** The evaluation's id of a stored file. */
  long fileOf(Origin origin);

  /** A stored head as commands see it. */
  default Entry importHead(int segment, Entry stored) {
    EntryHeader header = stored.header();
    if (!header.isPaged()) {
      return stored;
    }
    long file = fileOf(new Origin(segment, PageExtent.ofHead(stored.value())));
    return new Change(
            PageExtent.withFile(stored.value(), file), header.expireAtMillis(), header.valueFlags())
        .preview();
  }
}
