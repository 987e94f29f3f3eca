/**
 * One replica of one segment: the state machine that executes commands as the primary, holds a copy
 * as a backup, takes over when the primary fails, and catches up after an absence
 * (docs/design/replication.md).
 *
 * <p>Start at {@link io.starling.node.replication.Replica}, which passes every input to its current
 * {@code Role}. A role lasts for one epoch at most:
 *
 * <pre>
 * Follower       holds a copy, or waits for one; takes over when the primary's lease has expired
 * EpochRecovery  the new primary collects the copies of a majority and merges them
 * Leader         the primary brings a majority in sync, then serves
 * </pre>
 *
 * <p>Only the classes that choose or change the role hold the {@code Replica}. The parts of a role
 * hold its {@code ReplicaState}. Expiry and purges ({@code node.cleanup}), eviction ({@code
 * node.eviction}) and watches ({@code node.observers}) declare interfaces, which this package
 * implements.
 *
 * <p>Thread rule: a replica belongs to the loop of its segment. It has no clock, disk, socket or
 * random source of its own; all goes through {@link io.starling.node.replication.ReplicaContext}.
 */
@NullMarked
package io.starling.node.replication;

import org.jspecify.annotations.NullMarked;
