package io.starling.node.load;

import io.starling.gossip.status.Resources;
import org.jspecify.annotations.Nullable;

/** What the process uses of its machine, smoothed over the last seconds where it is a rate. */
final class MachineSeries {
  /** Pauses are counted when they end, so a long one can exceed its interval. */
  private static final double PAUSED_SHARE_MAX = 0.5;

  private @Nullable MachineReading last;
  private double age;
  private double cores;
  private double pausedShare;
  private double networkBytes;
  private double diskIo;
  private double diskWriteRate;

  /** Adds a reading; one that is no later than the last adds nothing. */
  void take(MachineReading reading) {
    MachineReading before = last;
    double seconds = before == null ? 0 : (reading.atNanos() - before.atNanos()) / 1e9;
    if (before != null && seconds > 0) {
      age += seconds;
      double share = Smoothing.SECONDS.share(seconds, age);
      double spent = Math.max(0, reading.processorNanos() - before.processorNanos()) / 1e9;
      double sent = Math.max(0, reading.networkBytes() - before.networkBytes());
      cores = Smoothing.towards(cores, spent / seconds, share);
      double paused = (reading.pausedNanos() - before.pausedNanos()) / 1e9;
      pausedShare = Math.clamp(paused / seconds, 0, PAUSED_SHARE_MAX);
      networkBytes = Smoothing.towards(networkBytes, sent / seconds, share);
      DiskTraffic disk = reading.diskTraffic().since(before.diskTraffic());
      diskWriteRate = disk.writtenBytes() / seconds;
      // Over a minute, because the page cache absorbs the bursts that follow checkpoints.
      diskIo =
          Smoothing.towards(
              diskIo,
              diskWriteRate + disk.readBytes() / seconds,
              Smoothing.MINUTE.share(seconds, age));
    }
    last = reading;
  }

  /** The share of the last interval in which garbage collection let the loops run. */
  double runnableShare() {
    return 1 - pausedShare;
  }

  /** CPU use is that of the loops, plus what the other threads use beyond the spare cores. */
  Resources used(double loopCores) {
    MachineReading now = last;
    return now == null
        ? Resources.NONE
        : new Resources(
            Math.max(loopCores, cores - now.spareCores()),
            Math.max(0, now.memoryBytes()),
            Math.max(0, now.diskBytes()),
            networkBytes,
            diskIo);
  }

  /** Bytes per second written to disk between the last two readings. */
  double diskWriteRate() {
    return diskWriteRate;
  }
}
