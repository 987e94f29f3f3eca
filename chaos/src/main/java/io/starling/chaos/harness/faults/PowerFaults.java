package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.OwnDisk;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.workload.Workload;
import io.starling.storage.journal.JournalSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Machines that lose power: what was not synced is gone, and the kernel's boot id is a new one. */
final class PowerFaults {
  /** That are full before power fails: what is lost may be at their ends. */
  private static final int JOURNAL_FILES = 2;

  private static final Duration FILLING_MAX = Duration.ofMinutes(1);
  private static final long POLL_MILLIS = 100;

  private PowerFaults() {}

  /** Has clients write so much, from now until power fails, that journal files fill. */
  static void fillJournals(Scene scene) throws IOException, InterruptedException {
    Workload load = scene.load();
    load.writeBulk(true);
    long bytes = (long) JOURNAL_FILES * JournalSettings.DEFAULT.fileLength();
    long until = System.nanoTime() + FILLING_MAX.toNanos();
    while (load.bulkBytes() < bytes) {
      if (System.nanoTime() - until > 0) {
        throw new IOException(
            "could not fill a journal file: within %s clients wrote %,d B of %,d"
                .formatted(FILLING_MAX, load.bulkBytes(), bytes));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  static Undo loseOne(Scene scene) throws IOException {
    return lose(scene, List.of(scene.node()));
  }

  static Undo loseAll(Scene scene) throws IOException {
    return lose(scene, scene.cluster().members());
  }

  /** They stand still first: nobody acknowledges anything while the others still have power. */
  private static Undo lose(Scene scene, List<ServerProcess> victims) throws IOException {
    victims.forEach(ServerProcess::pause);
    long now = System.nanoTime();
    for (ServerProcess victim : victims) {
      scene.at(victim).disk().losePower();
    }
    for (ServerProcess victim : victims) {
      OwnDisk disk = scene.at(victim).disk();
      victim.kill();
      disk.regainPower();
      victim.machine().reboot();
    }
    scene.load().writeBulk(false);
    long lossMax = scene.arena().lossMax().toNanos();
    if (lossMax > 0 && victims.size() == scene.cluster().members().size()) {
      scene.load().forgive(now - lossMax);
    }
    return () -> {
      for (ServerProcess victim : victims) {
        Scene.revive(victim);
      }
    };
  }
}
