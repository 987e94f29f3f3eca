package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.arena.Operator;
import io.starling.chaos.harness.process.HostCommand;
import io.starling.chaos.harness.process.MemoryLimit;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ProcessUsage;
import io.starling.chaos.harness.process.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Processes that die, stand still, or get too little of the machine. */
final class ProcessFaults {
  private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

  /** Until a node has started and knows who is there, on a machine that has much else to do. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private static final int RUN_MILLIS = 40;
  private static final int STAND_MILLIS = 160;
  private static final int COLLECT_MILLIS_MIN = 200;
  private static final int COLLECT_MILLIS_MAX = 2_000;

  /** A process that can open no file at all cannot even say so. */
  private static final int FILES_LEFT = 1;

  private static final long BYTES_LEFT = 512 << 10;

  /** In which a node that has less to do wants more memory as well. */
  private static final Duration WANTS_MORE = Duration.ofSeconds(20);

  private ProcessFaults() {}

  static Undo kill(Scene scene) {
    ServerProcess victim = scene.node();
    victim.kill();
    return () -> Scene.revive(victim);
  }

  static Undo restart(Scene scene) throws IOException, InterruptedException {
    ServerProcess victim = scene.node();
    if (!victim.terminate(END_TIMEOUT)) {
      String name = victim.server().name();
      throw new IOException(name + " did not exit within " + END_TIMEOUT + " of SIGTERM");
    }
    return () -> Scene.revive(victim);
  }

  static Undo stop(Scene scene) {
    scene.node().pause();
    return scene.node()::resume;
  }

  static Undo starve(Scene scene) {
    ServerProcess victim = scene.node();
    Undo end =
        Repetition.of(() -> {
          victim.pause();
          Thread.sleep(STAND_MILLIS);
          victim.resume();
          Thread.sleep(RUN_MILLIS);
        });
    return () -> {
      end.run();
      victim.resume();
    };
  }

  /** Each pause may outlast a lease, and what others take for a sign of life, or not. */
  static Undo collect(Scene scene) {
    ServerProcess victim = scene.node();
    SplittableRandom random = scene.random();
    Undo end =
        Repetition.of(() -> {
          victim.pause();
          Thread.sleep(random.nextInt(COLLECT_MILLIS_MIN, COLLECT_MILLIS_MAX));
          victim.resume();
          Thread.sleep(random.nextInt(COLLECT_MILLIS_MIN));
        });
    return () -> {
      end.run();
      victim.resume();
    };
  }

  static Undo killAll(Scene scene) {
    List<ServerProcess> all = scene.cluster().members();
    all.forEach(ServerProcess::strike);
    all.forEach(ServerProcess::kill);
    return () -> {
      for (ServerProcess each : all) {
        Scene.revive(each);
      }
    };
  }

  /** It comes back as another node, and an operator says that the former one never will. */
  static Undo wipe(Scene scene) throws IOException {
    ServerProcess victim = scene.node();
    Operator operator = scene.operator();
    String id = operator.id(victim);
    victim.kill();
    victim.wipe();
    return () -> {
      // To do without it takes a majority: whoever has died beside it comes back first.
      for (ServerProcess each : scene.cluster().members()) {
        Scene.revive(each);
      }
      // Each node waits for itself.
      for (ServerProcess other : scene.others()) {
        operator.forget(other, id, START_TIMEOUT);
      }
    };
  }

  /** A process that gives up over it is started again. */
  static Undo noFiles(Scene scene) throws IOException {
    ServerProcess victim = scene.node();
    String process = Long.toString(victim.pid());
    long before = ProcessUsage.filesMax(victim.pid());
    limit(process, ProcessUsage.filesMaxFor(victim.pid(), FILES_LEFT));
    return () -> {
      boolean felt = isOutOfFiles(victim);
      if (!felt) {
        // It has closed some meanwhile, with segments that have left.
        limit(process, ProcessUsage.filesMaxFor(victim.pid(), FILES_LEFT));
        felt = isOutOfFiles(victim);
      }
      if (victim.isRunning()) {
        limit(process, before);
      }
      Scene.revive(victim);
      Feeling.require(felt, victim, "did not run out of file descriptors");
    };
  }

  private static boolean isOutOfFiles(ServerProcess victim) throws IOException {
    return !victim.isRunning() || Strangers.areLeftWaiting(victim.server());
  }

  /** A process that is killed over it is started again. */
  static Undo noMemory(Scene scene) throws IOException {
    ServerProcess victim = scene.node();
    MemoryLimit limit = MemoryLimit.of(victim.pid(), BYTES_LEFT);
    return () -> {
      boolean felt = Poll.until(WANTS_MORE, () -> limit.refusals() > 0);
      limit.close();
      Scene.revive(victim);
      Feeling.require(felt, victim, "did not reach its memory limit");
    };
  }

  private static void limit(String process, long files) throws IOException {
    String _ = HostCommand.run("prlimit", "--pid", process, "--nofile=" + files + ":");
  }
}
