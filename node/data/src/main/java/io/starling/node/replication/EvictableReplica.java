package io.starling.node.replication;

import com.google.protobuf.ByteString;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.cleanup.RemovalWriter;
import io.starling.node.eviction.EvictableSegment;
import io.starling.node.replication.protocol.ReplicaMessage.EvictionWanted;
import io.starling.node.replication.protocol.ReplicaMessage.KeysUsed;
import io.starling.node.replication.protocol.ReplicaOutput;
import io.starling.storage.id.FeatureLevel;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A replica as eviction sees it, whatever its current role. */
final class EvictableReplica implements EvictableSegment {
  private final Replica replica;
  private final ReplicaState state;
  private final ReplicaOutput output;

  EvictableReplica(Replica replica, ReplicaOutput output) {
    this.replica = replica;
    this.state = replica.state();
    this.output = output;
  }

  @Override
  public Configuration configuration() {
    return state.configuration();
  }

  @Override
  public boolean isPrimary() {
    return state.isPrimary();
  }

  @Override
  public @Nullable SegmentCopy memberCopy() {
    SegmentCopy copy = state.copy();
    return copy != null && state.isMember() ? copy : null;
  }

  @Override
  public boolean mayEvict() {
    return replica.role() instanceof Leader leader && leader.mayEvict();
  }

  @Override
  public RemovalWriter writer() {
    return replica.leader().orElseThrow().stream();
  }

  @Override
  public long queuedRemovalBytes() {
    return replica.role() instanceof Leader leader ? leader.stream().queuedRemovalBytes() : 0;
  }

  @Override
  public void requestEviction(long bytes) {
    Configuration known = state.configuration();
    output.send(known.primary(), new EvictionWanted(known.segment(), known.epoch(), bytes));
  }

  @Override
  public void reportUse(ByteString reads, ByteString sketchPart) {
    Configuration known = state.configuration();
    if (known.featureLevel() >= FeatureLevel.RESTORABLE) {
      output.send(known.primary(), new KeysUsed(known.segment(), known.epoch(), reads, sketchPart));
    }
  }

  @Override
  public void wake() {
    state.wake();
  }

  @Override
  public void tryRun(Runnable step) {
    state.damage().tryRun(step);
  }

  @Override
  public <T> Optional<T> tryRead(Supplier<T> read) {
    return state.damage().tryRead(read);
  }
}
