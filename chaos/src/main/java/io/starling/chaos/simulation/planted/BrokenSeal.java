package io.starling.chaos.simulation.planted;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.chaos.simulation.cluster.PeerMessage;
import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.command.reply.Reply;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaEvent.Sealed;
import io.starling.node.replication.protocol.ReplicaEvent.Unsealed;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.Append;
import io.starling.node.replication.protocol.ReplicaMessage.Appended;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Entry;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.entry.Write.KeyedEntry;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.StoreFullException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A primary that has sealed a segment goes on evaluating writes, and does not wait for them when it
 * looks whether its successor holds everything. All else about them is right: they get a later
 * version, go to everybody, and are acknowledged when a majority holds them.
 */
final class BrokenSeal implements Sabotage {
  private static final int MAJORITY = 2;

  /** More writes than may have got a version and not been sent. */
  private static final long NOT_YET_SENT = 1 << 20;

  private final TreeMap<NodeId, ShardOutput> outputs = new TreeMap<>();
  private final TreeMap<Integer, Version> lastSent = new TreeMap<>();
  private final TreeMap<Integer, Long> sealed = new TreeMap<>();
  private final TreeMap<Integer, TreeMap<Version, LateWrite>> late = new TreeMap<>();

  /** A write that should not have been evaluated. */
  private static final class LateWrite {
    private final Replica primary;
    private final Configuration evaluatedIn;
    private final ReplyReceiver client;
    private final TreeSet<NodeId> holders = new TreeSet<>();

    LateWrite(Replica primary, ReplyReceiver client) {
      this.primary = primary;
      this.evaluatedIn = primary.configuration();
      this.client = client;
    }

    void heldBy(NodeId node) {
      boolean counts = evaluatedIn.hasMember(node) && primary.configuration().equals(evaluatedIn);
      if (counts && holders.add(node) && holders.size() == MAJORITY) {
        client.receive(Reply.OK);
      }
    }
  }

  @Override
  public ShardOutput outputs(NodeId self, ShardOutput real) {
    ShardOutput watched =
        new ForwardingOutput(real) {
          @Override
          public void send(NodeId to, ReplicaMessage message) {
            if (message instanceof Append append) {
              Version version = append.write().version();
              lastSent.merge(append.segment(), version, (a, b) -> a.isAfter(b) ? a : b);
            }
            super.send(to, message);
          }

          @Override
          public void happened(ReplicaEvent event) {
            if (event instanceof Sealed seal) {
              sealed.put(seal.segment(), seal.epoch());
            } else if (event instanceof Unsealed undone) {
              sealed.remove(undone.segment());
            }
            super.happened(event);
          }
        };
    outputs.put(self, watched);
    return watched;
  }

  @Override
  public boolean evaluatesAllTheSame(
      Replica replica, SegmentRequest refused, ReplyReceiver client) {
    Configuration known = replica.configuration();
    SegmentCopy copy = replica.copy();
    boolean isSealed =
        replica.isPrimary() && sealed.getOrDefault(known.segment(), 0L) == known.epoch();
    if (!isSealed || copy == null || known.majority() != MAJORITY || !isPlainWrite(refused)) {
      return false;
    }
    Version last = lastSent.getOrDefault(known.segment(), Version.ZERO);
    long sequence = (last.epoch() == known.epoch() ? last.sequence() : 0) + NOT_YET_SENT;
    Version version = new Version(known.epoch(), sequence);
    Key key = Key.of(refused.arguments().get(1));
    Entry entry = Entry.of(version, 0, 0, refused.arguments().get(2));
    return write(
        replica, copy, new Write.Put(version, List.of(new KeyedEntry(key, entry))), client);
  }

  private static boolean isPlainWrite(SegmentRequest request) {
    return request.levels().write() == WriteLevel.QUORUM
        && request.arguments().size() == 3
        && new String(request.arguments().getFirst(), US_ASCII).equals("SET");
  }

  private boolean write(Replica replica, SegmentCopy copy, Write write, ReplyReceiver client) {
    Configuration known = replica.configuration();
    ShardOutput output = Objects.requireNonNull(outputs.get(known.primary()));
    long position;
    try {
      position = copy.apply(write);
    } catch (StoreFullException full) {
      return false;
    }
    LateWrite made = new LateWrite(replica, client);
    late.computeIfAbsent(known.segment(), _ -> new TreeMap<>()).put(write.version(), made);
    Append append = new Append(known.segment(), known.epoch(), write);
    known.othersThan(known.primary()).forEach(member -> output.send(member, append));
    replica.learners().forEach(learner -> output.send(learner, append));
    output.whenAcknowledgeable(position, () -> made.heldBy(known.primary()));
    return true;
  }

  @Override
  public NodeId sender(NodeId from, NodeId to, PeerMessage message) {
    if (message instanceof PeerMessage.Replication replication
        && replication.message() instanceof Appended appended
        && appended.counts()) {
      LateWrite made =
          late.getOrDefault(appended.segment(), new TreeMap<>())
              .get(new Version(appended.epoch(), appended.sequence()));
      if (made != null) {
        made.heldBy(from);
      }
    }
    return from;
  }
}
