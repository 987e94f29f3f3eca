package io.starling.node.load;

import io.starling.gossip.status.Resources;

/**
 * What further reads and writes of small values cost a node. It needs no measurement of their
 * segment, and so prices load on segments that are idle.
 *
 * @param costFactor the marginal CPU cost of work, as a multiple of the typical cost
 * @param writeAmplification the bytes that reach the disk for each byte written
 */
public record RequestPrices(double costFactor, double writeAmplification) {
  /** Before anything is measured. */
  public static final RequestPrices TYPICAL = new RequestPrices(1, WriteAmplification.NOMINAL);

  /** A value of 100 bytes, with its key and the protocol. */
  private static final double COMMAND_BYTES = 150;

  static RequestPrices measured(WorkCost cost, WriteAmplification amplification) {
    Demand read = demand(new RequestRate(1, 0));
    return new RequestPrices(
        cost.cores(read)
            * cost.marginalShare(read)
            / WorkCost.work(read, /* primary= */ true).here(),
        amplification.marginalFactor());
  }

  /** What a rate takes of its segment's primary, and of each backup. */
  public SegmentUse use(RequestRate rate) {
    Demand demand = demand(rate);
    SegmentWork work = WorkCost.work(demand, /* primary= */ true);
    double diskIo = writeAmplification * demand.bytesWritten();
    return new SegmentUse(
        demand,
        new Resources(costFactor * work.here(), 0, 0, demand.networkBytes(), diskIo),
        new Resources(costFactor * work.asBackup(), 0, 0, demand.bytesWritten(), diskIo));
  }

  /** What a rate takes of all copies together. */
  public Resources total(RequestRate rate, int replicas) {
    SegmentUse use = use(rate);
    return plus(use.here(), use.asBackup(), replicas - 1);
  }

  /** A segment's use with that of a further rate, in the role that this node has. */
  SegmentUse addTo(SegmentUse present, RequestRate rate, boolean primary) {
    if (rate.isNone()) {
      return present;
    }
    SegmentUse added = use(rate);
    return new SegmentUse(
        present.demand(),
        plus(present.here(), primary ? added.here() : added.asBackup(), 1),
        plus(present.asBackup(), added.asBackup(), 1));
  }

  private static Resources plus(Resources base, Resources rates, double times) {
    return new Resources(
        base.cpu() + times * rates.cpu(),
        base.memory(),
        base.disk(),
        base.network() + times * rates.network(),
        base.diskIo() + times * rates.diskIo());
  }

  private static Demand demand(RequestRate rate) {
    double written = COMMAND_BYTES * rate.writes();
    return new Demand(
        rate.reads(), rate.writes(), 0, 0, written, COMMAND_BYTES * rate.reads(), written);
  }
}
