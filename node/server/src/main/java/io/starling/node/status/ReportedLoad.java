package io.starling.node.status;

import io.starling.gossip.status.Growth;
import io.starling.gossip.status.HeavySegment;
import io.starling.gossip.status.LoadAhead;
import io.starling.gossip.status.LoadReport;
import io.starling.gossip.status.MoveStatus;
import io.starling.gossip.status.MovesReport;
import io.starling.gossip.status.NodeReport;
import io.starling.gossip.status.Reserve;
import io.starling.gossip.status.Resources;
import io.starling.gossip.status.Utilisation;
import io.starling.node.admin.GrowthForecast;
import io.starling.node.admin.LoadReport.AheadReport;
import io.starling.node.admin.LoadReport.HeavyReport;
import io.starling.node.admin.LoadReport.LoopReport;
import io.starling.node.admin.LoadReport.MoveReport;
import io.starling.node.admin.LoadReport.MoveTotals;
import io.starling.node.admin.LoadReport.ResourceReport;
import io.starling.node.admin.MovePaceReport;
import io.starling.node.control.capacity.GossipedGrowth;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a node told of its load, for operators. */
final class ReportedLoad {
  private ReportedLoad() {}

  /**
   * As it was told.
   *
   * @param told by the node itself; empty if it was not heard of yet
   * @param known moves of the node, if it is this one; empty for those that it told of
   */
  static io.starling.node.admin.LoadReport of(
      Optional<NodeReport> told, Optional<List<MoveStatus>> known) {
    LoadReport load = told.map(NodeReport::load).orElse(LoadReport.UNKNOWN);
    Utilisation utilisation = told.map(NodeReport::utilisation).orElse(Utilisation.IDLE);
    Reserve reserve = told.map(NodeReport::reserve).orElse(Reserve.NONE);
    MovesReport moves = told.map(NodeReport::moves).orElse(MovesReport.NONE);
    return new io.starling.node.admin.LoadReport(
        List.of(
            new ResourceReport("cpu", load.used().cpu(), load.capacity().cpu(), utilisation.cpu()),
            new ResourceReport(
                "memory",
                load.used().memory(),
                load.capacity().memory(),
                utilisation.memory(),
                growth(load.growth().memory())),
            new ResourceReport(
                "disk",
                load.used().disk(),
                load.capacity().disk(),
                utilisation.disk(),
                growth(load.growth().disk())),
            new ResourceReport(
                "network", load.used().network(), load.capacity().network(), utilisation.network()),
            new ResourceReport(
                "disk-io",
                load.used().diskIo(),
                load.capacity().diskIo(),
                load.used().diskIoUtilisation(load.capacity()))),
        load.loopLagMillis(),
        load.p99Millis(),
        reserve.bytes(),
        reserve.usedBytes(),
        known.orElse(moves.first()).stream().map(ReportedLoad::move).toList(),
        new MoveTotals(
            moves.underWay(),
            moves.onProbation(),
            moves.done(),
            moves.undone(),
            moves.paused(),
            MovePaceReport.of(moves.pace())),
        told.map(NodeReport::heaviest).orElse(List.of()).stream().map(ReportedLoad::heavy).toList(),
        load.ahead().stream().map(each -> ahead(load.movable(), each)).toList(),
        load.loops().stream().map(loop -> new LoopReport(loop.busy(), loop.movable())).toList());
  }

  private static @Nullable GrowthForecast growth(Growth growth) {
    return growth.equals(Growth.NONE) ? null : GrowthForecast.of(GossipedGrowth.decode(growth));
  }

  private static AheadReport ahead(Resources now, LoadAhead more) {
    return new AheadReport(
        more.seconds(),
        Math.max(0, now.cpu() + more.cpu()),
        Math.max(0, now.network() + more.network()),
        Math.max(0, now.cpu() + more.cpuMost()),
        Math.max(0, now.network() + more.networkMost()),
        Math.max(0, now.diskIo() + more.diskIo()),
        Math.max(0, now.diskIo() + more.diskIoMost()));
  }

  private static MoveReport move(MoveStatus move) {
    return new MoveReport(
        move.segment(),
        move.from().toHex(),
        move.to().toHex(),
        move.cause().name().toLowerCase(Locale.ROOT),
        move.phase().name().toLowerCase(Locale.ROOT),
        move.bytesDone(),
        move.bytesTotal(),
        move.bytesPerSecond(),
        secondsLeft(move),
        move.backlog(),
        move.attempts(),
        move.lastError());
  }

  private static @Nullable Long secondsLeft(MoveStatus move) {
    long bytes = move.bytesTotal() - move.bytesDone();
    if (bytes <= 0) {
      return 0L;
    }
    return move.bytesPerSecond() < 1 ? null : (long) Math.ceil(bytes / move.bytesPerSecond());
  }

  private static HeavyReport heavy(HeavySegment heavy) {
    return new HeavyReport(
        heavy.segment(),
        heavy.primary(),
        heavy.cpu(),
        heavy.commandsPerSecond(),
        heavy.networkBytesPerSecond(),
        heavy.bytes());
  }
}
