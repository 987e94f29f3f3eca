package io.starling.node.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How busy a node is.
 *
 * @param resources cpu, memory, disk, network and disk-io
 * @param loopLagMillis by how much a turn of an event loop came too late in the last seconds, at
 *     most
 * @param p99Millis latency that all but a hundredth of the last seconds' commands kept
 * @param reserveBytes room for segments on their way in
 * @param reserveUsedBytes of them that are granted or filled
 * @param moves under way from it: all, if it was asked itself; otherwise the first few
 * @param moveTotals how many there are in all
 * @param heaviest segments, the heaviest first
 * @param ahead what is foreseen, the nearest moment first
 * @param loops the load of each event loop; empty from releases that do not report it
 */
public record LoadReport(
    List<ResourceReport> resources,
    double loopLagMillis,
    double p99Millis,
    long reserveBytes,
    long reserveUsedBytes,
    List<MoveReport> moves,
    MoveTotals moveTotals,
    List<HeavyReport> heaviest,
    List<AheadReport> ahead,
    List<LoopReport> loops) {
  public LoadReport {
    resources = List.copyOf(resources);
    moves = List.copyOf(moves);
    heaviest = List.copyOf(heaviest);
    ahead = List.copyOf(ahead);
    // The JSON of an earlier release lacks the key.
    loops = loops == null ? List.of() : List.copyOf(loops);
  }

  /** A report without event loops. */
  public LoadReport(
      List<ResourceReport> resources,
      double loopLagMillis,
      double p99Millis,
      long reserveBytes,
      long reserveUsedBytes,
      List<MoveReport> moves,
      MoveTotals moveTotals,
      List<HeavyReport> heaviest,
      List<AheadReport> ahead) {
    this(
        resources,
        loopLagMillis,
        p99Millis,
        reserveBytes,
        reserveUsedBytes,
        moves,
        moveTotals,
        heaviest,
        ahead,
        List.of());
  }

  /** Whether the node has more moves than are listed, because gossip carries only the first few. */
  public boolean omitsMoves() {
    return moveTotals.underWay() + moveTotals.onProbation() > moves.size();
  }

  /** The same with the moves that another report tells of. */
  public LoadReport withMovesOf(LoadReport other) {
    return new LoadReport(
        resources,
        loopLagMillis,
        p99Millis,
        reserveBytes,
        reserveUsedBytes,
        other.moves,
        other.moveTotals,
        heaviest,
        ahead,
        loops);
  }

  /** The same with the totals of the moves, but not their list. */
  public LoadReport withoutMoves() {
    return new LoadReport(
        resources,
        loopLagMillis,
        p99Millis,
        reserveBytes,
        reserveUsedBytes,
        List.of(),
        moveTotals,
        heaviest,
        ahead,
        loops);
  }

  /** How much of a resource is in use, as a fraction; 0 if it was not told. */
  public double utilisation(String resource) {
    return resources.stream()
        .filter(each -> each.resource().equals(resource))
        .mapToDouble(ResourceReport::utilisation)
        .findFirst()
        .orElse(0);
  }

  /** How much of a resource there is; 0 if it was not told. */
  public double capacity(String resource) {
    return resources.stream()
        .filter(each -> each.resource().equals(resource))
        .mapToDouble(ResourceReport::capacity)
        .findFirst()
        .orElse(0);
  }

  /**
   * One of the things that a node can run out of.
   *
   * @param resource cpu (cores), memory, disk (bytes), network or disk-io (bytes a second)
   * @param utilisation the part of the capacity that is used, at most 1; for cpu, at least that of
   *     the busiest loop
   * @param growth of memory and disk; null for other resources, and if the node does not forecast
   */
  public record ResourceReport(
      String resource,
      double used,
      double capacity,
      double utilisation,
      @Nullable GrowthForecast growth) {
    /** A resource without a growth forecast. */
    public ResourceReport(String resource, double used, double capacity, double utilisation) {
      this(resource, used, capacity, utilisation, null);
    }
  }

  /**
   * One event loop.
   *
   * @param utilisation the share that it uses of the CPU that one loop can get
   * @param movable the part of that which is booked to its segments
   */
  public record LoopReport(double utilisation, double movable) {}

  /**
   * What the segments of a node will ask of it at some moment, if they stay there.
   *
   * @param seconds until then
   * @param cpu cores
   * @param network bytes a second
   * @param cpuMost cores that it will hardly exceed
   * @param networkMost bytes a second that it will hardly exceed
   * @param diskIo bytes a second
   * @param diskIoMost upper bound of {@code diskIo}
   */
  public record AheadReport(
      int seconds,
      double cpu,
      double network,
      double cpuMost,
      double networkMost,
      double diskIo,
      double diskIoMost) {}

  /**
   * A move of a segment.
   *
   * @param from node id, 32 hexadecimal digits
   * @param to node id, 32 hexadecimal digits
   * @param cause in lower case
   * @param phase in lower case
   * @param bytesTotal of the copy; 0 if only the primary role moves
   * @param secondsLeft until the copy has arrived, at this rate; null if nothing can be said
   * @param backlog writes that the target has yet to acknowledge
   * @param lastError empty if there was none
   */
  public record MoveReport(
      int segment,
      String from,
      String to,
      String cause,
      String phase,
      long bytesDone,
      long bytesTotal,
      double bytesPerSecond,
      @Nullable Long secondsLeft,
      long backlog,
      int attempts,
      String lastError) {}

  /**
   * The moves of a node in numbers.
   *
   * @param underWay those of {@code moves} included, but for those on probation
   * @param onProbation made lately, so that going back is quick
   * @param done copies that have arrived since the node started
   * @param undone that were begun and came to nothing since then
   * @param paused whether an operator keeps the node from shedding of its own accord
   * @param pace null while the node copies nothing
   */
  public record MoveTotals(
      int underWay,
      int onProbation,
      long done,
      long undone,
      boolean paused,
      @Nullable MovePaceReport pace) {
    /** Of a node that moves nothing. */
    public static final MoveTotals NONE = new MoveTotals(0, 0, 0, 0, false);

    /** Totals without a pace. */
    public MoveTotals(int underWay, int onProbation, long done, long undone, boolean paused) {
      this(underWay, onProbation, done, undone, paused, null);
    }
  }

  /**
   * A segment that takes much of its node.
   *
   * @param primary whether the node is its primary
   * @param cpu cores
   */
  public record HeavyReport(
      int segment,
      boolean primary,
      double cpu,
      double commandsPerSecond,
      double networkBytesPerSecond,
      long bytes) {}
}
