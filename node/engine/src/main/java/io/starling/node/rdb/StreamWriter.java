package io.starling.node.rdb;

import io.starling.node.rdb.ValuePart.Delivery;
import io.starling.node.rdb.ValuePart.Group;
import io.starling.node.rdb.ValuePart.GroupMember;
import io.starling.node.rdb.ValuePart.ItemId;
import io.starling.node.rdb.ValuePart.StreamItem;
import io.starling.node.rdb.ValuePart.StreamState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Writes one stream in version 2; {@link StreamReader} has the layout. Every node must have an
 * entry.
 */
final class StreamWriter {
  private final RdbOutput out;
  private final List<StreamItem> node = new ArrayList<>();
  private ItemId first = ItemId.ZERO;
  private long length;
  private long deliveriesLeft;
  private long consumers;

  StreamWriter(RdbOutput out) {
    this.out = out;
  }

  void entry(StreamItem item) {
    if (length++ == 0) {
      first = item.id();
    }
    node.add(item);
  }

  void endNode() {
    if (node.isEmpty()) {
      return;
    }
    StreamItem base = node.getFirst();
    ListpackBuilder pack = new ListpackBuilder();
    pack.add(node.size());
    pack.add(0);
    pack.add(base.fields().size() / 2);
    for (int i = 0; i < base.fields().size(); i += 2) {
      pack.add(base.fields().get(i));
    }
    pack.add(0);
    node.forEach(item -> addEntry(pack, item, base));
    out.number(StreamReader.ID_BYTES);
    rawId(base.id());
    pack.writeTo(out);
    node.clear();
  }

  private static void addEntry(ListpackBuilder pack, StreamItem item, StreamItem base) {
    List<byte[]> fields = item.fields();
    boolean shared = haveSameNames(fields, base.fields());
    pack.add(shared ? StreamReader.SHARED_NAMES : 0);
    pack.add(item.id().millis() - base.id().millis());
    pack.add(item.id().sequence() - base.id().sequence());
    if (shared) {
      for (int i = 1; i < fields.size(); i += 2) {
        pack.add(fields.get(i));
      }
      pack.add(3L + fields.size() / 2);
    } else {
      pack.add(fields.size() / 2);
      fields.forEach(pack::add);
      pack.add(4L + fields.size());
    }
  }

  private static boolean haveSameNames(List<byte[]> some, List<byte[]> others) {
    boolean same = some.size() == others.size();
    for (int i = 0; same && i < some.size(); i += 2) {
      same = Arrays.equals(some.get(i), others.get(i));
    }
    return same;
  }

  void state(StreamState state) {
    endNode();
    out.count(length);
    id(state.lastGenerated());
    id(first);
    id(state.maxDeleted());
    out.number(state.entriesAdded());
    out.count(state.groups());
  }

  void group(Group group) {
    out.string(group.name());
    id(group.lastDelivered());
    out.number(group.entriesRead());
    out.count(group.pending());
    deliveriesLeft = group.pending();
    consumers = group.consumers();
    if (deliveriesLeft == 0) {
      out.count(consumers);
    }
  }

  void delivery(Delivery delivery) {
    rawId(delivery.id());
    out.littleEndian(delivery.atMillis(), Long.BYTES);
    out.number(delivery.count());
    if (--deliveriesLeft == 0) {
      out.count(consumers);
    }
  }

  void consumer(GroupMember member) {
    out.string(member.name());
    out.littleEndian(member.seenAtMillis(), Long.BYTES);
    out.count(member.pending());
  }

  void rawId(ItemId id) {
    out.bigEndian(id.millis(), Long.BYTES);
    out.bigEndian(id.sequence(), Long.BYTES);
  }

  private void id(ItemId id) {
    out.number(id.millis());
    out.number(id.sequence());
  }
}
