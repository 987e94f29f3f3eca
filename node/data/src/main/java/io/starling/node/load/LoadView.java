package io.starling.node.load;

import io.starling.forecast.shed.Prospect;
import io.starling.forecast.shed.ResourceVector;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Resources;
import java.util.Collection;

/**
 * What nodes tell of their load, in the terms of the rule for load.
 *
 * <p>Presence is not measured but counted: a copy weighs one, the primary role three more. What a
 * node has of it is ten times the share of all that its cores make fair, so that with a fair share
 * it is used to a tenth (see {@link io.starling.forecast.shed.Resource#PRESENCE}).
 */
public final class LoadView {
  private static final double WEIGHT_OF_A_COPY = 1;
  private static final double WEIGHT_OF_A_PRIMARY_ROLE = 3;
  private static final double FAIR_SHARES = 10;

  private final int nodes;
  private final boolean memoryCounts;
  private final boolean diskIoCounts;
  private final double presence;
  private final double cores;

  /**
   * @param reports of the nodes that are there
   * @param memoryCounts whether a node can have too much in its memory
   */
  public LoadView(Collection<NodeReport> reports, boolean memoryCounts) {
    double totalPresence = 0;
    double totalCores = 0;
    boolean allHaveDiskIo = true;
    for (NodeReport report : reports) {
      totalPresence += presence(report);
      totalCores += report.load().capacity().cpu();
      allHaveDiskIo &= report.load().capacity().diskIo() > 0;
    }
    this.nodes = reports.size();
    this.memoryCounts = memoryCounts;
    this.diskIoCounts = allHaveDiskIo;
    this.presence = totalPresence;
    this.cores = totalCores;
  }

  private static double presence(NodeReport report) {
    return WEIGHT_OF_A_COPY * report.holdings().copies()
        + WEIGHT_OF_A_PRIMARY_ROLE * report.holdings().primaries();
  }

  /** What a node can do. Disk I/O is 0, and so ignored, until every node reports it. */
  public ResourceVector capacity(NodeReport report) {
    Resources capacity = report.load().capacity();
    double share = cores > 0 ? capacity.cpu() / cores : 1.0 / nodes;
    double memory = memoryCounts ? capacity.memory() : 0;
    return new ResourceVector(
        capacity.cpu(),
        memory,
        capacity.disk(),
        capacity.network(),
        FAIR_SHARES * presence * share,
        diskIoCounts ? capacity.diskIo() : 0,
        Prospect.NONE);
  }

  /** What a node bears and could be rid of, as it told. */
  public ResourceVector load(NodeReport told) {
    Resources now = told.load().movable();
    return vector(now, presence(told));
  }

  /**
   * What the primary of a segment bears for it; of a backup, which does not know it, what a backup
   * does.
   */
  public static ResourceVector asPrimary(SegmentLoad segment) {
    return vector(segment.ofMinute().here(), WEIGHT_OF_A_COPY + WEIGHT_OF_A_PRIMARY_ROLE);
  }

  /** What a backup of a segment bears for it. */
  public static ResourceVector asBackup(SegmentLoad segment) {
    return vector(segment.ofMinute().asBackup(), WEIGHT_OF_A_COPY);
  }

  /** Reported amounts as a vector without a forecast. */
  public static ResourceVector vector(Resources amounts, double presence) {
    return new ResourceVector(
        amounts.cpu(),
        amounts.memory(),
        amounts.disk(),
        amounts.network(),
        presence,
        amounts.diskIo(),
        Prospect.NONE);
  }
}
