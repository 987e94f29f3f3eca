package io.starling.storage.journal;

import io.starling.storage.journal.FileJournal.Selection;
import io.starling.storage.journal.FileJournal.Visitor;

/** What earlier processes have left in a journal. */
public interface RecordedChanges {
  /** Shows the selected records in order. The others are checked and counted, but not decoded. */
  ReplaySummary replay(Selection selection, Visitor visitor);

  /** The position of the last record; known after a replay. */
  long position();
}
