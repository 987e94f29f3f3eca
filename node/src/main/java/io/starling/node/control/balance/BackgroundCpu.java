package io.starling.node.control.balance;

import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.NodeStatus;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/**
 * Processor time that nodes take whatever is asked of their segments: for gossip, garbage, streams,
 * and clients that they answer for others. It makes a node as busy as anything else, and no move
 * takes it away.
 *
 * <p>What counts is the calmest half minute of the last minutes: what compiling, copying and
 * collecting take for a while would move segments for nothing.
 */
final class BackgroundCpu {
  private static final Duration WINDOW = Duration.ofSeconds(30);
  private static final int WINDOWS_MAX = 10;

  /** Before that a process that has just begun still compiles. */
  private static final int WINDOWS_MIN = 4;

  private final TreeMap<NodeId, Course> courses = new TreeMap<>();

  /** Takes what the nodes tell now; about once a second. */
  void observe(List<NodeStatus> statuses, long nowNanos) {
    courses.keySet().retainAll(statuses.stream().map(NodeStatus::nodeId).toList());
    for (NodeStatus status : statuses) {
      Course course = courses.get(status.nodeId());
      if (course == null || course.incarnation != status.stamp().incarnation()) {
        course = new Course(status.stamp().incarnation(), nowNanos);
        courses.put(status.nodeId(), course);
      }
      course.take(status.report().load(), nowNanos);
    }
  }

  /** Of a node; 0 until enough was seen of it. */
  double cores(NodeId node) {
    Course course = courses.get(node);
    return course == null || course.calm.size() < WINDOWS_MIN ? 0 : Collections.min(course.calm);
  }

  /** One process. */
  private static final class Course {
    private final long incarnation;
    private final ArrayDeque<Double> calm = new ArrayDeque<>();
    private long beganNanos;
    private double sum;
    private int samples;

    Course(long incarnation, long nowNanos) {
      this.incarnation = incarnation;
      this.beganNanos = nowNanos;
    }

    void take(LoadReport told, long nowNanos) {
      sum += Math.max(0, told.used().cpu() - told.movable().cpu());
      samples++;
      if (nowNanos - beganNanos >= WINDOW.toNanos()) {
        if (calm.size() == WINDOWS_MAX) {
          calm.removeFirst();
        }
        calm.addLast(sum / samples);
        beganNanos = nowNanos;
        sum = 0;
        samples = 0;
      }
    }
  }
}
