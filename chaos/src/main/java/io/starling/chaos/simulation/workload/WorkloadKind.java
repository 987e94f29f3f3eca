package io.starling.chaos.simulation.workload;

import io.starling.chaos.simulation.check.Invariant;
import io.starling.chaos.simulation.cluster.RunCharacter;
import io.starling.node.routing.Ordering;
import java.util.List;

/** The connection workloads that a run can draw. */
enum WorkloadKind {
  PIPELINED_LISTS,
  JOB_HANDOVER,
  STRICT_PIPELINES,
  STRICT_SPLIT_READS,
  SPLIT_READS,
  TWIN_DEADLINES,
  BLOCKING_QUEUES,
  KEY_PRIORITY,
  SCANS,
  SCRIPTED_TRANSFERS,
  SNAPSHOTS_OF_TRANSFERS,
  DEPENDENT_WRITES,
  STRICT_DEPENDENT_WRITES,
  COMPETING_MSETS,
  CACHING_CLIENTS,
  BROADCASTS,
  EXPIRING_FIELDS,
  /** Only in runs with transfers, and in a third of those. */
  JOB_WAVES,
  /** Only in runs with transfers. The string workload flushes in the others. */
  FLUSHES,
  /** Only in runs with transfers. */
  STABLE_KEYS;

  ConnectionWorkload create(ConnectionWorkload.Setup setup) {
    return switch (this) {
      case PIPELINED_LISTS -> new PipelinedLists(setup);
      case JOB_HANDOVER -> new JobHandover(setup);
      case STRICT_PIPELINES -> new StrictPipelines(setup);
      case STRICT_SPLIT_READS -> new SplitReads(setup, Ordering.STRICT);
      case SPLIT_READS -> new SplitReads(setup, Ordering.DEFAULT);
      case TWIN_DEADLINES -> new TwinDeadlines(setup);
      case BLOCKING_QUEUES -> new BlockingQueues(setup);
      case KEY_PRIORITY -> new KeyPriority(setup);
      case FLUSHES -> new Flushes(setup);
      case STABLE_KEYS -> new StableKeys(setup);
      case DEPENDENT_WRITES -> new DependentWrites(setup, Ordering.DEFAULT);
      case STRICT_DEPENDENT_WRITES -> new DependentWrites(setup, Ordering.STRICT);
      case CACHING_CLIENTS -> new CachingClients(setup);
      case BROADCASTS -> new Broadcasts(setup);
      case EXPIRING_FIELDS -> new ExpiringFields(setup);
      case JOB_WAVES -> new JobWaves(setup);
      case COMPETING_MSETS -> new CompetingMsets(setup);
      case SCANS -> new Scans(setup);
      case SCRIPTED_TRANSFERS -> new ScriptedTransfers(setup);
      case SNAPSHOTS_OF_TRANSFERS -> new SnapshotsOfTransfers(setup);
    };
  }

  /** The invariants that it can report. */
  List<Invariant> invariants() {
    return switch (this) {
      case PIPELINED_LISTS -> List.of(Invariant.I26);
      case JOB_HANDOVER, DEPENDENT_WRITES -> List.of(Invariant.I27);
      case STRICT_PIPELINES, STRICT_DEPENDENT_WRITES -> List.of(Invariant.I28);
      case STRICT_SPLIT_READS -> List.of(Invariant.I26, Invariant.I28);
      case SPLIT_READS -> List.of(Invariant.I26, Invariant.I29);
      case TWIN_DEADLINES -> List.of(Invariant.I30);
      case BLOCKING_QUEUES -> List.of(Invariant.I31, Invariant.I32);
      case KEY_PRIORITY -> List.of(Invariant.I32, Invariant.I33);
      case FLUSHES -> List.of(Invariant.I39);
      case STABLE_KEYS -> List.of(Invariant.I40);
      case CACHING_CLIENTS -> List.of(Invariant.I41);
      case BROADCASTS -> List.of(Invariant.I42);
      case EXPIRING_FIELDS -> List.of(Invariant.I43);
      case JOB_WAVES -> List.of(); // The applications check I22 in other runs too.
      case COMPETING_MSETS -> List.of(Invariant.I44);
      case SCANS -> List.of(Invariant.I34);
      case SCRIPTED_TRANSFERS -> List.of(Invariant.I35);
      case SNAPSHOTS_OF_TRANSFERS -> List.of(Invariant.I36);
    };
  }

  boolean needsTransfers() {
    return this == JOB_WAVES || this == FLUSHES || this == STABLE_KEYS;
  }

  /** Whether it is of use in such a cluster. Nothing is promised of a key that may be evicted. */
  boolean fits(RunCharacter character) {
    boolean severalSegments = character.layout().segmentCount() > 1;
    boolean keepsKeys = !character.memory().evicts();
    return switch (this) {
      case BROADCASTS -> true;
      case JOB_HANDOVER, STRICT_PIPELINES, STRICT_SPLIT_READS, SPLIT_READS, KEY_PRIORITY ->
          keepsKeys && severalSegments;
      case TWIN_DEADLINES -> !character.mayEvict() && severalSegments;
      default -> keepsKeys;
    };
  }
}
