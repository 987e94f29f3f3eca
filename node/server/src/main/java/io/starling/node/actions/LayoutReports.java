package io.starling.node.actions;

import com.google.protobuf.TextFormat;
import io.starling.node.admin.LayoutReport;
import io.starling.node.controlloop.PartitionService;
import io.starling.node.transfer.LayoutTask;
import io.starling.storage.id.SegmentLayout;
import io.starling.storage.id.proto.LayoutProto.KeyGroup;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Describes the layout, and what this node is doing about it. */
public record LayoutReports(PartitionService partition) {
  /** What only this node knows. */
  public record Part(
      Map<String, String> obstacles, List<LayoutReport.OverLimit> overLimit, List<Integer> cold) {}

  public Part localPart() {
    return new Part(
        partition.layouts().obstacles(),
        partition.partitioner().verdicts().stream()
            .map(each -> new LayoutReport.OverLimit(each.segment(), each.reason()))
            .toList(),
        partition.partitioner().cold());
  }

  public LayoutReport report(Collection<Part> parts) {
    SegmentLayout layout = partition.layouts().layout();
    Map<String, String> obstacles = new TreeMap<>();
    parts.forEach(part -> obstacles.putAll(part.obstacles()));
    return new LayoutReport(
        layout.version(),
        layout.segmentCount(),
        layout.state().getGroupsList().stream().map(LayoutReports::describe).toList(),
        LayoutTask.all(layout).stream()
            .map(task ->
                new LayoutReport.Task(
                    task.title(),
                    task.segments(),
                    task.progress(),
                    task.reason(),
                    obstacles.getOrDefault(task.title(), "")))
            .toList(),
        parts.stream().flatMap(part -> part.overLimit().stream()).toList(),
        layout.state().getEventsList().reversed().stream()
            .map(event ->
                new LayoutReport.Event(event.getAtMillis(), event.getWhat(), event.getReason()))
            .toList(),
        layout.toText());
  }

  private static LayoutReport.Group describe(KeyGroup group) {
    String formed = SegmentLayout.isFormed(group) ? "formed" : "forming";
    String removing = group.getSuspended() ? "partial" : "removing";
    return new LayoutReport.Group(
        TextFormat.escapeBytes(group.getPrefix()),
        HexFormat.of().formatHex(group.getPrefix().toByteArray()),
        group.getHome(),
        group.getLearned(),
        group.getRemoving() ? removing : formed,
        group.getFirstSlot(),
        group.getEndSlot(),
        group.getReason());
  }

  /** A line for each group, task and exceeded limit of some segments. */
  List<String> lines(IntPredicate segments) {
    LayoutReport report = report(List.of(localPart()));
    return Stream.of(
            report.groups().stream()
                .filter(group -> segments.test(group.home()) && group.state().equals("formed"))
                .map(group ->
                    "group '"
                        + group.prefix()
                        + "' in segment "
                        + group.home()
                        + ". "
                        + group.reason()),
            report.tasks().stream()
                .filter(task -> segments.test(task.segments().getFirst()))
                .map(LayoutReport.Task::text),
            report.overLimit().stream()
                .filter(over -> segments.test(over.segment()))
                .map(LayoutReport.OverLimit::text))
        .flatMap(lines -> lines)
        .toList();
  }
}
