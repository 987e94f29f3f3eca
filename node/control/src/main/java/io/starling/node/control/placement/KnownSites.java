package io.starling.node.control.placement;

import io.starling.forecast.shed.Site;
import io.starling.gossip.membership.Member;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the placement of copies must know of nodes: zones, sizes, and which of them are full. Used
 * by one thread.
 */
public final class KnownSites {
  /** Of a disk; what is left is for what is there already. */
  private static final double FULL = 0.95;

  /** Of a disk; who was full takes copies again below that, or one that goes would come back. */
  private static final double ROOM_AGAIN = 0.9;

  /** Of the memory: who was full has room again when so much is free, and not at each deletion. */
  private static final double FREE_AGAIN = 0.05;

  private final TreeSet<NodeId> full = new TreeSet<>();
  private final TreeSet<NodeId> fullDisks = new TreeSet<>();

  /**
   * Of all that are there.
   *
   * @param statuses what they told last; a node that has not told yet is taken for as large as the
   *     largest, so that what is chosen does not change when it does
   * @param refuses whether nodes refuse writes when their memory is full
   */
  public SortedMap<NodeId, Site> of(
      List<Member> members, List<NodeStatus> statuses, boolean refuses) {
    TreeMap<NodeId, NodeReport> told = new TreeMap<>();
    statuses.forEach(status -> told.put(status.nodeId(), status.report()));
    double largest = told.values().stream().mapToDouble(KnownSites::cores).max().orElse(0);
    TreeMap<NodeId, Site> sites = new TreeMap<>();
    for (Member member : members) {
      NodeReport report = told.get(member.nodeId());
      sites.put(
          member.nodeId(),
          new Site(
              member.zone(),
              size(report, largest),
              report == null || hasRoom(member.nodeId(), report),
              !refuses || report == null || hasMemory(member.nodeId(), report)));
    }
    return sites;
  }

  private boolean hasMemory(NodeId node, NodeReport report) {
    double needed = full.contains(node) ? FREE_AGAIN * report.load().capacity().memory() : 0;
    boolean has = memoryLeft(report) > needed;
    boolean _ = has ? full.remove(node) : full.add(node);
    return has;
  }

  /** Bytes of copies that a node can take and go on taking writes; not above 0 if it is full. */
  public static double memoryLeft(NodeReport report) {
    return MoveGuard.roomAt(report.load().used().memory(), report.load().capacity().memory());
  }

  private static double cores(NodeReport report) {
    return report.load().capacity().cpu();
  }

  private static double size(@Nullable NodeReport report, double largest) {
    double cores = report == null ? largest : cores(report);
    return cores > 0 ? cores : 1;
  }

  /**
   * Memory is another question: a cache is always full. A capacity below what others have put on
   * the same disk is a limit that an operator has set to the copies.
   */
  private boolean hasRoom(NodeId node, NodeReport report) {
    double capacity = report.load().capacity().disk();
    if (capacity <= 0) {
      return true;
    }
    double used = report.load().used().disk();
    boolean ofWholeDisk = used <= capacity;
    double counted = ofWholeDisk ? used : (double) report.holdings().usedBytes();
    boolean has = counted < (fullDisks.contains(node) ? ROOM_AGAIN : FULL) * capacity;
    boolean _ = has ? fullDisks.remove(node) : fullDisks.add(node);
    return has;
  }
}
