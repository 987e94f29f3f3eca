package io.starling.gossip.status;

import io.starling.gossip.status.ScalingReport.EventLoad;
import io.starling.gossip.status.wire.Ahead;
import io.starling.gossip.status.wire.EstimateWire;
import io.starling.gossip.status.wire.EventLoadWire;
import io.starling.gossip.status.wire.GrowthWire;
import io.starling.gossip.status.wire.Heavy;
import io.starling.gossip.status.wire.LeaveWire;
import io.starling.gossip.status.wire.LoopWire;
import io.starling.gossip.status.wire.Move;
import io.starling.gossip.status.wire.Report;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A node's report as Protobuf. */
final class ReportCodec {
  private static final int TEXT_LENGTH_MAX = 255;
  private static final List<MoveCause> CAUSES = List.of(MoveCause.values());
  private static final List<MovePhase> PHASES = List.of(MovePhase.values());

  private ReportCodec() {}

  static Report encode(NodeReport report) {
    Report.Builder wire = Report.newBuilder();
    if (!report.moves().pace().equals(PaceReport.NONE)) {
      wire.setPace(PaceCodec.encode(report.moves().pace()));
    }
    return wire.setHost(report.endpoints().host())
        .setPeerPort(report.endpoints().peerPort())
        .setClientPort(report.endpoints().clientPort())
        .setClusterPort(report.endpoints().clusterPort())
        .setAdminPort(report.endpoints().adminPort())
        .setZone(report.endpoints().zone())
        .setCpu(report.utilisation().cpu())
        .setMemory(report.utilisation().memory())
        .setDisk(report.utilisation().disk())
        .setNetwork(report.utilisation().network())
        .setOperationsPerSecond(report.operationsPerSecond())
        .setUsedBytes(report.holdings().usedBytes())
        .setKeys(report.holdings().keys())
        .setPrimaries(report.holdings().primaries())
        .setCopies(report.holdings().copies())
        .setUnverifiedCopies(report.holdings().unverifiedCopies())
        .setUnservedPrimaries(report.holdings().unservedPrimaries())
        .setLeave(encode(report.leave()))
        .setCapacity(encode(report.load().capacity()))
        .setUsed(encode(report.load().used()))
        .setMovable(encode(report.load().movable()))
        .setLoopLagMillis(report.load().loopLagMillis())
        .addAllLoops(report.load().loops().stream().map(ReportCodec::encodeLoop).toList())
        .setP99Millis(report.load().p99Millis())
        .setTurnedAwayPerSecond(report.load().turnedAwayPerSecond())
        .addAllAhead(report.load().ahead().stream().map(ReportCodec::encode).toList())
        .setMemoryGrowth(encode(report.load().growth().memory()))
        .setDiskGrowth(encode(report.load().growth().disk()))
        .addAllEstimates(
            report.load().outlook().estimates().stream().map(ReportCodec::encode).toList())
        .setStall(report.load().outlook().stall())
        .setWorkPrice(report.load().outlook().workPrice())
        .setHasShed(report.load().outlook().hasShed())
        .setBackedOff(report.load().outlook().backedOff())
        .setReserveBytes(report.reserve().bytes())
        .setReserveUsedBytes(report.reserve().usedBytes())
        .addAllMoves(report.moves().first().stream().map(ReportCodec::encode).toList())
        .setMovesUnderWay(report.moves().underWay())
        .setMovesOnProbation(report.moves().onProbation())
        .setMovesDone(report.moves().done())
        .setMovesUndone(report.moves().undone())
        .setMovesPaused(report.moves().paused())
        .setTransientBytes(report.scaling().transientBytes())
        .addAllEventLoads(report.scaling().events().stream().map(ReportCodec::encodeEvent).toList())
        .setMaintenanceActive(report.maintenance().active())
        .setMaintenanceLeadSeconds(report.maintenance().leadSeconds())
        .setWarming(report.warming())
        .setRisk(report.health().risk())
        .addAllSigns(report.health().signs())
        .setYields(report.leave() == NodeLifecycle.YIELDS)
        .setAilment(number(report.health().ailment()))
        .addAllSilent(numbers(report.health().silent()))
        .addAllLate(numbers(report.health().late()))
        .setClockOffsetMillis(report.health().clockOffsetMillis())
        .setClockDisputed(report.health().clockDisputed())
        .setMajorityMillis(report.health().majorityMillis())
        .addAllHeaviest(report.heaviest().stream().map(ReportCodec::encode).toList())
        .build();
  }

