package io.starling.node.control.partition;

import com.google.protobuf.ByteString;
import io.starling.node.transaction.proto.TransactionProto.FoundKeys;
import io.starling.storage.id.SegmentLayout;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Paces and measures the candidates for a change. A subject is any value that names one. */
final class Attempts {
  /** Until a candidate whose keys were too large, or could not be parted, is measured again. */
  private static final Duration AFTER_REJECTION = Duration.ofMinutes(10);

  private static final Duration AFTER_ATTEMPT = Duration.ofSeconds(15);

  private final PartitionSettings settings;
  private final Partitioner.Node node;
  private final Map<Object, Long> notBeforeNanos = new LinkedHashMap<>();
  private long nowNanos;
  private boolean measuring;

  Attempts(PartitionSettings settings, Partitioner.Node node) {
    this.settings = settings;
    this.node = node;
  }

  void tick(long nanos) {
    nowNanos = nanos;
    notBeforeNanos.values().removeIf(until -> nanos - until >= 0);
  }

  boolean isMeasuring() {
    return measuring;
  }

  boolean mayTry(Object subject) {
    return notBeforeNanos.putIfAbsent(subject, nowNanos + AFTER_ATTEMPT.toNanos()) == null;
  }

  void delay(Object subject, Duration time) {
    notBeforeNanos.put(subject, nowNanos + time.toNanos());
  }

  void reject(Object subject, int segment, String what, String reason) {
    delay(subject, AFTER_REJECTION);
    node.rejected(segment, what, reason);
  }

  /** Adds up the sizes of some ranges. Nothing follows if one is unavailable. */
  void measure(List<SegmentLayout.Range> ranges, ByteString prefix, Consumer<FoundKeys> then) {
    if (ranges.isEmpty()) {
      then.accept(FoundKeys.getDefaultInstance());
      return;
    }
    measuring = true;
    node.measure(
        ranges.getFirst(),
        prefix,
        result -> {
          measuring = false;
          result.ifPresent(found ->
              measure(
                  ranges.subList(1, ranges.size()), prefix, rest -> then.accept(sum(found, rest))));
        });
  }

  /** The same for each of some prefixes, in their order. */
  void measureEach(
      List<SegmentLayout.Range> ranges,
      List<ByteString> prefixes,
      Consumer<Map<ByteString, FoundKeys>> then) {
    if (prefixes.isEmpty()) {
      then.accept(new LinkedHashMap<>());
      return;
    }
    measureEach(
        ranges,
        prefixes.subList(0, prefixes.size() - 1),
        sizes ->
            measure(
                ranges,
                prefixes.getLast(),
                found -> {
                  sizes.put(prefixes.getLast(), found);
                  then.accept(sizes);
                }));
  }

  /** The search stops at an immovable slot, so its size is unknown. */
  private FoundKeys sum(FoundKeys found, FoundKeys rest) {
    long oversized = found.getImmovable() ? settings.bytesMax() : found.getOversizedBytes();
    return FoundKeys.newBuilder()
        .setUsualBytes(rest.getUsualBytes() + found.getUsualBytes())
        .setOversizedBytes(rest.getOversizedBytes() + oversized)
        .build();
  }
}
