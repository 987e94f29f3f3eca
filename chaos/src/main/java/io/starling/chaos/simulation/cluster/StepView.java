package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.check.Trace;
import io.starling.node.replication.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Notes in the trace how the nodes stand, for each segment, whenever that has changed: a column a
 * machine, with its epoch and a letter.
 *
 * <pre>
 * P  primary that serves       p  primary that does not
 * m  member                    l  holds a copy and is no member
 * .  knows the segment only    -  does not run, or knows nothing
 * w  behind it: wedged         ?  behind it: suspects its copy
 * </pre>
 */
public final class StepView {
  private final Cluster cluster;
  private final Trace trace;
  private final List<String> shown = new ArrayList<>();

  public StepView(Cluster cluster) {
    this.cluster = cluster;
    this.trace = cluster.witness().trace();
  }

  /** To be called after each step; costs nothing unless the run is recorded. */
  public void look() {
    if (!trace.isRecording()) {
      return;
    }
    for (int segment = 0; segment < cluster.witness().configurations().latest().size(); segment++) {
      String now = line(segment);
      if (shown.size() == segment) {
        shown.add("");
      }
      if (!Objects.equals(shown.set(segment, now), now)) {
        trace.note(cluster.queue().nowNanos(), segment, () -> now);
      }
    }
  }

  private String line(int segment) {
    StringBuilder line = new StringBuilder("     == segment ").append(segment).append(':');
    for (Machine machine : cluster.machines()) {
      Replica replica = cluster.replica(machine.id(), segment);
      line.append("  ").append(replica == null ? "-" : state(replica));
    }
    return line.toString();
  }

  private static String state(Replica replica) {
    char role = replica.copy() == null ? '.' : 'l';
    if (replica.isPrimary()) {
      role = replica.isServing() ? 'P' : 'p';
    } else if (replica.isMember()) {
      role = 'm';
    }
    return role
        + Long.toString(replica.configuration().epoch())
        + (replica.isWedged() ? "w" : "")
        + (replica.marks().suspect() ? "?" : "");
  }
}