  static NodeReport decode(Report wire) {
    return new NodeReport(
        new Endpoints(
            bounded(wire.getHost()),
            wire.getPeerPort(),
            wire.getClientPort(),
            wire.getClusterPort(),
            wire.getAdminPort(),
            bounded(wire.getZone())),
        new Utilisation(wire.getCpu(), wire.getMemory(), wire.getDisk(), wire.getNetwork()),
        wire.getOperationsPerSecond(),
        new Holdings(
            wire.getUsedBytes(),
            wire.getKeys(),
            wire.getPrimaries(),
            wire.getCopies(),
            wire.getUnverifiedCopies(),
            wire.getUnservedPrimaries()),
        wire.getYields() ? NodeLifecycle.YIELDS : decode(wire.getLeave()),
        new LoadReport(
            decode(wire.getCapacity()),
            decode(wire.getUsed()),
            decode(wire.getMovable()),
            wire.getLoopLagMillis(),
            wire.getP99Millis(),
            wire.getTurnedAwayPerSecond(),
            wire.getAheadList().stream().map(ReportCodec::decode).toList(),
            new GrowthReport(decode(wire.getMemoryGrowth()), decode(wire.getDiskGrowth())),
            new LoadOutlook(
                wire.getEstimatesList().stream().map(ReportCodec::decode).toList(),
                wire.getBackedOff(),
                wire.getHasShed(),
                bounded(wire.getStall()),
                wire.getWorkPrice()),
            wire.getLoopsList().stream().map(ReportCodec::decodeLoop).toList()),
        new Reserve(wire.getReserveBytes(), wire.getReserveUsedBytes()),
        moves(wire),
        health(wire),
        wire.getHeaviestList().stream().map(ReportCodec::decode).toList(),
        scaling(wire),
        new MaintenancePlan(wire.getMaintenanceActive(), wire.getMaintenanceLeadSeconds()),
        wire.getWarming());
  }

  private static LoopWire encodeLoop(LoopLoad loop) {
    return LoopWire.newBuilder()
        .setBusy(loop.busy())
        .setMovable(loop.movable())
        .setLatestBusy(loop.latest().busy())
        .setLatestWork(loop.latest().work())
        .setSaturated(loop.latest().saturated())
        .build();
  }

  private static LoopLoad decodeLoop(LoopWire wire) {
    return new LoopLoad(
        wire.getBusy(),
        wire.getMovable(),
        new LatestLoad(wire.getLatestBusy(), wire.getLatestWork(), wire.getSaturated()));
  }

  private static EventLoadWire encodeEvent(EventLoad event) {
    return EventLoadWire.newBuilder()
        .setFromMillis(event.fromMillis())
        .setToMillis(event.toMillis())
        .setFactor(event.factor())
        .build();
  }

  private static ScalingReport scaling(Report wire) {
    return new ScalingReport(
        wire.getTransientBytes(),
        wire.getEventLoadsList().stream()
            .map(event ->
                new EventLoad(event.getFromMillis(), event.getToMillis(), event.getFactor()))
            .toList());
  }

  private static MovesReport moves(Report wire) {
    return new MovesReport(
        wire.getMovesList().stream().map(ReportCodec::decode).toList(),
        wire.getMovesUnderWay(),
        wire.getMovesOnProbation(),
        wire.getMovesDone(),
        wire.getMovesUndone(),
        wire.getMovesPaused(),
        PaceCodec.decode(wire.getPace()));
  }

