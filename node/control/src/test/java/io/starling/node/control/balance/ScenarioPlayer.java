package io.starling.node.control.balance;

import static io.starling.node.control.balance.World.id;

import io.starling.forecast.shed.Strategy;
import io.starling.gossip.agreement.Configuration;
import io.starling.node.control.balance.DecisionRecord.Outcome;
import io.starling.node.control.migration.MigrationMessage.Moved;
import io.starling.node.control.migration.MigrationRequest;
import io.starling.node.control.migration.MoveKind;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Carries out the commands of a scenario, which {@code scenarios/README.md} describes. */
final class ScenarioPlayer extends BalancerFixture {
  private final World world = new World(0);
  private String lastHolds = "";
  private int second;

  ScenarioPlayer() {
    super(Strategy.BALANCED);
    nowMillis = 0;
    world.reportsBackups = true;
  }

  /** Returns the lines that a command prints. */
  List<String> execute(String line) {
    String[] words = line.split(" +");
    switch (words[0]) {
      case "nodes" -> addNodes(Integer.parseInt(words[1]));
      case "segments" -> place(Integer.parseInt(words[1]), Double.parseDouble(words[2]));
      case "load" -> list(words[1]).forEach(each -> world.cores.put(each, amount(words)));
      case "forecast" -> list(words[1]).forEach(each -> world.coresAhead.put(each, amount(words)));
      case "background" ->
          list(words[1]).forEach(node -> world.backgroundCpu.put(id(node), amount(words)));
      case "backup-share" -> world.backupShare = Double.parseDouble(words[1]);
      case "cores" -> world.ownCores = Double.parseDouble(words[1]);
      case "loops" ->
          world.nodes.forEach(node -> world.loopCounts.put(node, Integer.parseInt(words[1])));
      case "saturated" -> {
        world.saturated.clear();
        list(words[1]).forEach(node -> world.saturated.add(id(node)));
      }
      case "out-of-sync" -> {
        world.behind.clear();
        list(words[1]).forEach(node -> world.behind.add(id(node)));
      }
      case "just-moved" ->
          list(words[1]).forEach(each -> balancer.moved(new Moved(each, 1), nowMillis));
      case "run" -> {
        return run(Integer.parseInt(words[1]));
      }
      default -> throw new IllegalArgumentException("unknown command: " + line);
    }
    return List.of();
  }

  private static double amount(String[] words) {
    return Double.parseDouble(words[2]);
  }

  private static List<Integer> list(String numbers) {
    return numbers.equals("none")
        ? List.of()
        : Arrays.stream(numbers.split(",")).map(Integer::valueOf).toList();
  }

  private void addNodes(int count) {
    IntStream.rangeClosed(world.nodes.size() + 1, count).forEach(n -> world.nodes.add(id(n)));
  }

  private void place(int count, double cores) {
    int nodes = world.nodes.size();
    for (int segment = 0; segment < count; segment++) {
      int[] members = IntStream.range(segment, segment + 3).map(n -> 1 + n % nodes).toArray();
      int primary = members[0];
      Arrays.sort(members);
      world.place(segment, 1, cores, primary, members);
    }
  }

  private List<String> run(int seconds) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      decide(world);
      second++;
      List<String> events = new ArrayList<>(changedHolds());
      for (Outcome outcome : balancer.latestDecision().outcomes()) {
        outcome
            .segments()
            .forEach(each -> events.add(outcome.urgency().label() + ": " + move(each)));
      }
      pending(world, MoveKind.SPREAD).keySet().forEach(each -> events.add("fill: " + move(each)));
      events.forEach(event -> lines.add(String.format(Locale.ROOT, "%3d s %s", second, event)));
    }
    lines.add("cores: " + world.nodes.stream().map(this::cores).collect(Collectors.joining(" ")));
    String stall = balancer.report().stall();
    if (!stall.isEmpty()) {
      lines.add("stalled: " + stall);
    }
    return lines;
  }

  /** The holds of the last decision, unless they are those of the one before. */
  private List<String> changedHolds() {
    String holds =
        balancer.latestDecision().outcomes().stream()
            .filter(each -> each.hold() != null && each.hold().cause() != Obstacle.OUTRANKED)
            .map(each -> each.urgency().label() + " [" + describe(each.hold()) + "]")
            .collect(Collectors.joining(", "));
    boolean changed = !holds.equals(lastHolds);
    lastHolds = holds;
    return changed ? List.of("held: " + (holds.isEmpty() ? "nothing" : holds)) : List.of();
  }

  private String describe(Hold hold) {
    String segment = hold.segment() == Hold.NO_SEGMENT ? "" : " of segment " + hold.segment();
    String end = hold.left() == null ? "" : " until " + (second + hold.left().toSeconds()) + " s";
    return hold.label() + segment + end;
  }

  /** Completes a segment's move, and describes it. */
  private String move(int segment) {
    Configuration before = world.configurations.get(segment);
    MigrationRequest wanted = balancer.wanted(world.structural()).get(segment);
    Configuration after = comesTrue(world, segment, wanted);
    return after.members().stream()
        .filter(member -> !before.hasMember(member))
        .findFirst()
        .map(target -> "copy of segment " + segment + " to node " + target.low())
        .orElse(
            after.primary().equals(before.primary())
                ? "asks the primary to move its copy of segment " + segment
                : "role of segment " + segment + " to node " + after.primary().low());
  }

  private String cores(NodeId node) {
    return String.format(Locale.ROOT, "%.2f", world.around().load(node).used().cpu());
  }
}
