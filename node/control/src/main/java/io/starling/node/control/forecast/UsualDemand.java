package io.starling.node.control.forecast;

import io.starling.forecast.history.LoadHistory;
import io.starling.forecast.history.Resolution;
import io.starling.forecast.history.SegmentQuantity;
import io.starling.node.load.Demand;
import io.starling.node.load.WorkCost;

/**
 * What a segment's commands are like: how many write, and how many bytes they bring and take. As in
 * the last hour; the two days before count for little, and decide where there was nothing since. An
 * imported log has no bytes, and does not tell reads from writes, so it counts only where nothing
 * was measured.
 */
record UsualDemand(Demand ofOneCommand) {
  private static final double WEIGHT_OF_THE_PAST = 0.01;
  private static final double WEIGHT_OF_A_LOG = 1e-6;
  private static final int PAST_HOURS = 48;

  /** Of a history that is not empty. */
  static UsualDemand of(LoadHistory<SegmentQuantity> history) {
    double reads = weighed(history, SegmentQuantity.READS);
    double writes = weighed(history, SegmentQuantity.WRITES);
    double turnedAway = weighed(history, SegmentQuantity.TURNED_AWAY);
    double commands = reads + writes + turnedAway;
    if (commands <= 0) {
      return new UsualDemand(new Demand(1, 0, 0, 0, 0, 0, 0));
    }
    double bytesIn = weighed(history, SegmentQuantity.BYTES_IN);
    double bytesOut = weighed(history, SegmentQuantity.BYTES_OUT);
    double bytesWritten = writes > 0 ? bytesIn : 0;
    Demand plain = new Demand(reads, writes, 0, turnedAway, bytesIn, bytesOut, bytesWritten);
    return new UsualDemand(
        WorkCost.restore(plain, weighed(history, SegmentQuantity.PROCESSOR_SECONDS))
            .times(1 / commands));
  }

  private static double weighed(LoadHistory<SegmentQuantity> history, SegmentQuantity quantity) {
    long lastHour = history.lastCell(Resolution.HOUR);
    double sum = 0;
    for (long hour = lastHour - PAST_HOURS; hour < lastHour - 1; hour++) {
      sum += WEIGHT_OF_THE_PAST * amount(history, Resolution.HOUR, quantity, hour);
    }
    long minute = Resolution.MINUTE.cellAt(Resolution.HOUR.startMillis(lastHour - 1));
    for (; minute <= history.lastCell(Resolution.MINUTE); minute++) {
      sum += amount(history, Resolution.MINUTE, quantity, minute);
    }
    return sum;
  }

  private static double amount(
      LoadHistory<SegmentQuantity> history, Resolution step, SegmentQuantity quantity, long cell) {
    boolean measured =
        history.amount(step, SegmentQuantity.BYTES_IN, cell)
                + history.amount(step, SegmentQuantity.BYTES_OUT, cell)
            > 0;
    return (measured ? 1 : WEIGHT_OF_A_LOG) * history.amount(step, quantity, cell);
  }

  /** So many such commands a second. */
  Demand times(double commandsPerSecond) {
    return ofOneCommand.times(commandsPerSecond);
  }
}
