package io.starling.chaos.simulation.check;

import io.starling.antientropy.sync.SyncFailure;
import io.starling.antientropy.sync.SyncMessage;
import io.starling.gossip.agreement.AgreementMessage;
import io.starling.gossip.status.Ailment;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.control.migration.DeclineReason;
import io.starling.node.control.migration.MigrationMessage;
import io.starling.node.control.migration.MoveEvent;
import io.starling.node.lease.LeaseMessage;
import io.starling.node.quota.Shortage;
import io.starling.node.replication.protocol.Evaluation;
import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaMessage;
import io.starling.node.replication.protocol.ReplicaMessage.LearnerReport;
import io.starling.node.replication.protocol.ShortcutOutcome;
import io.starling.node.routing.ForwardMessage;
import io.starling.node.transaction.StepStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How often each thing that can happen between nodes has happened: each kind of message, transition
 * and refusal. What never happens in many runs is not tested by them.
 */
public final class Coverage {
  /** Sealed types, of which each kind counts, and enums, of which each constant does. */
  private static final List<Class<?>> KINDS =
      List.of(
          AgreementMessage.class,
          LeaseMessage.class,
          ReplicaMessage.class,
          LearnerReport.State.class,
          Shortage.class,
          SyncMessage.class,
          SyncFailure.class,
          MigrationMessage.class,
          DeclineReason.class,
          MoveEvent.class,
          Ailment.class,
          ReplicaEvent.class,
          Evaluation.Reason.class,
          ShortcutOutcome.class,
          ForwardMessage.class,
          StepStatus.class,
          Observation.class,
          LargeEvent.class);

  /** What a replica may answer; the other codes are those of the ports for clients. */
  private static final List<ErrorCode> REFUSALS =
      List.of(
          ErrorCode.UNKNOWN,
          ErrorCode.BUSY,
          ErrorCode.NOREPLICAS,
          ErrorCode.DISKFULL,
          ErrorCode.OOM,
          ErrorCode.ERR);

  private final LinkedHashMap<Object, long[]> counts = new LinkedHashMap<>();

  /** Something happened: a constant of an enum, or a value whose type says what. */
  public void happened(Object what) {
    Object kind = what instanceof Enum<?> ? what : what.getClass();
    counts.computeIfAbsent(kind, _ -> new long[1])[0]++;
  }

  /** How often each thing has happened, by name; 0 for what never has. */
  public SortedMap<String, Long> counted() {
    TreeMap<String, Long> counted = new TreeMap<>();
    KINDS.forEach(kind -> addAll(kind, kind.getSimpleName(), counted));
    if (count(TransferEvent.LAYOUT_CHANGED) > 0) {
      addAll(TransferEvent.class, TransferEvent.class.getSimpleName(), counted);
    }
    REFUSALS.forEach(code -> counted.put("Reply " + code, count(code)));
    return counted;
  }

  private void addAll(Class<?> kind, String family, SortedMap<String, Long> counted) {
    if (kind.isEnum()) {
      for (Object constant : kind.getEnumConstants()) {
        counted.put(family + " " + constant, count(constant));
      }
    } else if (kind.isSealed()) {
      for (Class<?> permitted : kind.getPermittedSubclasses()) {
        addAll(permitted, family, counted);
      }
    } else {
      counted.put(family + " " + kind.getSimpleName(), count(kind));
    }
  }

  private long count(Object kind) {
    long[] count = counts.get(kind);
    return count == null ? 0 : count[0];
  }
}
