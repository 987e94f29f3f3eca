package io.starling.node.control;

import io.starling.node.control.capacity.SpaceSample;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.shard.SegmentSnapshot;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts the input of the {@link Controller} to what its parts take. */
final class InputViews {
  private InputViews() {}

  static SpaceSample space(ControllerInput input, LoadMonitor load) {
    return new SpaceSample(
        input.segments().stream()
            .filter(SegmentSnapshot::member)
            .map(SpaceSample.Copy::of)
            .toList(),
        input.memoryLimit(),
        (long) load.load().used().disk(),
        input.reservedBytes(),
        input.writableDiskBytes());
  }

  static SortedMap<Integer, MoveProgress> progress(List<SegmentSnapshot> segments) {
    TreeMap<Integer, MoveProgress> progress = new TreeMap<>();
    for (SegmentSnapshot segment : segments) {
      MoveProgress move = segment.move();
      if (move != null) {
        progress.put(segment.configuration().segment(), move);
      }
    }
    return progress;
  }
}
