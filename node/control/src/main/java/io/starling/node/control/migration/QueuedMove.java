package io.starling.node.control.migration;

import io.starling.gossip.agreement.Configuration;
import io.starling.storage.id.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A move that waits for the {@link MoveWindow}.
 *
 * @param load the work that its segment causes here
 * @param urgent whether it ends the queue, so that waiting for that would be futile
 * @param late whether it should come after those of other nodes
 * @param failures of its earlier attempts
 * @param work in bytes to copy
 */
record QueuedMove(
    Configuration from,
    MigrationRequest request,
    double load,
    boolean urgent,
    boolean late,
    int failures,
    double work) {

  /**
   * The most load for each byte first, so that the first moves relieve most. Those that keep being
   * declined must not take every turn.
   */
  static final Comparator<QueuedMove> ORDER =
      Comparator.<QueuedMove, Boolean>comparing(move -> !move.urgent)
          .thenComparingInt(QueuedMove::failures)
          .thenComparingDouble(move -> -move.relief() / move.work())
          .thenComparingInt(QueuedMove::segment);

  /** A primary does about three times the work of a backup. */
  private static final double BACKUP_SHARE = 1.0 / 3;

  /** Computes the work once, since each round sorts all waiting moves by it. */
  QueuedMove(
      Configuration from,
      MigrationRequest request,
      double load,
      boolean urgent,
      boolean late,
      int failures) {
    this(from, request, load, urgent, late, failures, workOf(from, request));
  }

  private static double workOf(Configuration from, MigrationRequest request) {
    return MigrationRequest.FIXED_BYTES
        + (double) request.bytes() * newcomers(from, request).size();
  }

  private static List<NodeId> newcomers(Configuration from, MigrationRequest request) {
    return request.placement().members().stream().filter(node -> !from.hasMember(node)).toList();
  }

  int segment() {
    return from.segment();
  }

  List<NodeId> newcomers() {
    return newcomers(from, request);
  }

  /** The nodes that get a copy, or else the member that gets the role. */
  List<NodeId> targets() {
    List<NodeId> newcomers = newcomers();
    return newcomers.isEmpty() ? List.of(request.placement().primary()) : newcomers;
  }

  /** The present members and the targets. */
  List<NodeId> involved() {
    return Stream.concat(from.members().stream(), newcomers().stream()).toList();
  }

  private double relief() {
    return request.placement().primary().equals(from.primary()) ? BACKUP_SHARE * load : load;
  }
}
