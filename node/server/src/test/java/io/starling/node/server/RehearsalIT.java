package io.starling.node.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.starling.node.platform.ScratchWork;
import io.starling.node.server.ScratchCluster.Activity;
import io.starling.node.settings.NodeSettings;
import io.starling.node.settings.Setting;
import io.starling.node.settings.SettingSources;
import io.starling.node.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

@Tag("long")
class RehearsalIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ScratchWork work = new ScratchWork();
  @TempDir private Path data;

  private record FixedHost(Optional<String> obstacle) implements Rehearsal.Host {
    @Override
    public boolean isSettled() {
      return true;
    }

    @Override
    public boolean isWorthwhile() {
      return true;
    }

    @Override
    public boolean isLate() {
      return false;
    }
  }

  private NodeSettings settings() {
    return NodeSettings.from(
        SettingSources.of(Map.of(Setting.DATA, data.toString()), Map.of(), SettingsFile.empty()));
  }

  @Test
  void deletesWhatAKilledProcessLeftEvenIfItDoesNotRehearse() throws IOException {
    Files.createDirectories(data.resolve(Rehearsal.DIRECTORY).resolve("node-1"));
    Rehearsal rehearsal = new Rehearsal(settings(), work, new FixedHost(Optional.of("needed")));
    rehearsal.start();
    rehearsal.awaitEnd(TIMEOUT);
    assertEquals(0, rehearsal.answers());
    assertFalse(Files.exists(data.resolve(Rehearsal.DIRECTORY)));
  }

  @Test
  void leavesNoFilesWhenItIsCancelled() throws InterruptedException {
    Rehearsal rehearsal = new Rehearsal(settings(), work, new FixedHost(Optional.empty()));
    rehearsal.start();
    try {
      RealNode.await("scratch load", rehearsal::answers, answers -> answers > 0);
    } finally {
      rehearsal.cancel();
      rehearsal.awaitEnd(TIMEOUT);
    }
    assertFalse(work.isUnderWay());
    assertFalse(Files.exists(data.resolve(Rehearsal.DIRECTORY)));
  }

  @Test
  void scratchNodesPassRolesUnderLoadRefuseStrangersAndLeaveNoThread() throws Exception {
    ThreadGroup group = new ThreadGroup("nodes");
    FutureTask<Void> run =
        new FutureTask<>(() -> {
          passRoles();
          return null;
        });
    Thread.ofPlatform().group(group).start(run);
    run.get();
    // Libraries keep some threads for the whole process.
    RealNode.await(
        "the end of the nodes' threads",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> group.parentOf(thread.getThreadGroup()))
                .map(Thread::getName)
                .filter(name -> name.matches("(starling|admin|cluster|sc)-.*"))
                .toList(),
        List::isEmpty);
  }

  private void passRoles() throws IOException, StartRefusedException {
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    long deadline = System.nanoTime() + 2 * TIMEOUT.toNanos();
    try (ScratchCluster cluster =
            new ScratchCluster(
                data, settings(), Activity.LIGHT, (reason, cause) -> failures.add(cause));
        ScratchLoad load = new ScratchLoad(cluster)) {
      do {
        assertTrue(System.nanoTime() - deadline < 0, "no role has reached the last node");
        cluster.change(System.nanoTime());
      } while (load.round() < 5_000 || !leadsAny(cluster, 2));
      try (Jedis stranger = new Jedis(ScratchCluster.HOST, cluster.network(0).port())) {
        assertThrows(JedisAccessControlException.class, () -> stranger.get("key:1"));
      }
    }
    assertEquals(List.of(), failures);
  }

  private static boolean leadsAny(ScratchCluster cluster, int node) {
    return IntStream.range(0, cluster.segments()).anyMatch(each -> cluster.primaryOf(each) == node);
  }
}
