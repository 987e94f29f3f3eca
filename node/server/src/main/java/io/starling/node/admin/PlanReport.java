package io.starling.node.admin;

import io.starling.node.json.Json;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node would shed now.
 *
 * @param node that was asked, 32 hexadecimal digits
 * @param over whether it has reason to shed anything
 * @param standstill why it sheds nothing; empty if it does
 * @param resources that count in the balance, with its load as it is weighed
 * @param moves that it would begin
 * @param filling null unless its memory or disk may fill
 * @param layout the groups, splits and merges of its segments; null from release 0.2.0
 */
public record PlanReport(
    String node,
    boolean over,
    String standstill,
    List<Burden> resources,
    List<PlannedMove> moves,
    @Nullable Filling filling,
    @Nullable List<String> layout) {
  public PlanReport(
      String node,
      boolean over,
      String standstill,
      List<Burden> resources,
      List<PlannedMove> moves,
      @Nullable Filling filling) {
    this(node, over, standstill, resources, moves, filling, List.of());
  }

  /** The plan of a node that is not forecast to fill. */
  public PlanReport(
      String node,
      boolean over,
      String standstill,
      List<Burden> resources,
      List<PlannedMove> moves) {
    this(node, over, standstill, resources, moves, null);
  }

  public PlanReport {
    resources = List.copyOf(resources);
    moves = List.copyOf(moves);
  }

  /**
   * A resource of a node.
   *
   * @param resource cpu (cores), memory, disk (bytes), network, disk-io (bytes a second), or
   *     presence (copies and primary roles as such)
   */
  public record Burden(String resource, double load, double capacity) {}

  /**
   * A move that would be begun.
   *
   * @param copy whether a copy moves; otherwise the primary role alone
   * @param from node that is relieved, 32 hexadecimal digits
   * @param to node that bears it, 32 hexadecimal digits
   * @param bytes that are shipped
   * @param gain by which the potential drops
   * @param cost what that costs, in the same unit
   * @param shift what goes from one to the other; the capacities in it are 0
   * @param startSeconds from now until it would start, if all were begun now
   * @param doneSeconds from now until it would be done, going by how long earlier moves took
   * @param dueSeconds from now until it must be done, because its node comes over its threshold; 0
   *     if there is reason for it already
   */
  public record PlannedMove(
      int segment,
      boolean copy,
      String from,
      String to,
      long bytes,
      double gain,
      double cost,
      List<Burden> shift,
      int startSeconds,
      int doneSeconds,
      int dueSeconds) {
    public PlannedMove {
      shift = List.copyOf(shift);
    }
  }

  /**
   * The probability that the node is full within the horizon of its transfers, and what follows.
   */
  public record Filling(String reason, double probability, long horizonSeconds) {}

  public PlanReport withLayout(List<String> lines) {
    return new PlanReport(node, over, standstill, resources, moves, filling, lines);
  }

  /** As JSON. */
  public String toJson() {
    return Json.write(this);
  }

  /**
   * Reads what {@link #toJson} wrote.
   *
   * @throws IOException if the text is no such report
   */
  public static PlanReport read(String json) throws IOException {
    return Json.read(PlanReport.class, json);
  }
}
