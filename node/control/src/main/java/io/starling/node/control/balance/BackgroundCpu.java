package io.starling.node.control.balance;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Estimates the CPU use of each node that no move can remove: gossip, garbage collection, streams
 * and forwarding.
 *
 * <p>The estimate is the lowest 30-second mean of the last five minutes, so that temporary work
 * causes no moves. It is never more than the node uses now.
 */
final class BackgroundCpu {
  private static final Duration WINDOW = Duration.ofSeconds(30);
  private static final int WINDOWS_MAX = 10;

  /** Before that a process that has just begun still compiles. */
  private static final int WINDOWS_MIN = 4;

  private final PerNode<Course> courses = new PerNode<>();

  /** Takes what the nodes tell now; about once a second. */
  void observe(List<NodeStatus> statuses, long nowNanos) {
    for (NodeStatus status : statuses) {
      Course course = courses.get(status.nodeId());
      if (course == null || course.incarnation != status.stamp().incarnation()) {
        course = new Course(status.stamp().incarnation(), nowNanos);
        courses.put(status.nodeId(), course);
      }
      course.take(status.report().load(), nowNanos);
    }
    courses.forgetAbsent(statuses);
  }

  /** Of a node; 0 until enough was seen of it. */
  double cores(NodeId node) {
    Course course = courses.get(node);
    return course == null ? 0 : Math.min(course.lowest, course.latest);
  }

  /** One process. */
  private static final class Course {
    private final long incarnation;
    private final double[] means = new double[WINDOWS_MAX];
    private int windows;
    private double lowest;
    private double latest;
    private long beganNanos;
    private double sum;
    private int samples;

    Course(long incarnation, long nowNanos) {
      this.incarnation = incarnation;
      this.beganNanos = nowNanos;
    }

    void take(LoadReport reported, long nowNanos) {
      latest = Math.max(0, reported.used().cpu() - reported.movable().cpu());
      sum += latest;
      samples++;
      if (nowNanos - beganNanos >= WINDOW.toNanos()) {
        means[windows++ % WINDOWS_MAX] = sum / samples;
        if (windows >= WINDOWS_MIN) {
          lowest = means[0];
          for (int i = 1; i < Math.min(windows, WINDOWS_MAX); i++) {
            lowest = Math.min(lowest, means[i]);
          }
        }
        beganNanos = nowNanos;
        sum = 0;
        samples = 0;
      }
    }
  }
}
