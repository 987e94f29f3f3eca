package io.starling.chaos.simulation.services;

import io.starling.node.catalog.MemoryCatalog;
import io.starling.node.client.server.InfoReport;
import io.starling.node.command.CommandServices;
import io.starling.node.command.LargeLimits;
import io.starling.node.command.SegmentCut;
import io.starling.node.command.TurnLimits;
import io.starling.node.command.engine.Programs;
import io.starling.node.command.observe.ChangeNotice;
import io.starling.node.command.observe.WaiterId;
import io.starling.node.command.reply.Reply;
import io.starling.node.lua.LuaEngine;
import io.starling.node.lua.LuaSettings;
import io.starling.node.script.Scripting;
import io.starling.storage.entry.Compression;
import io.starling.storage.id.KnownLayout;
import io.starling.storage.id.NodeId;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The command services of one process. */
public final class SimulatedServices implements CommandServices {

  /** With tiny pages, a few elements make a tree. */
  static final int PAGE_BYTES = 64;

  private static final LuaSettings LUA =
      new LuaSettings(
          InfoReport.REDIS_VERSION, LuaSettings.BYTES_MAX, () -> 0, (warning, line) -> {});

  private final int machine;
  private final KnownLayout layouts;
  private final TurnLimits turnLimits;
  private final LargeLimits limits;
  private final Consumer<WaiterId> wakeUps;
  private final BiConsumer<NodeId, ChangeNotice> notices;
  private final SnapshotParts snapshots;

  /** Created for the first script, since most runs have none. */
  private @Nullable Programs programs;

  /**
   * @param machine the index of the process' machine
   * @param wakeUps takes a wake-up to the waiter's node
   */
  public SimulatedServices(
      int machine,
      KnownLayout layouts,
      TurnLimits turnLimits,
      LargeLimits limits,
      Consumer<WaiterId> wakeUps,
      BiConsumer<NodeId, ChangeNotice> notices) {
    this.notices = notices;
    this.turnLimits = turnLimits;
    this.limits = limits;
    this.machine = machine;
    this.layouts = layouts;
    this.wakeUps = wakeUps;
    this.snapshots = new SnapshotParts(machine);
  }

  public SnapshotParts snapshots() {
    return snapshots;
  }

  @Override
  public KnownLayout layouts() {
    return layouts;
  }

  /** Values are too short to gain. Segments move between nodes that compress and others. */
  @Override
  public Compression compression() {
    return machine % 2 == 0 ? Compression.ALWAYS : Compression.NO;
  }

  @Override
  public int pageBytes() {
    return PAGE_BYTES;
  }

  @Override
  public TurnLimits turnLimits() {
    return turnLimits;
  }

  @Override
  public LargeLimits limits() {
    return limits;
  }

  @Override
  public void wake(WaiterId waiter) {
    wakeUps.accept(waiter);
  }

  @Override
  public void sendNotice(NodeId to, ChangeNotice notice) {
    notices.accept(to, notice);
  }

  @Override
  public Programs programs() {
    if (programs == null) {
      programs = newScripting().programs();
    }
    return programs;
  }

  /** With a catalog that no other process shares. */
  public static Scripting newScripting() {
    return new Scripting(new MemoryCatalog(), () -> new LuaEngine(LUA), new SplittableRandom(0));
  }

  /** Those of a worker. It has an engine of its own, since its script may be suspended. */
  public SimulatedServices forWorker() {
    return new SimulatedServices(machine, layouts, turnLimits, limits, wakeUps, notices);
  }

  @Override
  public Reply beginSnapshot(long id, SegmentCut cut) {
    return snapshots.begin(id, cut);
  }
}
