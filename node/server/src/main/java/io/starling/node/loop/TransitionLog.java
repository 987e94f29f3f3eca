package io.starling.node.loop;

import io.starling.node.replication.protocol.ReplicaEvent;
import io.starling.node.replication.protocol.ReplicaEvent.Adopted;
import io.starling.node.replication.protocol.ReplicaEvent.CaughtUp;
import io.starling.node.replication.protocol.ReplicaEvent.Damaged;
import io.starling.node.replication.protocol.ReplicaEvent.HandingOver;
import io.starling.node.replication.protocol.ReplicaEvent.LearnerLost;
import io.starling.node.replication.protocol.ReplicaEvent.Opened;
import io.starling.node.replication.protocol.ReplicaEvent.RampFailed;
import io.starling.node.replication.protocol.ReplicaEvent.ReadsShared;
import io.starling.node.replication.protocol.ReplicaEvent.Sealed;
import io.starling.node.replication.protocol.ReplicaEvent.SteppedDown;
import io.starling.node.replication.protocol.ReplicaEvent.SuccessorOpened;
import io.starling.node.replication.protocol.ReplicaEvent.TakingOver;
import io.starling.node.replication.protocol.ReplicaEvent.Unsealed;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The transitions of a loop's replicas in the log: each one at DEBUG, and at INFO a line for each
 * kind that happened lately, with the number of segments. A node that dies concerns hundreds of
 * segments; an operator wants to read that as one thing.
 *
 * <p>Belongs to its loop.
 */
public final class TransitionLog {
  private static final Logger LOG = LoggerFactory.getLogger(TransitionLog.class);
  private static final int EXAMPLES_MAX = 5;

  private final Map<String, Group> groups = new TreeMap<>();

  /** Transitions of one kind. */
  private static final class Group {
    private final StringBuilder examples = new StringBuilder();
    private int count;

    void add(ReplicaEvent event) {
      if (count++ < EXAMPLES_MAX) {
        examples.append(' ').append(event.segment()).append('@').append(event.epoch());
      }
    }
  }

  /** Logs an event, or adds it to the next summary line. */
  public void note(ReplicaEvent event) {
    int segment = event.segment();
    long epoch = event.epoch();
    switch (event) {
      case Adopted e -> LOG.debug("Adopted {}", e.configuration());
      case Opened e -> group("opened as primary", event);
      case TakingOver e ->
          group(
              "starting failover: primary " + e.silentPrimary() + " stopped renewing its lease",
              event);
      case SteppedDown e -> group("stepped down as primary", event);
      case LearnerLost e ->
          LOG.info(
              "Segment {} epoch {}: learner {} is full or cannot keep up with writes",
              segment,
              epoch,
              e.node());
      case CaughtUp e -> LOG.debug("Segment {} epoch {}: {} is in sync", segment, epoch, e.node());
      case Sealed e -> LOG.debug("Segment {} epoch {}: sealed", segment, epoch);
      case Unsealed e ->
          group("reopened: pending writes did not drain before the handover timeout", event);
      case SuccessorOpened e ->
          LOG.debug("Segment {} epoch {}: new primary is serving", segment, epoch);
      case HandingOver e -> group("handing over to " + e.nextPrimary(), event);
      case ReadsShared e ->
          LOG.debug(
              "Segment {} epoch {}: {} serves {}% of reads", segment, epoch, e.with(), e.percent());
      case RampFailed e ->
          LOG.warn(
              "Segment {} epoch {}: handover to {} cancelled: {}",
              segment,
              epoch,
              e.newcomer(),
              e.why());
      case ReplicaEvent.MostCopiesLost e ->
          LOG.error(
              "Segment {} lost a majority of its replicas and is reopening from the rest;"
                  + " writes held only by the lost replicas are lost",
              segment);
      case ReplicaEvent.OpenedIncomplete e ->
          LOG.atLevel(e.dropped() > 0 ? Level.ERROR : Level.WARN)
              .log(
                  "Segment {} is reopening from incomplete replicas; dropped {} broken value(s) {}",
                  segment,
                  e.dropped(),
                  e.keys());
      case Damaged e -> LOG.warn("Segment {} epoch {}: {}", segment, epoch, e.what());
    }
  }

  private void group(String kind, ReplicaEvent event) {
    LOG.debug("Segment {} epoch {}: {}", event.segment(), event.epoch(), kind);
    groups.computeIfAbsent(kind, _ -> new Group()).add(event);
  }

  /** Writes what has gathered; to be called a few times a second. */
  void flush() {
    groups.forEach((kind, group) ->
        LOG.info(
            "{} segment(s) {} (segment@epoch:{}{})",
            group.count,
            kind,
            group.examples,
            group.count > EXAMPLES_MAX ? " ..." : ""));
    groups.clear();
  }
}
