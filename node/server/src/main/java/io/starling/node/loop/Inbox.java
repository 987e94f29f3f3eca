package io.starling.node.loop;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.keyspace.ReplyEstimate;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.mapfile.Prefetch;
import io.starling.storage.record.EncodedEntries;
import io.starling.storage.record.EntryRecord;
import io.starling.storage.record.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests and writes that come to a loop in one turn are taken together, in the order in which
 * they came.
 *
 * <p>The memory that they will look at is fetched for all of them at once ({@link Prefetch}).
 *
 * <p>They share one reading of the clock. It is taken when all have come and none is answered, so a
 * lease that holds then holds at a moment of each request.
 */
final class Inbox {
  /** With so many keys or steps, nothing more is waited for. */
  static final int INPUTS_MAX = 32;

  /**
   * Nor with so many reads of one connection whose replies may be large: only when it has got them
   * does it see that it must stop asking.
   */
  static final int READS_IN_A_ROW_MAX = 4;

  /** Keys of one replicated write that are prefetched. */
  private static final int KEYS_PER_APPEND_MAX = 16;

  private final Executor loop;
  private final Supplier<Now> clock;
  private final Copies copies;
  private final IntPredicate servedHere;
  private final Consumer<RuntimeException> bugs;
  private final Prefetch prefetch = new Prefetch(INPUTS_MAX * KEYS_PER_APPEND_MAX);
  private final Runnable takeAsScheduled = this::takeAsScheduled;

  private List<Input> waiting = new ArrayList<>();
  private List<Input> spare = new ArrayList<>();
  private final Lookup key = new Lookup();
  private int weight;
  private long lastConnection;
  private int readsInARow;
  private boolean writeWaits;
  private boolean scheduled;
  private boolean taking;

  /** The copies of a loop. */
  interface Copies {
    /** Null if there is none of this segment, or no such segment. */
    @Nullable SegmentCopy of(int segment);
  }

  /** One or more steps. */
  interface Input {
    /** Names the keys that it is likely to look up, to the methods of the inbox for that. */
    default void prefetch(Inbox inbox) {}

    void take(Now now);
  }

  private record OfRequest(SegmentRequest request, Consumer<Now> step) implements Input {
    @Override
    public void prefetch(Inbox inbox) {
      inbox.prefetch(request);
    }

    @Override
    public void take(Now now) {
      step.accept(now);
    }
  }

  /**
   * @param loop runs a task when all that has arrived was read
   * @param servedHere whether requests for a segment are evaluated here rather than forwarded
   * @param bugs told of what a step throws; the next one is taken all the same
   */
  Inbox(
      Executor loop,
      Supplier<Now> clock,
      Copies copies,
      IntPredicate servedHere,
      Consumer<RuntimeException> bugs) {
    this.servedHere = servedHere;
    this.loop = loop;
    this.clock = clock;
    this.copies = copies;
    this.bugs = bugs;
  }

  /** A step that serves a request. */
  void add(SegmentRequest request, Consumer<Now> step) {

    if (request.connection() != lastConnection) {
      lastConnection = request.connection();
      readsInARow = 0;
    }
    boolean mayWrite = request.mayWrite();
    readsInARow += mayWrite || (readsInARow > 0 && hasSmallReply(request)) ? 0 : 1;
    add(new OfRequest(request, step), 1, mayWrite);
  }

  /** Of one key, whose value is small, and stays so until the read is taken. */
  private boolean hasSmallReply(SegmentRequest read) {
    SegmentCopy copy = copies.of(read.segment());
    Command command = read.command();
    return read.arguments().size() == 2
        && !writeWaits
        && copy != null
        && copy.holdsOnlySmallValues()
        && (command == null || !ReplyEstimate.mayBeLarge(copy, command, read.arguments()));
  }

  /**
   * @param steps how many requests or messages it has
   */
  void add(Input input, int steps, boolean mayWrite) {
    waiting.add(input);
    weight += steps;
    writeWaits |= mayWrite;
    if (!scheduled) {
      scheduled = true;
      loop.execute(takeAsScheduled);
    }
    if (weight >= INPUTS_MAX || readsInARow >= READS_IN_A_ROW_MAX) {
      takeAll();
    }
  }

  private void takeAsScheduled() {
    scheduled = false;
    takeAll();
  }

  /**
   * Takes what waits now, so that nothing overtakes it. What a step adds waits for a later time.
   */
  void takeAll() {
    if (taking || waiting.isEmpty()) {
      return;
    }
    List<Input> inputs = waiting;
    waiting = spare;
    weight = 0;
    readsInARow = 0;
    writeWaits = false;
    taking = true;
    try {
      Now now = clock.get();
      try {
        for (int i = 0; i < inputs.size(); i++) {
          inputs.get(i).prefetch(this);
        }
      } finally {
        prefetch.run(); // The addresses must not outlast this turn.
      }
      for (int i = 0; i < inputs.size(); i++) {
        take(inputs.get(i), now);
      }
    } finally {
      inputs.clear();
      spare = inputs;
      taking = false;
    }
  }

  void prefetch(SegmentRequest request) {
    SegmentCopy copy = servedCopy(request.segment());
    byte[] first = copy == null ? null : request.firstKey();
    if (copy != null && first != null) {
      Key stored =
          StoredKeys.head(
              copy.census().databases().spaceOf(request.context().database()), Key.of(first));
      copy.prefetch(stored.placementHash(), request.mayWrite(), prefetch);
    }
  }

  void prefetch(RequestRun run, long requests) {
    boolean mayWrite = run.mayWrite();
    int database = run.origin().context().database();
    for (long left = requests; left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      SegmentCopy copy = servedCopy(run.segment(index));
      if (copy != null) {
        copy.prefetch(
            run.storedKey(index, copy.census().databases().spaceOf(database), key).keyHash,
            mayWrite,
            prefetch);
      }
    }
  }

  private @Nullable SegmentCopy servedCopy(int segment) {
    return servedHere.test(segment) ? copies.of(segment) : null;
  }

  void prefetch(Append append) {
    SegmentCopy copy = copies.of(append.segment());
    if (copy == null || !(append.write() instanceof Write.Put put)) {
      return;
    }
    int count = Math.min(put.entries().size(), KEYS_PER_APPEND_MAX);
    if (put.entries() instanceof EncodedEntries encoded) {
      byte[] records = encoded.bytes();
      for (int i = 0, at = 0; i < count; i++, at = EntryRecord.endOf(records, at)) {
        copy.prefetch(EntryRecord.keyHashAt(records, at), /* toWrite= */ true, prefetch);
      }
    } else {
      for (int i = 0; i < count; i++) {
        copy.prefetch(put.entries().get(i).key().placementHash(), /* toWrite= */ true, prefetch);
      }
    }
  }

  private void take(Input input, Now now) {
    try {
      input.take(now);
    } catch (RuntimeException bug) {
      bugs.accept(bug);
    }
  }
}
