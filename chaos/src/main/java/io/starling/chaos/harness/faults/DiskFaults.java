package io.starling.chaos.harness.faults;

import io.starling.chaos.harness.process.OwnDisk;
import io.starling.chaos.harness.process.Poll;
import io.starling.chaos.harness.process.ServerProcess;
import io.starling.chaos.harness.process.TamperedCalls;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Disks that take nothing any more, or give back something else. */
final class DiskFaults {
  private static final long BYTES_LEFT = 1 << 20;
  private static final int FLIPS = 40;
  private static final String ERROR = "error=EIO";
  private static final Duration FILES_MAX = Duration.ofSeconds(20);
  private static final Duration GIVING_UP_MAX = Duration.ofSeconds(20);

  /** Most of a store is zero; where something is, a flip says more. */
  private static final int LOOKS_MAX = 200;

  private DiskFaults() {}

  /** A node must live through it: reads go on. */
  static Undo fill(Scene scene) throws IOException {
    scene.disk().fill(BYTES_LEFT);
    return scene.disk()::empty;
  }

  /**
   * From one moment to the next, for good: what is not in memory cannot be read either. It takes a
   * new start of the node on a disk that was repaired, which has what was synced.
   */
  static Undo fail(Scene scene) throws IOException {
    ServerProcess victim = scene.node();
    OwnDisk disk = scene.disk();
    disk.losePower();
    return () -> {
      victim.kill();
      disk.regainPower();
      victim.start();
    };
  }

  static Undo slowDown(Scene scene) throws IOException, InterruptedException {
    TamperedCalls slow =
        TamperedCalls.ofProcess(scene.node().pid(), TamperedCalls.SYNCS, "delay_enter=300000");
    return Feeling.of(scene).until(slow::happened, slow::close, "made no sync call");
  }

  /**
   * A node that was refused one must give up, for nobody knows what is on its disk; then it is
   * started again.
   */
  static Undo refuseSyncs(Scene scene) throws IOException, InterruptedException {
    ServerProcess victim = scene.node();
    TamperedCalls tampered = TamperedCalls.ofProcess(victim.pid(), TamperedCalls.SYNCS, ERROR);
    return () -> {
      boolean felt;
      boolean goesOn;
      try (tampered) {
        felt = Feeling.of(scene).shows(tampered::happened);
        goesOn = felt && !victim.awaitEnd(GIVING_UP_MAX);
      }
      if (goesOn) {
        throw new IOException(victim.server().name() + " kept running after a failed sync");
      }
      Scene.revive(victim);
      Feeling.require(felt, victim, "made no sync call");
    };
  }

  /** It is killed first: what runs has mapped its stores, and the kernel reads them by itself. */
  static Undo refuseReads(Scene scene) throws IOException, InterruptedException {
    ServerProcess victim = scene.node();
    // A node that was evacuated may still have files, but does not read them.
    Poll.until(
        FILES_MAX,
        () ->
            scene.operator().self(victim).filter(self -> self.copies() > 0).isPresent()
                && !files(victim, "segments").isEmpty());
    victim.kill();
    List<Path> stores = files(victim, "segments");
    victim.start();
    if (stores.isEmpty()) {
      return () -> Feeling.require(false, victim, "had no store yet");
    }
    TamperedCalls tampered = TamperedCalls.ofFiles(victim.pid(), stores, "pread64", ERROR);
    return () -> {
      boolean felt;
      try (tampered) {
        felt = Poll.until(GIVING_UP_MAX, tampered::happened);
      }
      Scene.revive(victim);
      Feeling.require(felt, victim, "did not read a store file");
    };
  }

  /**
   * In stores and journal only: a node whose own records are damaged does not start, by design, and
   * is as good as wiped.
   */
  static Undo flipBits(Scene scene) throws IOException {
    ServerProcess victim = scene.node();
    victim.kill();
    List<Path> files = new ArrayList<>(files(victim, "segments"));
    files.addAll(files(victim, "journal"));
    for (int flip = 0; flip < FLIPS && !files.isEmpty(); flip++) {
      flipBit(files.get(scene.random().nextInt(files.size())), scene.random());
    }
    return () -> {
      Scene.revive(victim);
      Feeling.require(!files.isEmpty(), victim, "had no files yet");
    };
  }

  /** Those in a directory of a node's data that are not empty, in a fixed order. */
  private static List<Path> files(ServerProcess node, String directory) throws IOException {
    try (Stream<Path> below = Files.walk(node.server().data().resolve(directory))) {
      return below
          .filter(file -> Files.isRegularFile(file) && file.toFile().length() > 0)
          .sorted()
          .toList();
    }
  }

  private static void flipBit(Path path, SplittableRandom random) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      long at = 0;
      int value = 0;
      for (int look = 0; look < LOOKS_MAX && value == 0; look++) {
        at = random.nextLong(file.length());
        file.seek(at);
        value = file.read();
      }
      file.seek(at);
      file.write(value ^ (1 << random.nextInt(Byte.SIZE)));
    }
  }
}
