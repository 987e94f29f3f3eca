package io.starling.node.control.balance;

import io.starling.forecast.shed.OverloadRisk;
import io.starling.forecast.shed.Resource;
import io.starling.forecast.shed.Trigger;
import io.starling.storage.id.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.OptionalInt;

/** Why a decision was made, in one sentence for operators. It never contains users' text. */
public record Reason(Kind kind, String sentence) {
  /** For entries that report an outcome, and those stored by earlier releases. */
  public static final Reason NONE = new Reason(Kind.NOTE, "");

  static final Reason OPERATOR = new Reason(Kind.OPERATOR, "An operator requested it.");

  /** The categories of reasons. Their labels are stored and are part of the admin API. */
  public enum Kind {
    FORECAST,
    LOAD,
    BALANCE,
    REPAIR,
    DRAIN,
    MAINTENANCE,
    EVACUATION,
    SHUTDOWN,
    OPERATOR,
    ROLLBACK,
    LAYOUT,
    NOTE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** An unknown label, such as one of a later release, is read as a note. */
    public static Kind ofLabel(String label) {
      return Arrays.stream(values())
          .filter(kind -> kind.label().equals(label))
          .findFirst()
          .orElse(NOTE);
    }
  }

  /** Describes the risk of overload for which a node sheds load. */
  static Reason of(NodeId node, OverloadRisk risk) {
    boolean present = risk.horizon().isZero();
    String used = percent(risk.utilisation());
    return new Reason(
        present ? Kind.LOAD : Kind.FORECAST,
        "%s on node %s %s; the probability of exceeding the %s threshold is %d%%."
            .formatted(
                name(risk.resource()),
                node,
                present
                    ? "is at " + used
                    : "is forecast to reach " + used + " within " + time(risk.horizon()),
                percent(risk.threshold()),
                Math.round(100 * risk.probability())));
  }

  static Reason ofSaturation(NodeId node, OptionalInt loop) {
    String where = loop.isPresent() ? "Event loop " + loop.getAsInt() + " on node " : "Node ";
    return new Reason(Kind.LOAD, where + node + " is at its CPU limit, and requests are waiting.");
  }

  static Reason ofLoop(NodeId node, int loop, double utilisation, double threshold) {
    return new Reason(
        Kind.LOAD,
        "Event loop %d on node %s is at %s, over the %s threshold."
            .formatted(loop, node, percent(utilisation), percent(threshold)));
  }

  /** Describes a surge that a node shares although it is forecast to stay below its threshold. */
  static Reason ofSurge(NodeId node, double utilisation, Duration horizon) {
    return new Reason(
        Kind.FORECAST,
        "CPU load on node %s is forecast to jump to %s within %s, which is more than its share."
            .formatted(node, percent(utilisation), time(horizon)));
  }

  /** Describes why a node evens out its load. */
  static Reason of(NodeId node, Trigger trigger) {
    String subject = name(trigger.resource()) + " on node " + node;
    String used = percent(trigger.utilisation());
    String limit = percent(trigger.limit());
    return switch (trigger.cause()) {
      case FORECAST ->
          new Reason(
              Kind.FORECAST,
              "%s is forecast to reach %s, over the %s threshold.".formatted(subject, used, limit));
      case NODE_THRESHOLD ->
          new Reason(
              Kind.LOAD, "%s is at %s, over the %s threshold.".formatted(subject, used, limit));
      case SEGMENT_THRESHOLD ->
          new Reason(
              Kind.LOAD,
              "%s is at %s, and one segment exceeds the %s segment threshold."
                  .formatted(subject, used, limit));
      case IMBALANCE ->
          new Reason(
              Kind.BALANCE,
              trigger.resource() == Resource.PRESENCE
                  ? "Counting copies and primary roles, node %s carries %s more than the cluster average."
                      .formatted(node, percent(trigger.utilisation() / trigger.limit() - 1))
                  : "%s is at %s, while the average node is %s utilised."
                      .formatted(subject, used, limit));
    };
  }

  private static String name(Resource resource) {
    return switch (resource) {
      case CPU -> "CPU load";
      case MEMORY -> "Memory use";
      case DISK -> "Disk use";
      case NETWORK -> "Network load";
      case DISK_IO -> "Disk I/O";
      case PRESENCE -> "The weighted segment count";
    };
  }

  static String percent(double fraction) {
    long tenths = Math.round(1000 * fraction);
    return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + "%";
  }

  public static String time(Duration duration) {
    return duration.toSeconds() < 120
        ? duration.toSeconds() + " s"
        : Math.round(duration.toSeconds() / 60.0) + " min";
  }
}
