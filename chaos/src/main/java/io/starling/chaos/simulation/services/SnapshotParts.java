package io.starling.chaos.simulation.services;

import io.starling.node.command.SegmentCut;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The parts of snapshots that one process holds. */
public final class SnapshotParts {

  private final int machine;

  /** By snapshot, in the order of their numbers. */
  private final Map<Long, List<SnapshotPart>> parts = new TreeMap<>();

  private final Set<Long> ended = new TreeSet<>();

  SnapshotParts(int machine) {
    this.machine = machine;
  }

  /** Begins a part, closes the segment's earlier ones, and returns a receipt. */
  Reply begin(long snapshot, SegmentCut cut) {
    if (ended.contains(snapshot)) {
      // A server frees such a part after a timeout. Here that has run already.
      return Reply.failure(ErrorCode.TRYAGAIN, "the snapshot has ended");
    }
    List<SnapshotPart> begun = parts.computeIfAbsent(snapshot, _ -> new ArrayList<>());
    begun.stream().filter(part -> part.segment() == cut.segment()).forEach(SnapshotPart::close);
    begun.add(new SnapshotPart(cut));
    return Reply.array(Reply.number(machine), Reply.number(begun.size() - 1L));
  }

  /** The index of the machine that gave a receipt. */
  public static int machineOf(Reply receipt) {
    return field(receipt, 0);
  }

  /** Null if the snapshot is closed, or an earlier process held it. */
  public @Nullable SnapshotPart find(long snapshot, Reply receipt) {
    List<SnapshotPart> begun = parts.getOrDefault(snapshot, List.of());
    int number = field(receipt, 1);
    return number < begun.size() ? begun.get(number) : null;
  }

  private static int field(Reply receipt, int index) {
    return (int) ((Reply.Number) ((Reply.Array) receipt).items().get(index)).value();
  }

  public void close(long snapshot) {
    ended.add(snapshot);
    List<SnapshotPart> closed = parts.remove(snapshot);
    if (closed != null) {
      closed.forEach(SnapshotPart::close);
    }
  }
}
