package io.starling.chaos.simulation.world;

import io.starling.storage.entry.Write;
import io.starling.storage.journal.JournalRecord;
import io.starling.storage.journal.RecordedChanges;
import io.starling.storage.journal.RecordedChanges.Selection;
import io.starling.storage.journal.RecordedChanges.Visitor;
import io.starling.storage.journal.ReplaySummary;
import java.util.ArrayList;
import java.util.List;

/** The records of a journal that have not been cut. A position counts records. */
final class SimulatedJournal implements RecordedChanges {
  private final List<JournalRecord> records = new ArrayList<>();
  private long firstPosition;

  void add(JournalRecord record) {
    records.add(record);
  }

  @Override
  public long position() {
    return firstPosition + records.size();
  }

  long firstPosition() {
    return firstPosition;
  }

  void cutBefore(long position) {
    records.subList(0, Math.toIntExact(position - firstPosition)).clear();
    firstPosition = position;
  }

  /** Removes the records from a position on, and returns them. */
  List<JournalRecord> loseFrom(long position) {
    List<JournalRecord> tail =
        records.subList(Math.toIntExact(position - firstPosition), records.size());
    List<JournalRecord> lost = List.copyOf(tail);
    tail.clear();
    return lost;
  }

  SimulatedJournal snapshot() {
    SimulatedJournal copy = new SimulatedJournal();
    copy.records.addAll(records);
    copy.firstPosition = firstPosition;
    return copy;
  }

  @Override
  public ReplaySummary replay(Selection selection, Visitor visitor) {
    long position = firstPosition;
    for (JournalRecord record : records) {
      boolean isPut =
          record instanceof JournalRecord.Written written && written.write() instanceof Write.Put;
      if (selection.wants(position, record.segment(), isPut)) {
        visitor.visit(position, record);
      }
      position++;
    }
    visitor.endOfFile();
    return new ReplaySummary(records.size(), /* torn= */ false, List.of(), List.of());
  }
}
