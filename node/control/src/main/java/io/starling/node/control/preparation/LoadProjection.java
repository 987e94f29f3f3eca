package io.starling.node.control.preparation;

import io.starling.node.control.preparation.EventSegment.Cores;
import io.starling.node.events.SlotChange;
import io.starling.node.load.RequestPrices;
import io.starling.node.load.RequestRate;
import io.starling.node.load.SegmentUse;
import io.starling.storage.id.SegmentLayout.Range;
import java.util.List;

/**
 * Projects the present load of segments to the start of an event.
 *
 * @param now the events that are running, and so are in the present load
 * @param then all that will be running
 */
public record LoadProjection(List<SlotChange> now, List<SlotChange> then, RequestPrices prices) {
  /** The CPU load of a segment with these slots at that time. */
  public Cores project(Cores present, List<Range> slots) {
    double factor = factor(then, slots) / factor(now, slots);
    SegmentUse included = prices.use(rate(now, slots));
    SegmentUse added = prices.use(rate(then, slots));
    return new Cores(
        Math.max(0, present.asPrimary() - included.here().cpu()) * factor + added.here().cpu(),
        Math.max(0, present.asBackup() - included.asBackup().cpu()) * factor
            + added.asBackup().cpu());
  }

  /** The reads and writes that come on top of the present ones, in the whole cluster. */
  public RequestRate addedRate() {
    return total(then).beyond(total(now));
  }

  /** As in the forecasts, a factor applies to all of a segment that has any of its slots. */
  private static double factor(List<SlotChange> changes, List<Range> slots) {
    double factor = 1;
    for (SlotChange change : changes) {
      factor = Math.clamp(factor * (change.shareIn(slots) > 0 ? change.factor() : 1), 1e-6, 1e6);
    }
    return factor;
  }

  private static RequestRate rate(List<SlotChange> changes, List<Range> slots) {
    RequestRate rate = RequestRate.NONE;
    for (SlotChange change : changes) {
      rate = rate.plus(change.rate().times(change.shareIn(slots)));
    }
    return rate;
  }

  private static RequestRate total(List<SlotChange> changes) {
    return changes.stream().map(SlotChange::rate).reduce(RequestRate.NONE, RequestRate::plus);
  }
}
