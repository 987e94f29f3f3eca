package io.starling.node.loop;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.command.Command;
import io.starling.node.keyspace.ReplyEstimate;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Write;
import io.starling.storage.keyspace.StoredKeys;
import io.starling.storage.mapfile.Prefetch;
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
  /** With so many nothing more is waited for. */
  static final int INPUTS_MAX = 32;

  /**
   * Nor with so many reads of one connection whose replies may be large: only when it has got them
   * does it see that it must stop asking.
   */
  static final int READS_IN_A_ROW_MAX = 4;

  /** Keys of one replicated write that are prefetched. */
  private static final int KEYS_PER_APPEND_MAX = 16;

  /** In place of a database: the key is a stored key. */
  private static final int STORED = -1;

  private static final int NO_SEGMENT = -1;
  private static final Key NO_KEY = Key.of("");

  private final Executor loop;
  private final Supplier<Now> clock;
  private final Copies copies;
  private final IntPredicate servedHere;
  private final Consumer<RuntimeException> bugs;
  private final Prefetch prefetch = new Prefetch(INPUTS_MAX * KEYS_PER_APPEND_MAX);
  private final Runnable takeAsScheduled = this::takeAsScheduled;

  private List<Input> waiting = new ArrayList<>();
  private List<Input> spare = new ArrayList<>();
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

  /** A step, and the key that it is likely to look up. */
  private record Input(
      int segment,
      int database,
      Key key,
      boolean mayWrite,
      List<Write.KeyedEntry> entries,
      Consumer<Now> step) {}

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
    byte[] first = request.firstKey();
    Key key = first == null ? NO_KEY : Key.of(first);
    add(new Input(request.segment(), request.context().database(), key, mayWrite, List.of(), step));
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

  /** A step that applies a write of a primary. */
  void add(Append append, Consumer<Now> step) {
    List<Write.KeyedEntry> entries =
        append.write() instanceof Write.Put put ? put.entries() : List.of();
    Key key = entries.isEmpty() ? NO_KEY : entries.getFirst().key();
    add(new Input(append.segment(), STORED, key, /* mayWrite= */ true, entries, step));
  }

  /** A short step that looks nothing up. */
  void add(Consumer<Now> step) {
    add(new Input(NO_SEGMENT, STORED, NO_KEY, /* mayWrite= */ false, List.of(), step));
  }

  private void add(Input input) {
    waiting.add(input);
    writeWaits |= input.mayWrite;
    if (!scheduled) {
      scheduled = true;
      loop.execute(takeAsScheduled);
    }
    if (waiting.size() >= INPUTS_MAX || readsInARow >= READS_IN_A_ROW_MAX) {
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
    readsInARow = 0;
    writeWaits = false;
    taking = true;
    try {
      Now now = clock.get();
      prefetch(inputs);
      for (Input input : inputs) {
        take(input, now);
      }
    } finally {
      inputs.clear();
      spare = inputs;
      taking = false;
    }
  }

  private void prefetch(List<Input> inputs) {
    for (Input input : inputs) {
      boolean looksUp = input.database == STORED || servedHere.test(input.segment);
      SegmentCopy copy = looksUp ? copies.of(input.segment) : null;
      if (copy != null) {
        Key stored =
            input.database == STORED
                ? input.key
                : StoredKeys.head(copy.census().databases().spaceOf(input.database), input.key);
        copy.prefetch(stored, input.mayWrite, prefetch);
        for (int i = 1; i < Math.min(input.entries.size(), KEYS_PER_APPEND_MAX); i++) {
          copy.prefetch(input.entries.get(i).key(), /* toWrite= */ true, prefetch);
        }
      }
    }
    prefetch.run();
  }

  private void take(Input input, Now now) {
    try {
      input.step.accept(now);
    } catch (RuntimeException bug) {
      bugs.accept(bug);
    }
  }
}
