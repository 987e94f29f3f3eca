package io.starling.node.client.transaction;

import io.starling.node.client.connection.CommandQueue;
import io.starling.node.client.connection.CrossSegment;
import io.starling.node.client.keys.SlotWitnesses;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.storage.id.SegmentLayout;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;

/** The commands of an EXEC that segments evaluate, and where their keys are. */
final class ExecRequest {
  private final SegmentLayout layout;
  private final SortedMap<Integer, String> watches;
  private final ExecWords words;
  private final SlotWitnesses keys = new SlotWitnesses();
  private final boolean locatesKeys;
  private final BitSet segments = new BitSet();
  private Access access = Access.READ;
  private boolean mayUseOtherKeys;

  /**
   * @param watches tokens by segment
   * @param locatesKeys false if it runs across segments wherever its keys are
   */
  ExecRequest(
      SegmentLayout layout,
      CommandQueue queue,
      SortedMap<Integer, String> watches,
      boolean locatesKeys) {
    this.layout = layout;
    this.watches = watches;
    this.words = new ExecWords(queue);
    this.locatesKeys = locatesKeys;
    watches.keySet().forEach(segments::set);
  }

  /**
   * Adds the command at an index of the queue, perhaps with other arguments than the queued ones.
   */
  @SuppressWarnings("ReferenceEquality") // Comparing the words would cost as much as rewriting.
  void add(int index, Command command, List<byte[]> queued, List<byte[]> arguments) {
    if (arguments == queued) {
      words.add(index, queued.size());
    } else {
      words.addRewritten(index, arguments);
    }
    access = access.and(Access.of(command));
    mayUseOtherKeys |=
        layout.segmentCount() > 1 && CrossSegment.mayUseOtherKeys(command, arguments);
    if (command.scope() instanceof ExecutionScope.ByEverySegment) {
      segments.set(0, layout.segmentCount());
    } else if (command.scope() instanceof ExecutionScope.BySegment && locatesKeys) {
      keys.add(command, arguments, key -> segments.set(layout.segmentOfKey(key)));
    }
  }

  int layoutVersion() {
    return layout.version();
  }

  boolean spansSegments() {
    return !locatesKeys || segments.cardinality() > 1;
  }

  boolean mayUseOtherKeys() {
    return mayUseOtherKeys;
  }

  /** Segment 0 if there is no key. */
  int segment() {
    return Math.max(0, segments.nextSetBit(0));
  }

  /** Those that decide whether all are in one slot. */
  List<byte[]> keys() {
    return keys.keys();
  }

  Access access() {
    return access;
  }

  SortedMap<Integer, String> watches() {
    return watches;
  }

  List<byte[]> forSegment() {
    return words.toRequest(watches.getOrDefault(segment(), TransactionRequests.NO_TOKEN), access);
  }

  List<byte[]> forDriver() {
    return words.toRequest(TransactionRequests.NO_TOKEN, access);
  }
}
