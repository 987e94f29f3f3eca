package io.starling.chaos.scenario.survival;

import io.starling.chaos.harness.arena.Arena;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.StarlingNode;
import io.starling.storage.id.FeatureLevel;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** What a rolling restart also does and checks when it changes the release. */
final class UpgradeRehearsal {
  private static final Duration REFUSAL_TIMEOUT = Duration.ofMinutes(1);

  private final Arena arena;
  private final boolean finalizes;
  private final int formerLevel;
  private final DataTypeProbe probe = new DataTypeProbe();

  /** Takes a cluster that still runs the old release. */
  UpgradeRehearsal(Arena arena, boolean finalizes) throws IOException {
    this.arena = arena;
    this.finalizes = finalizes;
    this.formerLevel = level(arena);
  }

  /** Writes and reads through a node, before the first restart and after each one. */
  void exercise(ServerProcess node) {
    if (formerLevel >= FeatureLevel.DATA_TYPES) {
      probe.runRound(node);
    }
  }

  /** Runs after the last restart, while the clients are still running. */
  List<Check> finish(PrintWriter progress) throws IOException {
    List<Check> checks = new ArrayList<>();
    int level = level(arena);
    checks.add(
        new Check("restarts keep the feature level", level == formerLevel, "level " + level));
    if (finalizes) {
      progress.println("finalizing ...");
      if (formerLevel == FeatureLevel.STRINGS) {
        checks.add(listsAreRefused());
      }
      HostCommand.Ended ended = arena.operate("upgrade", "finalize", "--timeout", "120");
      checks.add(
          new Check(
              "the upgrade is finalized",
              ended.exitCode() == 0 && level(arena) > formerLevel,
              ended.lastLine()));
      probe.runRound(arena.cluster().members().getFirst());
    }
    if (finalizes || formerLevel >= FeatureLevel.DATA_TYPES) {
      checks.add(probe.check());
    }
    return checks;
  }

  private static int level(Arena arena) throws IOException {
    return arena
        .operator()
        .seenBy(arena.cluster().members().getFirst(), /* withSegments= */ false)
        .orElseThrow(() -> new IOException("the first node does not report its feature level"))
        .featureLevel();
  }

  private Check listsAreRefused() {
    String reply;
    try (Jedis client = DataTypeProbe.connect(arena.cluster().members().getFirst())) {
      reply = "RPUSH: " + client.rpush("refused", "element");
    } catch (JedisException refused) {
      reply = String.valueOf(refused.getMessage());
    }
    return new Check(
        "lists are refused before finalizing", reply.contains("upgrade finalize"), reply);
  }

  /** After finalizing, kills the last node and starts the old release in its place. */
  List<Check> tryOldRelease() throws IOException {
    if (!finalizes) {
      return List.of();
    }
    ServerProcess process = arena.cluster().members().getLast();
    StarlingNode node = (StarlingNode) process.server();
    process.kill();
    List<Check> checks = new ArrayList<>();
    checks.add(
        refusal(
            "the old release cannot open the data", node.formerCommand(node.data()), "has format"));
    if (arena.cluster().members().size() > 1) {
      checks.add(
          refusal(
              "the old release cannot join",
              node.formerCommand(arena.directory().resolve("old-release")),
              "feature level"));
    }
    return Collections.unmodifiableList(checks);
  }

  private static Check refusal(String what, List<String> command, String reason)
      throws IOException {
    HostCommand.Ended ended = HostCommand.end(REFUSAL_TIMEOUT, command.toArray(String[]::new));
    Optional<String> line =
        ended
            .printed()
            .lines()
            .filter(each -> each.contains(reason))
            .reduce((earlier, later) -> later);
    return new Check(
        what, ended.exitCode() != 0 && line.isPresent(), line.orElse(ended.lastLine()));
  }
}
