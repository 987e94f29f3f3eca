package io.starling.node.importing;

import io.starling.node.importing.LoadRequest.Batch;
import io.starling.node.importing.LoadRequest.SmallValue;
import io.starling.storage.id.SegmentLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Collects small values by database and segment, in bounded memory. */
final class SegmentBatches {
  private static final long HELD_BYTES_MAX = 16 << 20;
  private static final int VALUE_OVERHEAD_BYTES = 100;

  private static final class Open {
    final List<SmallValue> values = new ArrayList<>();
    long cost;
    long bytes;
  }

  private final SegmentLayout layout;
  private final Consumer<LoadRequest> sender;

  /** In the order of databases, since a change of database empties the pipeline. */
  private final NavigableMap<Long, Open> batches = new TreeMap<>();

  private long heldBytes;

  SegmentBatches(SegmentLayout layout, Consumer<LoadRequest> sender) {
    this.layout = layout;
    this.sender = sender;
  }

  void add(SmallValue value, long cost) {
    byte[] name = value.key().name();
    long place = value.key().database() * layout.segmentCount() + layout.segmentOfKey(name);
    long bytes = (long) VALUE_OVERHEAD_BYTES + name.length + value.payload().length;
    Open batch = batches.computeIfAbsent(place, _ -> new Open());
    batch.values.add(value);
    batch.cost += cost + name.length;
    batch.bytes += bytes;
    heldBytes += bytes;
    if (batch.cost >= LoadRequest.COST_MAX) {
      batches.remove(place);
      send(batch);
    }
    if (heldBytes >= HELD_BYTES_MAX) {
      flush();
    }
  }

  void flush() {
    while (!batches.isEmpty()) {
      send(batches.pollFirstEntry().getValue());
    }
  }

  private void send(Open batch) {
    heldBytes -= batch.bytes;
    sender.accept(new Batch(batch.values, batch.cost));
  }
}