  private static List<Long> numbers(List<NodeId> nodes) {
    return nodes.stream().flatMap(node -> Stream.of(node.high(), node.low())).toList();
  }

  private static List<NodeId> nodes(List<Long> numbers) {
    List<NodeId> nodes = new ArrayList<>();
    for (int i = 0; i + 1 < numbers.size(); i += 2) {
      nodes.add(new NodeId(numbers.get(i), numbers.get(i + 1)));
    }
    return nodes;
  }

  private static HealthReport health(Report wire) {
    Ailment ailment =
        Arrays.stream(Ailment.values())
            .filter(each -> number(each) == wire.getAilment())
            .findAny()
            .orElse(Ailment.NONE);
    return new HealthReport(
        wire.getRisk(),
        wire.getSignsList(),
        ailment,
        nodes(wire.getSilentList()),
        wire.getClockOffsetMillis(),
        wire.getClockDisputed(),
        wire.getMajorityMillis(),
        nodes(wire.getLateList()));
  }

  private static int number(Ailment ailment) {
    return switch (ailment) {
      case NONE -> 0;
      case DISK -> 1;
      case PROCESSOR -> 2;
      case NETWORK -> 3;
      case LINK -> 4;
    };
  }

  private static LeaveWire encode(NodeLifecycle leave) {
    return switch (leave) {
      case STAYS -> LeaveWire.LEAVE_WIRE_STAYS;
      case STOPS, YIELDS -> LeaveWire.LEAVE_WIRE_STOPS;
      case DRAINS -> LeaveWire.LEAVE_WIRE_DRAINS;
      case AILS -> LeaveWire.LEAVE_WIRE_AILS;
      case EVACUATES -> LeaveWire.LEAVE_WIRE_EVACUATES;
    };
  }

  private static NodeLifecycle decode(LeaveWire leave) {
    return switch (leave) {
      case LEAVE_WIRE_STAYS -> NodeLifecycle.STAYS;
      case LEAVE_WIRE_STOPS -> NodeLifecycle.STOPS;
      case LEAVE_WIRE_DRAINS -> NodeLifecycle.DRAINS;
      case LEAVE_WIRE_AILS -> NodeLifecycle.AILS;
      case LEAVE_WIRE_EVACUATES -> NodeLifecycle.EVACUATES;
      case UNRECOGNIZED -> throw new IllegalArgumentException("unknown node lifecycle state");
    };
  }

  private static String bounded(String text) {
    if (text.length() > TEXT_LENGTH_MAX) {
      throw new IllegalArgumentException("text field too long: " + text.length() + " characters");
    }
    return text;
  }

  private static io.starling.gossip.status.wire.Resources encode(Resources resources) {
    return io.starling.gossip.status.wire.Resources.newBuilder()
        .setCpu(resources.cpu())
        .setMemory(resources.memory())
        .setDisk(resources.disk())
        .setNetwork(resources.network())
        .setDiskIo(resources.diskIo())
        .build();
  }

  private static Resources decode(io.starling.gossip.status.wire.Resources wire) {
    return new Resources(
        wire.getCpu(), wire.getMemory(), wire.getDisk(), wire.getNetwork(), wire.getDiskIo());
  }

  private static Ahead encode(LoadAhead ahead) {
    return Ahead.newBuilder()
        .setSeconds(ahead.seconds())
        .setCpu(ahead.cpu())
        .setNetwork(ahead.network())
        .setCpuMost(ahead.cpuMost())
        .setNetworkMost(ahead.networkMost())
        .setDiskIo(ahead.diskIo())
        .setDiskIoMost(ahead.diskIoMost())
        .build();
  }

