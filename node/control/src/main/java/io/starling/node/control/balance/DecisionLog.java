package io.starling.node.control.balance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The last decisions of this node, newest last. Safe in any thread. */
public final class DecisionLog {
  /** Entries that are remembered. */
  public static final int LENGTH_MAX = 500;

  private final ArrayDeque<Entry> entries = new ArrayDeque<>();
  private long added;

  /**
   * Something that was decided, or came of it.
   *
   * @param atMillis wall-clock time
   * @param segment that it is about; negative if it is about none
   * @param what in a sentence
   * @param terms of the rule that spoke for it; empty if no rule was asked
   */
  public record Entry(long atMillis, int segment, String what, String terms, Reason reason) {
    /** An entry without a reason. */
    public Entry(long atMillis, int segment, String what, String terms) {
      this(atMillis, segment, what, terms, Reason.NONE);
    }
  }

  /** Adds a decision that the rule for load did not score. */
  public void decided(int segment, String what, Reason reason, long nowMillis) {
    add(new Entry(nowMillis, segment, what, "", reason));
  }

  /** Adds an entry without score terms. */
  void note(int segment, String what, long nowMillis) {
    add(new Entry(nowMillis, segment, what, ""));
  }

  synchronized void add(Entry entry) {
    if (entries.size() == LENGTH_MAX) {
      entries.removeFirst();
    }
    entries.addLast(entry);
    added++;
  }

  /** Takes up what an earlier process has decided: it goes before all that was decided since. */
  public synchronized void resume(List<Entry> earlier) {
    int room = LENGTH_MAX - entries.size();
    List<Entry> kept = earlier.subList(Math.max(0, earlier.size() - room), earlier.size());
    kept.reversed().forEach(entries::addFirst);
  }

  /** What is remembered. */
  public synchronized List<Entry> entries() {
    return List.copyOf(entries);
  }

  /** How many decisions this process has noted. */
  public synchronized long added() {
    return added;
  }

  /** What is remembered of the decisions since there were so many. */
  public synchronized List<Entry> since(long addedThen) {
    int news = (int) Math.min(entries.size(), added - addedThen);
    return new ArrayList<>(entries).subList(entries.size() - news, entries.size());
  }
}
