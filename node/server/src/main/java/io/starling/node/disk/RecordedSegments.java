package io.starling.node.disk;

import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.wire.ReplicaCodec;
import io.starling.storage.metadata.MetadataStore;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The durable records of segments, by segment. Safe in any thread. */
public final class RecordedSegments {
  private static final String PREFIX = "segment/";

  private final MetadataStore metadata;
  private final AtomicLong puts = new AtomicLong();

  public RecordedSegments(MetadataStore metadata) {
    this.metadata = metadata;
  }

  public void put(SegmentRecord record) {
    int segment = record.chain().known().segment();
    long _ = metadata.put(PREFIX + segment, ReplicaCodec.encode(record));
    puts.incrementAndGet();
  }

  long putCount() {
    return puts.get();
  }

  public SortedMap<Integer, SegmentRecord> all() {
    TreeMap<Integer, SegmentRecord> records = new TreeMap<>();
    for (byte[] bytes : metadata.withPrefix(PREFIX).values()) {
      SegmentRecord record = ReplicaCodec.decodeRecord(bytes);
      records.put(record.chain().known().segment(), record);
    }
    return Collections.unmodifiableSortedMap(records);
  }
}
