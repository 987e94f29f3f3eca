package io.starling.chaos.simulation.planted;

import io.starling.chaos.simulation.cluster.Sabotage;

/** What can be wrong with what a machine makes of its past. */
final class BrokenMachines {
  private BrokenMachines() {}

  /** Entries have no checksum: what the disk has lost was never there. */
  static final class ReadsUnchecked implements Sabotage {
    @Override
    public boolean checksEntries() {
      return false;
    }
  }

  /** A disk that went back in time counts like any other. */
  static final class TrustsRollback implements Sabotage {
    @Override
    public boolean disownsRollback() {
      return false;
    }
  }

  /** A new boot id means nothing. */
  static final class TrustsItself implements Sabotage {
    @Override
    public boolean suspectsItself() {
      return false;
    }
  }
}
