package io.starling.node.client.transaction;

import io.starling.node.client.connection.CrossSegment;
import io.starling.node.command.Access;
import io.starling.node.command.Command;
import io.starling.node.command.ExecutionScope;
import io.starling.node.command.transaction.TransactionRequests;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;

/** The commands of an EXEC that segments evaluate, and where their keys are. */
final class ExecRequest {
  private final SegmentLayout layout;
  private final SortedMap<Integer, String> watches;
  private final List<List<byte[]>> commands = new ArrayList<>();
  private final List<byte[]> keys = new ArrayList<>();
  private final BitSet segments = new BitSet();
  private Access access = Access.READ;
  private boolean mayUseOtherKeys;

  /**
   * @param watches tokens by segment
   */
  ExecRequest(SegmentLayout layout, SortedMap<Integer, String> watches) {
    this.layout = layout;
    this.watches = watches;
    watches.keySet().forEach(segments::set);
  }

  void add(Command command, List<byte[]> arguments) {
    commands.add(arguments);
    access = access.and(Access.of(command));
    mayUseOtherKeys |=
        layout.segmentCount() > 1 && CrossSegment.mayUseOtherKeys(command, arguments);
    if (command.scope() instanceof ExecutionScope.ByEverySegment) {
      segments.set(0, layout.segmentCount());
    } else if (command.scope() instanceof ExecutionScope.BySegment) {
      for (byte[] key : command.keys().keysOf(arguments)) {
        keys.add(key);
        segments.set(layout.segmentOfKey(key));
      }
    }
  }

  boolean spansSegments() {
    return segments.cardinality() > 1;
  }

  boolean mayUseOtherKeys() {
    return mayUseOtherKeys;
  }

  /** Segment 0 if there is no key. */
  int segment() {
    return Math.max(0, segments.nextSetBit(0));
  }

  List<byte[]> keys() {
    return keys;
  }

  Access access() {
    return access;
  }

  SortedMap<Integer, String> watches() {
    return watches;
  }

  List<byte[]> forSegment() {
    return TransactionRequests.exec(
        watches.getOrDefault(segment(), TransactionRequests.NO_TOKEN), access, commands);
  }

  List<byte[]> forDriver() {
    return TransactionRequests.exec(TransactionRequests.NO_TOKEN, access, commands);
  }
}
