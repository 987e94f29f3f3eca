package io.starling.chaos.simulation.world;

import io.starling.node.replication.protocol.SegmentRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which requests each sync of a {@link SimulatedDisk} covers: all that was asked for before it
 * began. Records that need no journal have a sync of their own before that, unless one of the same
 * segment that does was asked for earlier.
 */
final class SyncQueue {
  /**
   * Something that becomes durable with the next sync.
   *
   * @param journal whether the journal does as well
   * @param pages makes those of a store durable
   */
  record Request(
      @Nullable SegmentRecord record, boolean journal, @Nullable Runnable pages, Runnable then) {}

  private List<Request> waiting = new ArrayList<>();
  private List<Request> underWay = new ArrayList<>();

  /** What the next sync covers, if it is settled already. */
  private List<Request> behindJournal = new ArrayList<>();

  void add(Request request) {
    waiting.add(request);
  }

  boolean isSyncing() {
    return !underWay.isEmpty();
  }

  boolean hasWaiting() {
    return !waiting.isEmpty() || !behindJournal.isEmpty();
  }

  /** Whether the sync that is under way covers the journal. */
  boolean syncsJournal() {
    return underWay.stream().anyMatch(Request::journal);
  }

  void begin() {
    if (behindJournal.isEmpty()) {
      split();
    }
    if (underWay.isEmpty()) {
      underWay = behindJournal;
      behindJournal = new ArrayList<>();
    }
  }

  private void split() {
    TreeSet<Integer> bound = new TreeSet<>();
    for (Request request : waiting) {
      SegmentRecord record = request.record;
      if (record != null && request.journal) {
        bound.add(record.segment());
      }
      boolean alone = record != null && !bound.contains(record.segment());
      (alone ? underWay : behindJournal).add(request);
    }
    waiting = new ArrayList<>();
  }

  /** Ends the sync, and returns what is durable now. On a full disk, records wait again. */
  List<Request> end(boolean full) {
    List<Request> done = underWay;
    underWay = new ArrayList<>();
    if (!full) {
      return done;
    }
    waiting.addAll(0, behindJournal);
    behindJournal = new ArrayList<>();
    waiting.addAll(0, done.stream().filter(request -> request.record != null).toList());
    return done.stream().filter(request -> request.record == null).toList();
  }

  /** Drops all requests, and returns those of the sync that was under way. */
  List<Request> abandon() {
    List<Request> interrupted = end(/* full= */ false);
    behindJournal = new ArrayList<>();
    waiting = new ArrayList<>();
    return interrupted;
  }
}