  private static LoadAhead decode(Ahead wire) {
    return new LoadAhead(
        wire.getSeconds(),
        wire.getCpu(),
        wire.getNetwork(),
        wire.getCpuMost(),
        wire.getNetworkMost(),
        wire.getDiskIo(),
        wire.getDiskIoMost());
  }

  private static GrowthWire encode(Growth growth) {
    return GrowthWire.newBuilder()
        .setUsedBytes(growth.usedBytes())
        .setLimitBytes(growth.limitBytes())
        .addAllExpected(growth.expected())
        .addAllDeviations(growth.deviations())
        .build();
  }

  private static Growth decode(GrowthWire wire) {
    return new Growth(
        wire.getUsedBytes(),
        wire.getLimitBytes(),
        wire.getExpectedList(),
        wire.getDeviationsList());
  }

  private static Move encode(MoveStatus move) {
    return Move.newBuilder()
        .setSegment(move.segment())
        .setFromHigh(move.from().high())
        .setFromLow(move.from().low())
        .setToHigh(move.to().high())
        .setToLow(move.to().low())
        .setCause(CAUSES.indexOf(move.cause()))
        .setPhase(PHASES.indexOf(move.phase()))
        .setBytesDone(move.bytesDone())
        .setBytesTotal(move.bytesTotal())
        .setBytesPerSecond(move.bytesPerSecond())
        .setBacklog(move.backlog())
        .setAttempts(move.attempts())
        .setLastError(move.lastError())
        .build();
  }

  private static MoveStatus decode(Move wire) {
    if (wire.getPhase() < 0 || wire.getPhase() >= PHASES.size()) {
      throw new IllegalArgumentException("unknown move phase " + wire.getPhase());
    }
    if (wire.getCause() < 0 || wire.getCause() >= CAUSES.size()) {
      throw new IllegalArgumentException("unknown move cause " + wire.getCause());
    }
    return new MoveStatus(
        wire.getSegment(),
        new NodeId(wire.getFromHigh(), wire.getFromLow()),
        new NodeId(wire.getToHigh(), wire.getToLow()),
        CAUSES.get(wire.getCause()),
        PHASES.get(wire.getPhase()),
        wire.getBytesDone(),
        wire.getBytesTotal(),
        wire.getBytesPerSecond(),
        wire.getBacklog(),
        wire.getAttempts(),
        bounded(wire.getLastError()));
  }

  private static Heavy encode(HeavySegment heavy) {
    return Heavy.newBuilder()
        .setSegment(heavy.segment())
        .setPrimary(heavy.primary())
        .setCpu(heavy.cpu())
        .setCommandsPerSecond(heavy.commandsPerSecond())
        .setNetworkBytesPerSecond(heavy.networkBytesPerSecond())
        .setBytes(heavy.bytes())
        .setHottestKeyShare(heavy.hottestKeyShare())
        .build();
  }

  private static HeavySegment decode(Heavy wire) {
    return new HeavySegment(
        wire.getSegment(),
        wire.getPrimary(),
        wire.getCpu(),
        wire.getCommandsPerSecond(),
        wire.getNetworkBytesPerSecond(),
        wire.getBytes(),
        wire.getHottestKeyShare());
  }

  private static EstimateWire encode(LoadOutlook.Estimate estimate) {
    return EstimateWire.newBuilder()
        .setSeconds(estimate.seconds())
        .setCpu(estimate.cpu())
        .setNetwork(estimate.network())
        .setDiskIo(estimate.diskIo())
        .setCpuDeviation(estimate.cpuDeviation())
        .setNetworkDeviation(estimate.networkDeviation())
        .setDiskIoDeviation(estimate.diskIoDeviation())
        .build();
  }

  private static LoadOutlook.Estimate decode(EstimateWire wire) {
    return new LoadOutlook.Estimate(
        wire.getSeconds(),
        wire.getCpu(),
        wire.getNetwork(),
        wire.getDiskIo(),
        wire.getCpuDeviation(),
        wire.getNetworkDeviation(),
        wire.getDiskIoDeviation());
  }
}
