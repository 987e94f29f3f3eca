package io.starling.node.events;

import io.starling.node.events.EventTarget.Slots;
import io.starling.node.load.RequestRate;
import io.starling.storage.id.SegmentLayout.Range;
import java.util.List;

/** What a running event does to its slots: it multiplies their load, and then adds a rate. */
public record SlotChange(Slots slots, double factor, RequestRate rate) {
  /** The share of its slots that lie in some ranges, from 0 to 1. */
  public double shareIn(List<Range> ranges) {
    double share = 0;
    for (Range range : ranges) {
      share += slots.shareIn(range.first(), range.end() - 1);
    }
    return share;
  }
}
