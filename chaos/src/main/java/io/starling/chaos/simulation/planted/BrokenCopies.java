package io.starling.chaos.simulation.planted;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.merkle.ScanOrder;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.AppendDelta;
import io.starling.node.replication.protocol.ReplicaMessage.AppendWanted;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.replication.protocol.ReplicaMessage.CopySummary;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.List;

/** What can be wrong with what copies hold, and with what is said of it. */
final class BrokenCopies {
  private BrokenCopies() {}

  /** With durability {@code sync}, nobody waits for the sync. */
  static final class AcknowledgesBeforeTheSync extends ForwardingOutput {
    AcknowledgesBeforeTheSync(ShardOutput real) {
      super(real);
    }

    @Override
    public void whenAcknowledgeable(long logPosition, Runnable then) {
      then.run();
    }
  }

  /** Nobody waits for the sync of a store that was filled past the journal. */
  static final class CountsTooEarly extends ForwardingOutput {
    CountsTooEarly(ShardOutput real) {
      super(real);
    }

    @Override
    public void whenStored(int segment, Runnable then) {
      then.run();
    }
  }

  /** The base of a copy is always the present epoch. */
  static final class ClaimsToBeUpToDate extends ForwardingOutput {
    ClaimsToBeUpToDate(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
      super.send(
          to,
          message instanceof CopySummary it
              ? new CopySummary(
                  it.segment(), it.epoch(), it.epoch(), it.suspect(), it.floor(), it.root())
              : message);
    }
  }

  /** Tombstones are thought to be of no use after a restart. */
  static final class DropsTombstones extends ForwardingOutput {
    DropsTombstones(ShardOutput real) {
      super(real);
    }

    @Override
    public SegmentCopy openCopy(int segment, Version floor) {
      SegmentCopy copy = super.openCopy(segment, floor);
      List<Key> deleted = new ArrayList<>();
      copy.scanLeaves(
          0,
          ScanOrder.LEAF_COUNT,
          (leaf, key, header, value) -> {
            if (header.isTombstone()) {
              deleted.add(key);
            }
          });
      deleted.forEach(copy::forget);
      return copy;
    }
  }

  /**
   * A backup that cannot rebuild a write acknowledges it, instead of asking for it. Only a lost
   * write would cause that, so every second delta is made unusable.
   */
  static final class SkipsUnusableDeltas extends ForwardingOutput {
    SkipsUnusableDeltas(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
      super.send(
          to,
          switch (message) {
            case AppendDelta it when it.sequence() % 2 == 0 ->
                new AppendDelta(it.segment(), it.epoch(), it.sequence(), ByteString.EMPTY);
            case AppendWanted it ->
                new Appended(it.segment(), it.epoch(), it.sequence(), /* counts= */ true);
            default -> message;
          });
    }
  }

  /** A write of several keys is sent without its first one. */
  static final class SendsPartOfAGroup extends ForwardingOutput {
    SendsPartOfAGroup(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
      if (message instanceof Append append
          && append.write() instanceof Write.Put put
          && put.entries().size() > 1) {
        Write rest = new Write.Put(put.version(), put.entries().subList(1, put.entries().size()));
        super.send(to, new Append(append.segment(), append.epoch(), rest));
      } else {
        super.send(to, message);
      }
    }
  }

  private static Append under(Version version, KeyedEntry written, Append append) {
    Entry entry =
        written.entry().isTombstone()
            ? Entry.tombstone(version, 0)
            : Entry.of(
                version, written.entry().header().expireAtMillis(), 0, written.entry().value());
    return new Append(
        append.segment(),
        append.epoch(),
        new Write.Put(version, List.of(new KeyedEntry(written.key(), entry))));
  }

  /** Every second write is sent under the version of the one before it. */
  static final class NumbersInPairs extends ForwardingOutput {
    NumbersInPairs(ShardOutput real) {
      super(real);
    }

    @Override
    public void send(NodeId to, ReplicaMessage message) {
      boolean isSecond =
          message instanceof Append append && append.write().version().sequence() % 2 == 0;
      super.send(to, isSecond && message instanceof Append append ? renumbered(append) : message);
    }

    private static Append renumbered(Append append) {
      if (!(append.write() instanceof Write.Put put) || put.entries().size() > 1) {
        return append;
      }
      Version before = new Version(put.version().epoch(), put.version().sequence() - 1);
      return under(before, put.entries().getFirst(), append);
    }
  }
}
