package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.HostCommand.Ended;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.node.admin.SegmentReport;
import io.starling.node.admin.StatusReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether nodes agree about everything when nothing is wrong any more (I6 of the architecture). */
final class Convergence {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Also one that is not filled yet. */
  private static final Pattern FILE_OF_SEGMENT = Pattern.compile("(\\d+)-.*");

  private final Arena arena;

  Convergence(Arena arena) {
    this.arena = arena;
  }

  /** Looks, and waits for each thing as long as it may take. */
  List<Check> checks() throws IOException, InterruptedException {
    Operator operator = arena.operator();
    List<Check> checks = new ArrayList<>();
    checks.add(oneView(operator));
    Ended verification = arena.verify();
    checks.add(
        new Check(
            "all replicas are equal (starling verify)",
            verification.exitCode() == 0,
            verification.lastLine()));
    List<String> reserves = operator.awaitEmptyReserves(TIMEOUT);
    checks.add(
        new Check(
            "finished moves release their reserved space",
            reserves.isEmpty(),
            reserves.isEmpty() ? "all reserves are empty" : String.join("; ", reserves)));
    checks.add(nothingLeft(operator));
    return checks;
  }

  /** Who has passed a segment on keeps its copy for a while, and nobody looks for it later. */
  private Check nothingLeft(Operator operator) throws InterruptedException {
    String what = "nodes keep files only for their own segments";
    boolean passed = Poll.until(TIMEOUT, () -> filesOfOthers(operator).isEmpty());
    return new Check(what, passed, passed ? "yes" : String.join("; ", filesOfOthers(operator)));
  }

  private List<String> filesOfOthers(Operator operator) {
    List<String> found = new ArrayList<>();
    for (ServerProcess node : arena.cluster().members()) {
      String name = node.server().name();
      Optional<StatusReport> seen = operator.seenBy(node, /* withSegments= */ true);
      if (seen.isEmpty()) {
        found.add(name + " does not respond");
        continue;
      }
      List<String> files = filesOfOthers(node.server().data(), seen.get());
      if (!files.isEmpty()) {
        found.add("%s has %d, such as %s".formatted(name, files.size(), files.getFirst()));
      }
    }
    return found;
  }

  /**
   * Files of segments of which a node is no member.
   *
   * @param data its directory
   * @param seen what it says itself
   */
  static List<String> filesOfOthers(Path data, StatusReport seen) {
    TreeSet<Integer> own = new TreeSet<>();
    for (SegmentReport segment : seen.segments()) {
      if (segment.members().contains(seen.nodeId())) {
        own.add(segment.segment());
      }
    }
    try (Stream<Path> files = Files.list(data.resolve("segments"))) {
      return files
          .map(file -> FILE_OF_SEGMENT.matcher(file.getFileName().toString()))
          .filter(name -> name.matches() && !own.contains(Integer.valueOf(name.group(1))))
          .map(Matcher::group)
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      return List.of(unreadable.toString());
    }
  }

  private Check oneView(Operator operator) throws InterruptedException {
    String what = "all nodes see the same members and primaries, and every segment is open";
    boolean passed = Poll.until(TIMEOUT, () -> isOneView(operator));
    return new Check(what, passed, passed ? "yes" : "timed out after " + TIMEOUT);
  }

  private boolean isOneView(Operator operator) {
    List<Object> first = List.of();
    for (ServerProcess node : arena.cluster().members()) {
      Optional<StatusReport> seen = operator.seenBy(node, /* withSegments= */ true);
      if (seen.isEmpty() || seen.get().totals().open() < seen.get().totals().segments()) {
        return false;
      }
      List<Object> view = seen.get().segments().stream().map(Convergence::configuration).toList();
      if (!first.isEmpty() && !first.equals(view)) {
        return false;
      }
      first = view;
    }
    return true;
  }

  private static Object configuration(SegmentReport segment) {
    return List.of(segment.segment(), segment.epoch(), segment.primary(), segment.members());
  }
}
