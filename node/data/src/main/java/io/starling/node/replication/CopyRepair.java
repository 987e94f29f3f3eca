package io.starling.node.replication;

import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.replication.protocol.MoveProgress;
import io.starling.node.replication.protocol.MoveProgress.Newcomer;
import io.starling.node.replication.protocol.ReplicaMessage.EntryReply;
import io.starling.storage.id.NodeId;
import java.util.Optional;

/**
 * Repairs the {@link CopyDamage} of a replica in the way that its role allows
 * (docs/design/anti-entropy.md). A suspect copy counts in no majority until it is synchronised.
 *
 * <pre>
 * intact  -> damaged: a read, a scan or a scrub found something that differs from what was written
 * damaged -> intact:  on an open primary: other replicas sent the entries ({@link EntryRepair})
 * damaged -> suspect: on any other replica, once the mark is on disk
 * suspect -> intact:  the damaged entries were removed, or all entries if the store failed, and
 *                     the copy was synchronised with the primary
 * </pre>
 *
 * A primary that cannot get its entries back resigns, if the others can go on without it. Until
 * then it refuses the commands that need a damaged entry.
 */
final class CopyRepair {
  private final Replica replica;
  private final CopyDamage damage;
  private final LocalCopy local;

  /** Whether the suspect mark is on its way to the disk. */
  private boolean marking;

  CopyRepair(Replica replica) {
    this.replica = replica;
    this.damage = replica.state().damage();
    this.local = replica.state().local();
  }

  /** Takes the next step of a repair, if one is needed. Must not be called during a scan. */
  void tick() {
    if (!damage.exists() || marking) {
      return;
    }
    Optional<Leader> leader = replica.leader();
    if (leader.isPresent() && leader.get().isOpen()) {
      damage.tryRun(() -> repairAsPrimary(leader.get()));
      return;
    }
    if (leader.isPresent()) {
      replica.restartRecovery();
    }
    marking = true;
    DurableRecord record = replica.state().record();
    if (damage.isTotal()) {
      record.markLost(() -> marked(this::replaceCopy));
    } else {
      record.markDamaged(() -> marked(this::removeDamagedEntries));
    }
  }

  /** Another replica has answered this primary's request for an entry. */
  void receive(NodeId from, EntryReply answer) {
    damage.receive(from, answer);
    tick();
  }

  private void repairAsPrimary(Leader leader) {
    if (damage.requestEntries(leader.learners()) || !damage.exists()) {
      return;
    }
    if (!damage.isTotal() && !damage.hasDamagedKeys() && isTheOnlyCopy()) {
      damage.acceptLoss();
    } else {
      leader.resign();
    }
  }

  private boolean isTheOnlyCopy() {
    MoveProgress progress = replica.moveProgress();
    return replica.configuration().members().size() == 1
        && (progress == null || progress.newcomers().stream().noneMatch(Newcomer::inSync));
  }

  private void marked(Runnable repair) {
    marking = false;
    if (replica.leader().isPresent() && !replica.isOpen()) {
      // The merge ended before the mark was on disk, so it includes the damage.
      replica.restartRecovery();
    }
    if (replica.leader().isEmpty()) {
      damage.tryRun(repair);
    }
  }

  private void replaceCopy() {
    if (damage.isTotal()) {
      local.replace();
      local.repaired();
    }
  }

  private void removeDamagedEntries() {
    SegmentCopy copy = local.get();
    if (copy == null) {
      damage.copyDropped(); // Damage found during the drop does not concern the next copy.
    } else if (damage.removeFrom(copy)) {
      local.repaired();
    }
  }
}
