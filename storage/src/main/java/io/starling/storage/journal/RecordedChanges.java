package io.starling.storage.journal;

/** What earlier processes have left in a journal. */
public interface RecordedChanges {
  /** Shows the selected records in order. The others are checked and counted, but not decoded. */
  ReplaySummary replay(Selection selection, Visitor visitor);

  /** The position of the last record; known after a replay. */
  long position();

  /** Sees the records of a journal in order. */
  @FunctionalInterface
  interface Visitor {
    /**
     * @param position of the beginning of the record
     */
    void visit(long position, JournalRecord record);

    /** Sees a put that can be read without decoding it. */
    default void visitEncoded(long position, EncodedPut put) {
      visit(position, put.decode());
    }

    /** Follows the records of each file, whose bytes are overwritten afterwards. */
    default void endOfFile() {}
  }

  /** Is asked for each record, in order, whether the visitor is to see it. */
  @FunctionalInterface
  interface Selection {
    boolean wants(long position, int segment, boolean isPut);
  }
}
