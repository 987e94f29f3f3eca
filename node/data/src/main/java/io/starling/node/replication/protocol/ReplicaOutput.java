package io.starling.node.replication.protocol;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.antientropy.sync.CopyWorker;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.node.command.CommandServices;
import io.starling.node.lease.LeaseMessage;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.segment.StoreExtent;
import java.util.function.Consumer;

/**
 * What replicas do to the world. Every method returns at once; what takes time goes on elsewhere
 * and its {@code then} runs later in the loop of the replica, or never if the process dies first.
 */
public interface ReplicaOutput extends CopyWorker {
  /** Sends a message; it may be lost, but those to one peer arrive in order while a link lasts. */
  void send(NodeId to, ReplicaMessage message);

  /** Sends a message of the agreement. */
  void send(NodeId to, AgreementMessage message);

  /** Sends a message about leases; it may be lost. */
  void send(NodeId to, LeaseMessage message);

  /**
   * The end of this turn of the loop is waited for: {@link
   * io.starling.node.replication.ReplicaContext#endTurn} is due then.
   */
  void endTurnSoon();

  /**
   * Makes a record durable, and before it every write that entered the journal until now.
   *
   * @param then runs when both are
   */
  void persist(SegmentRecord record, Runnable then);

  /**
   * Makes a record durable that says no more of the copy than the one before it: no write need be
   * durable for it. Where that is no quicker it is the same as {@link #persist}.
   */
  default void persistAgreement(SegmentRecord record, Runnable then) {
    persist(record, then);
  }

  /**
   * Waits until a write is as durable as an acknowledgement promises: with durability {@code sync}
   * that is on disk, otherwise now, unless the disk is backlogged.
   *
   * @param logPosition of the write, as the journal returned it
   */
  void whenAcknowledgeable(long logPosition, Runnable then);

  /** Whether {@link #whenAcknowledgeable} is certain not to wait just now. */
  default boolean acknowledgesAtOnce() {
    return false;
  }

  /** Waits until everything that entered the journal until now is on disk. */
  void whenLogDurable(Runnable then);

  /** Whether syncs have just become slow. A disk that stays slow says so for a few seconds only. */
  default boolean isDiskBrieflySlow() {
    return false;
  }

  /** Whether so many changes await the disk that writers should wait. */
  default boolean isDiskBacklogged() {
    return false;
  }

  /** The same for the writes of large requests, which must leave room for others. */
  default boolean isDiskBackloggedForBulk() {
    return false;
  }

  /** Opens the copy of a segment, an empty one if there is none on disk. */
  SegmentCopy openCopy(int segment, Version floor);

  /**
   * Makes the file for a copy of which there is none, for a load past the journal ({@link
   * SegmentCopy}).
   *
   * @param expected what is about to come
   * @param then gets it, or what says at its beginning why there is none
   */
  void prepareLoad(int segment, StoreExtent expected, Consumer<PreparedLoad> then);

  /**
   * Makes durable what the store of a segment holds now, journalled or not, and voids what the
   * journal holds of the segment until now.
   *
   * @param then runs when that is so; what is persisted from there on is durable no earlier
   */
  void whenStored(int segment, Runnable then);

  /** Deletes the copy of a segment. */
  void dropCopy(int segment);

  /** Tells of a transition, for the log of the node. */
  void happened(ReplicaEvent event);

  /** What commands need from this node. */
  default CommandServices commandServices() {
    return CommandServices.DEFAULT;
  }
}
