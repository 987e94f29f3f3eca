package io.starling.node.admin;

import java.util.List;

/**
 * How many nodes the cluster needs: for people, and for programs that add and remove nodes.
 *
 * @param nodes there are
 * @param wanted to have now, so that there are enough until the nearest moment that is foreseen
 * @param needs the present first
 */
public record ScaleReport(int nodes, int wanted, List<NeedReport> needs) {

  public ScaleReport {
    needs = List.copyOf(needs);
  }

  /**
   * What is needed at a moment.
   *
   * @param seconds from now
   * @param expected nodes for what is expected
   * @param enough nodes for what will hardly be exceeded
   * @param scarcest what they would run out of first: cpu, memory, disk or network
   */
  public record NeedReport(int seconds, int expected, int enough, String scarcest) {}

  /** As JSON. */
  public String toJson() {
    return StatusJson.write(this);
  }
}
