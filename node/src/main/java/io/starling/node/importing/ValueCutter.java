package io.starling.node.importing;

import io.starling.node.command.paged.Dictionary;
import io.starling.node.importing.LoadRequest.Piece;
import io.starling.node.importing.LoadRequest.SmallValue;
import io.starling.node.importing.LoadRequest.Staging;
import io.starling.node.rdb.RdbKey;
import io.starling.node.rdb.ValuePart;
import io.starling.node.rdb.ValuePart.Element;
import io.starling.node.rdb.ValuePart.HashField;
import io.starling.node.rdb.ValuePart.Start;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * Turns the parts of one value into a member of a batch, or into pieces. Long runs of a hash or set
 * are first put into their stored order, so that a piece rewrites a few neighbouring pages and not
 * one page for each element.
 */
final class ValueCutter {
  private static final int RUN_PARTS_MAX = 1 << 18;
  private static final long RUN_WEIGHT_MAX = 16 << 20;

  /**
   * A heavier field is stored in two writes, as it may have been at its source, unless it needs a
   * large request anyway.
   */
  private static final long FIELD_WEIGHT_MAX = 9L << 20;

  private final RdbKey key;
  private final Consumer<LoadRequest> sender;
  private final List<ValuePart> run = new ArrayList<>();
  private @Nullable Staging staging;
  private boolean unordered;
  private long weight;
  private long position;

  ValueCutter(RdbKey key, Consumer<LoadRequest> sender) {
    this.key = key;
    this.sender = sender;
  }

  void add(ValuePart part) {
    if (part instanceof Start start) {
      unordered = start.type() == ValueType.HASH || start.type() == ValueType.SET;
    }
    if (unordered
        ? run.size() >= RUN_PARTS_MAX || weight >= RUN_WEIGHT_MAX
        : cost() >= LoadRequest.COST_MAX) {
      sendRun(false);
    }
    run.add(part);
    weight += part.weight();
    // So that it is not in the heap together with the next element.
    if (part.weight() > RUN_WEIGHT_MAX) {
      sendRun(false);
    }
  }

  void finish(SegmentBatches batches) {
    if (position == 0 && cost() < LoadRequest.COST_MAX) {
      batches.add(new SmallValue(key, LoadRequest.payload(key, run)), cost());
    } else if (run.isEmpty()) {
      sender.accept(
          new Piece(Objects.requireNonNull(staging), position, List.of(), /* last= */ true));
    } else {
      sendRun(true);
    }
  }

  /** Null until a piece has been sent. */
  @Nullable Staging staging() {
    return staging;
  }

  private long cost() {
    return weight + (long) LoadRequest.PART_COST * run.size();
  }

  private void sendRun(boolean last) {
    if (staging == null) {
      staging = new Staging(key, UUID.randomUUID().toString());
    }
    if (unordered) {
      sort(run.subList(position == 0 ? 1 : 0, run.size()));
      splitHeavyFields();
    }
    for (int from = 0, to = 0; from < run.size(); from = to) {
      for (long cost = 0; to < run.size() && cost < LoadRequest.COST_MAX; to++) {
        cost += LoadRequest.costOf(run.get(to));
      }
      sender.accept(
          new Piece(
              staging,
              position + from,
              List.copyOf(run.subList(from, to)),
              last && to == run.size()));
    }
    position += run.size();
    run.clear();
    weight = 0;
  }

  private void splitHeavyFields() {
    for (int i = 0; i < run.size(); i++) {
      if (run.get(i) instanceof HashField field
          && field.weight() > FIELD_WEIGHT_MAX
          && Math.max(field.name().length, field.value().length) <= Entry.VALUE_LENGTH_MAX) {
        byte[] name = field.name();
        run.set(i, new HashField(name, new byte[0], field.expireAtMillis()));
        run.add(
            i + 1,
            new ValuePart.FieldValue(
                Dictionary.hashOf(name), DigestUtils.sha256(name), field.value()));
      }
    }
  }

  /** Sorts numbers that hold a hash and an index, so each element is hashed once. */
  private static void sort(List<ValuePart> elements) {
    List<ValuePart> unsorted = List.copyOf(elements);
    long[] order = new long[unsorted.size()];
    for (int i = 0; i < order.length; i++) {
      byte[] name =
          unsorted.get(i) instanceof HashField field
              ? field.name()
              : ((Element) unsorted.get(i)).bytes();
      order[i] = Integer.toUnsignedLong(Dictionary.hashOf(name)) * RUN_PARTS_MAX + i;
    }
    Arrays.sort(order);
    for (int i = 0; i < order.length; i++) {
      elements.set(i, unsorted.get((int) (order[i] % RUN_PARTS_MAX)));
    }
  }
}
