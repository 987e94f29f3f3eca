package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.lease.ReadLeaseMessage.Grant;
import io.starling.node.lease.ReadLeaseMessage.Granted;
import io.starling.node.lease.ReadLeaseMessage.Recalled;
import io.starling.node.lease.ReadLeaseMessage.Returned;
import io.starling.node.shard.ShardOutput;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Backups that answer reads although one condition of their lease does not hold. */
final class BrokenReadLeases {
  private static final int TOO_LONG = 20;

  private BrokenReadLeases() {}

  static Sabotage outlastsItsTime() {
    return granting(
        0,
        it ->
            new Grant(
                it.segment(), it.epoch(), TOO_LONG * it.nanos(), it.required(), it.committed()));
  }

  static Sabotage readsBeforeCatchingUp() {
    return granting(
        0, it -> new Grant(it.segment(), it.epoch(), it.nanos(), Version.ZERO, it.committed()));
  }

  static Sabotage showsUncommitted() {
    return granting(
        0, it -> new Grant(it.segment(), it.epoch(), it.nanos(), it.required(), Long.MAX_VALUE));
  }

  static Sabotage showsExpired() {
    return granting(TimeUnit.HOURS.toMillis(1), UnaryOperator.identity());
  }

  private static Sabotage granting(long earlierMillis, UnaryOperator<Grant> change) {
    return ForwardingOutput.between((self, real) ->
        new ForwardingOutput(real) {
          @Override
          public void send(NodeId to, LeaseMessage message) {
            super.send(
                to,
                message instanceof Granted granted
                    ? new Granted(
                        granted.nonce(),
                        granted.wallMillis() - earlierMillis,
                        granted.grants().stream().map(change).toList())
                    : message);
          }
        });
  }

  /** A recall is answered in the name of a backup that never gets it. */
  static Sabotage keepsRecalled() {
    Map<NodeId, ShardOutput> outputs = new TreeMap<>();
    return ForwardingOutput.between((self, real) -> {
      outputs.put(self, real);
      return new ForwardingOutput(real) {
        @Override
        public void send(NodeId to, LeaseMessage message) {
          if (message instanceof Recalled(long nonce, int segment)) {
            Objects.requireNonNull(outputs.get(to)).send(self, new Returned(nonce, segment));
          } else {
            super.send(to, message);
          }
        }
      };
    });
  }

  static Sabotage passesOwnWrites() {
    return new Sabotage() {
      @Override
      public boolean leaseReadsKeepOrder() {
        return false;
      }
    };
  }
}
