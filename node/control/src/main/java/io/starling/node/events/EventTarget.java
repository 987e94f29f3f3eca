package io.starling.node.events;

import io.starling.storage.id.HashSlot;
import io.starling.storage.id.NodeId;

/** What an event applies to. */
public sealed interface EventTarget {
  /** Distinguishes events of the same name and start time. Slot ranges replace each other. */
  String identity();

  /** The load of an inclusive range of hash slots changes. */
  record Slots(int first, int last) implements EventTarget {
    public static final Slots ALL = new Slots(0, HashSlot.COUNT - 1);

    public Slots {
      if (first < 0 || last >= HashSlot.COUNT || first > last) {
        throw new IllegalArgumentException(
            "invalid slot range %d to %d: must be ascending and within 0 to %d"
                .formatted(first, last, HashSlot.COUNT - 1));
      }
    }

    @Override
    public String identity() {
      return "";
    }

    /** The share of these slots that lie in another inclusive range. */
    double shareIn(int firstSlot, int lastSlot) {
      int common = Math.min(last, lastSlot) - Math.max(first, firstSlot) + 1;
      return Math.max(0, common) / (last - first + 1.0);
    }

    boolean overlaps(int firstSlot, int lastSlot) {
      return first <= lastSlot && last >= firstSlot;
    }
  }

  /** A node is out of service. */
  record Maintenance(NodeId node) implements EventTarget {
    @Override
    public String identity() {
      return "node " + node.toHex();
    }
  }

  /** The load of the keys with one value of a key dimension changes. */
  record Dimension(String name, String value) implements EventTarget {
    private static final int LENGTH_MAX = 256;

    public Dimension {
      if (name.isEmpty()
          || value.isEmpty()
          || Math.max(name.length(), value.length()) > LENGTH_MAX) {
        throw new IllegalArgumentException(
            "a dimension and its value must each have 1 to " + LENGTH_MAX + " characters");
      }
    }

    @Override
    public String identity() {
      return "dimension " + name + "=" + value;
    }
  }
}
