package io.starling.chaos.simulation.cluster;

import io.starling.gossip.membership.Member;
import io.starling.node.command.Command;
import io.starling.node.command.Shortcut;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.quota.MemoryLimit;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.TargetConfiguration;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.SegmentRequest;
import io.starling.node.routing.SegmentRouter;
import io.starling.node.routing.SegmentRouter.ReplyReceiver;
import io.starling.node.shard.Shard;
import io.starling.node.shard.ShardOutput;
import io.starling.node.transaction.TransactionRunner;
import io.starling.node.transaction.proto.TransactionProto.Step;
import io.starling.storage.entry.Write;
import io.starling.storage.id.NodeId;
import io.starling.storage.id.SegmentLayout;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a cluster is broken on purpose; by default not at all. Each method stands where a node meets
 * its surroundings, so that the node itself is the one that is shipped.
 */
public interface Sabotage {
  /** Nothing is broken. */
  Sabotage NONE = new Sabotage() {};

  /** Stands between each shard and its outlets. */
  default ShardOutput outputs(NodeId self, ShardOutput real) {
    return real;
  }

  /** Whether a message gets lost before it reaches the network. */
  default boolean loses(NodeId to, PeerMessage message) {
    return false;
  }

  /** Whether the monotonic clock of a machine goes on while a process is stopped. */
  default boolean clockCountsPauses() {
    return true;
  }

  /** Whom the receiver of a message takes for its sender. */
  default NodeId sender(NodeId from, NodeId to, PeerMessage message) {
    return from;
  }

  /** Where a primary is told to bring its segment. */
  default TargetConfiguration aim(TargetConfiguration meant) {
    return meant;
  }

  /** The members as a node's controller sees them. */
  default List<Member> members(List<Member> real) {
    return real;
  }

  /** The memory limit that a controller knows. */
  default MemoryLimit memoryLimit(MemoryLimit real) {
    return real;
  }

  /** Whether a process knows that one before it may have lent leases. */
  default boolean remembersThatItLent() {
    return true;
  }

  /** Whether a machine that has lost power, or whose disk failed, suspects its copies. */
  default boolean suspectsItself() {
    return true;
  }

  /** Whether a node that learns of its disk's rollback disowns its copies and votes. */
  default boolean disownsRollback() {
    return true;
  }

  /** Whether a node whose wall clock is outvoted uses the majority's time. */
  default boolean followsMajorityTime() {
    return true;
  }

  /** Whether a new process knows that an earlier one has found the wall clock wrong. */
  default boolean remembersWrongClock() {
    return true;
  }

  /** Whether a change reaches its map only after its journal record is synced. */
  default boolean awaitsJournalSync() {
    return true;
  }

  /** Whether a node notices that an entry is not as it was written. */
  default boolean checksEntries() {
    return true;
  }

  /** What a primary makes of a request at which its wall clock shows this time. */
  default SegmentRequest evaluated(SegmentRequest asked, long wallMillis) {
    return asked;
  }

  /**
   * Whether a request is evaluated although the node has refused it.
   *
   * @param client told of it as it would be by the node
   */
  default boolean evaluatesAllTheSame(
      Replica replica, SegmentRequest refused, ReplyReceiver client) {
    return false;
  }

  /** Whether a backup with a read lease looks for earlier requests of the connection first. */
  default boolean leaseReadsKeepOrder() {
    return true;
  }

  /** What a node takes for the request of a client. */
  default SegmentRequest request(SegmentRequest asked) {
    return asked;
  }

  /** What a client is told. */
  default Reply reply(Reply meant) {
    return meant;
  }

  /** Whether a node takes what another one forwards for the request of a client. */
  default boolean forwardsWhatWasForwarded() {
    return false;
  }

  /** Whether a node believes an early answer only if it has acknowledged the write. */
  default boolean checksEarlyAnswers() {
    return true;
  }

  /** Whether a request is sent again whose outcome is unknown. */
  default boolean repeatsWhatMayHaveHappened() {
    return false;
  }

  /** What a serving primary takes a request for. */
  default SegmentRequest servedBy(Replica primary, SegmentRequest asked) {
    return asked;
  }

  /** The shortcut by which a node evaluates a request; null if it has none. */
  default @Nullable Shortcut shortcut(
      @Nullable Shortcut real, Shard shard, SegmentRequest request) {
    return real;
  }

  /** What the sender of a transaction's step takes for its reply. */
  default Reply stepReply(Step step, Reply given) {
    return given;
  }

  /** Stands between a client connection and the node's dispatcher. */
  default SegmentRouter router(SegmentRouter real) {
    return real;
  }

  /** Stands between a client connection and the node's transaction driver. */
  default TransactionRunner runner(TransactionRunner real, SegmentRouter router, int segments) {
    return real;
  }

  /** Whether a connection keeps track of a command, so that later ones can wait for it. */
  default boolean tracksOrderOf(Command command) {
    return true;
  }

  /** The ordering that a connection gets. */
  default Ordering ordering(Ordering asked) {
    return asked;
  }

  /** The feature level by which a node's blocking pops work. */
  default NodeLevel levelOfPops(NodeLevel real) {
    return real;
  }

  /** Whether it shows only where requests are large. */
  default boolean concernsLargeRequests() {
    return false;
  }

  /** Whether only runs with transfers can show the bug. */
  default boolean concernsTransfers() {
    return false;
  }

  /**
   * Whether a primary's dispatcher learns that a request is outgrown, and holds those behind it.
   */
  default boolean reportsOutgrown() {
    return true;
  }

  /** A change of the layout has committed. */
  default void committed(SegmentLayout layout) {}

  /** A node has appended a write to its journal. */
  default void journalled(Write write) {}
}
