package io.starling.node.loop;

import io.netty.channel.EventLoop;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.CopyWorker;
import io.starling.gossip.agreement.AgreementCodec;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.transport.MessageKind;
import io.starling.node.command.CommandServices;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.ShardOutput;
import io.starling.node.wire.LeaseCodec;
import io.starling.node.wire.PeerKind;
import io.starling.storage.buffer.WriteBehind;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.journal.JournalBuffer;
import io.starling.storage.segment.StoreExtent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What the shard does to the world. A message that cannot be sent is lost, as any may be. */
record LoopOutput(
    EventLoop eventLoop,
    PeerSender peers,
    NodeDisk disk,
    WriteBehind buffer,
    JournalBuffer journal,
    JournalSyncs syncs,
    CommandServices commandServices,
    Runnable endTurn,
    Consumer<ReplicaEvent> events,
    CopyWorker worker)
    implements ShardOutput {
  @Override
  public void offload(Runnable work, Consumer<@Nullable RuntimeException> then) {
    worker.offload(work, then);
  }

  @Override
  public void send(NodeId to, LeaseMessage message) {
    boolean _ = peers.send(to, PeerKind.LEASE, LeaseCodec.toProto(message));
  }

  @Override
  public void send(NodeId to, ReplicaMessage message) {
    boolean _ = peers.send(to, message);
  }

  @Override
  public void send(NodeId to, AgreementMessage message) {
    boolean _ = peers.send(to, MessageKind.AGREEMENT, AgreementCodec.encode(message));
  }

  @Override
  public void endTurnSoon() {
    eventLoop.execute(endTurn);
  }

  @Override
  public void persist(SegmentRecord record, Runnable then) {
    journal.flush();
    disk.thread().whenRecordSynced(eventLoop, record.segment(), () -> disk.put(record), then);
  }

  @Override
  public void persistAgreement(SegmentRecord record, Runnable then) {
    disk.thread().whenAgreementSynced(eventLoop, record.segment(), () -> disk.put(record), then);
  }

  @Override
  public void whenAcknowledgeable(long logPosition, Runnable then) {
    if (!acknowledgesAtOnce()) {
      whenLogDurable(then);
    } else {
      then.run();
    }
  }

  @Override
  public boolean acknowledgesAtOnce() {
    return !disk.syncsBeforeAcknowledging() && !buffer.isBacklogged();
  }

  @Override
  public boolean isDiskBrieflySlow() {
    return disk.thread().isBrieflySlow();
  }

  @Override
  public boolean isDiskBacklogged() {
    return buffer.isBacklogged();
  }

  @Override
  public boolean isDiskBackloggedForBulk() {
    return buffer.isRoundFull();
  }

  @Override
  public void whenLogDurable(Runnable then) {
    syncs.await(then);
  }

  @Override
  public SegmentCopy openCopy(int segment, Version floor) {
    return disk.openCopy(segment, floor);
  }

  @Override
  public void prepareLoad(int segment, StoreExtent expected, Consumer<PreparedLoad> then) {
    disk.fileThread()
        .execute(() -> {
          PreparedLoad prepared = disk.prepareLoad(segment, expected);
          eventLoop.execute(() -> then.accept(prepared));
        });
  }

  @Override
  public void whenStored(int segment, Runnable then) {
    journal.flush();
    long position = disk.journalPosition();
    disk.storeThread().whenStored(eventLoop, () -> disk.store(segment, position), then);
  }

  @Override
  public void dropCopy(int segment) {
    disk.dropCopy(segment);
  }

  @Override
  public void happened(ReplicaEvent event) {
    events.accept(event);
  }
}
