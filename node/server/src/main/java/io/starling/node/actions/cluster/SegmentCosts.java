package io.starling.node.actions.cluster;

import io.starling.node.control.LoadMonitor;
import io.starling.node.load.RequestPrices;
import io.starling.node.load.SegmentLoad;
import java.util.List;

/**
 * The size and CPU load of the segments that one node leads. The lists are parallel.
 *
 * @param primaryMicros CPU time a second on this node, in microseconds
 * @param backupMicros the same on each backup
 * @param prices of further requests on this node
 */
public record SegmentCosts(
    List<Integer> segments,
    List<Long> bytes,
    List<Long> primaryMicros,
    List<Long> backupMicros,
    RequestPrices prices) {

  static SegmentCosts of(LoadMonitor monitor) {
    List<SegmentLoad> led =
        monitor.load().segments().stream().filter(SegmentLoad::primary).toList();
    return new SegmentCosts(
        led.stream().map(SegmentLoad::segment).toList(),
        led.stream().map(SegmentLoad::bytes).toList(),
        led.stream().map(each -> Math.round(1e6 * each.recent().here().cpu())).toList(),
        led.stream().map(each -> Math.round(1e6 * each.recent().asBackup().cpu())).toList(),
        monitor.prices());
  }
}
