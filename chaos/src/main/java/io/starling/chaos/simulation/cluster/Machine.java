package io.starling.chaos.simulation.cluster;

import io.starling.chaos.simulation.world.DiskImage;
import io.starling.chaos.simulation.world.EventQueue;
import io.starling.chaos.simulation.world.SimulatedDisk;
import io.starling.chaos.simulation.world.SkewedClock;
import io.starling.gossip.agreement.ChainState;
import io.starling.gossip.agreement.Configuration;
import io.starling.gossip.status.NodeLifecycle;
import io.starling.node.events.MaintenanceWindow;
import io.starling.node.replication.Replica;
import io.starling.node.replication.protocol.CopyMarks;
import io.starling.node.replication.protocol.Now;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.storage.entry.Key;
import io.starling.storage.entry.Version;
import io.starling.storage.entry.Write;
import io.starling.storage.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One machine: what is left when its process dies, and what becomes of it when power fails. */
public final class Machine implements SimulatedDisk.Observer {
  private final int index;
  private final SimulationContext context;
  private final RandomGenerator random;
  private final TreeMap<Integer, List<Write>> writesOfCommand = new TreeMap<>();
  private final TreeMap<Integer, Journalled> newestWrites = new TreeMap<>();
  private final MachineTime time;
  private SkewedClock clock;
  private boolean rolledBack;
  private boolean restoredWithAll;
  private SimulatedDisk disk;
  private PrefixWatch prefixes;
  private NodeId id;
  private @Nullable NodeProcess process;
  private long incarnations;
  private int wipes;
  private long startedNanos;
  private long pausedUntilNanos;
  private final TreeSet<Integer> torn = new TreeSet<>();
  private boolean suspect;
  private boolean everRan;
  private Stay stay = Stay.PRESENT;
  private boolean stopping;
  private boolean shortOfMemory;
  private boolean clientsWait;
  private List<MaintenanceWindow> maintenance = List.of();

  private record Journalled(Version version, long position) {}

  Machine(int index, SimulationContext context, RandomGenerator random) {
    this.index = index;
    this.context = context;
    this.random = random;
    this.clock = newClock();
    this.time = new MachineTime(this, context);
    this.disk = newDisk();
    this.id = newId();
    this.prefixes = new PrefixWatch(this, context.witness().prefixes());
  }

  private SkewedClock newClock() {
    int drift = random.nextInt(-SkewedClock.DRIFT_MAX_PPM, SkewedClock.DRIFT_MAX_PPM + 1);
    int most = (int) context.character().wallOffMax().toMillis();
    SkewedClock made = new SkewedClock(random.nextLong(), drift, random.nextInt(-most, most));
    context.witness().wallClocks().isOff(made.wallOffsetMillis());
    return made;
  }

  private SimulatedDisk newDisk() {
    SimulatedDisk made = new SimulatedDisk(queue(), random, this);
    made.setLatency(context.character().diskLatencyMax().toNanos());
    return made;
  }

  private NodeId newId() {
    NodeId made = new NodeId(random.nextLong(), random.nextLong());
    context.witness().trace().name(made, "n" + index + "'".repeat(wipes));
    return made;
  }

  private EventQueue queue() {
    return context.queue();
  }

  /** Place in the network. */
  public int index() {
    return index;
  }

  /** The node that lives here; another one after a wipe. */
  public NodeId id() {
    return id;
  }

  /** The process that runs here; null if none does. */
  public @Nullable NodeProcess process() {
    return process;
  }

  public SimulatedDisk disk() {
    return disk;
  }

  public SkewedClock clock() {
    return clock;
  }

  /** Somebody sets its wall clock. */
  public void jumpWall(long millis) {
    clock.jumpWall(millis);
    if (Math.abs(millis) > MachineTime.OFF_MILLIS) {
      context.witness().wallClocks().loseTrueTime();
    }
    context.witness().wallClocks().isOff(clock.wallOffsetMillis());
  }

  /** Whether this machine belongs to the cluster. */
  public Stay stay() {
    return stay;
  }

  /** Its memory runs short, or does so no more: who runs out of it is killed. */
  public void setShortOfMemory(boolean isShort) {
    shortOfMemory = isShort;
  }

  /** Makes its node report a queue of requests, to which moves yield. */
  public void setClientsWait(boolean wait) {
    clientsWait = wait;
  }

  boolean hasWaitingClients() {
    return clientsWait;
  }

  /** Whether it has too little memory now. */
  public boolean isShortOfMemory() {
    return shortOfMemory;
  }

  /** What an operator has told the node on it of whether it stays. */
  NodeLifecycle leave() {
    return switch (stay) {
      case DRAINING -> NodeLifecycle.DRAINS;
      case EVACUATING -> NodeLifecycle.EVACUATES;
      case ABSENT, PRESENT, DEPARTED -> stopping ? NodeLifecycle.STOPS : NodeLifecycle.STAYS;
    };
  }

  /** It does not belong to the cluster yet. */
  void waitOutside() {
    stay = Stay.ABSENT;
  }

  /** It joins, with whatever is on its disk. */
  public void join() {
    stay = Stay.PRESENT;
    start();
  }

  /** It is to be emptied. */
  public void drain() {
    stay = Stay.DRAINING;
  }

  /** It is to be emptied, even if there is no place for all that it has. */
  public void evacuate() {
    stay = Stay.EVACUATING;
    context.witness().moves().evacuates(id);
  }

  /** Replaces the maintenance windows that this node has stored, given by start time. */
  public void announce(List<MaintenanceWindow> windows) {
    maintenance = List.copyOf(windows);
  }

  List<MaintenanceWindow> maintenance() {
    return maintenance;
  }

  /** It is to stay after all. */
  public void undrain() {
    stay = Stay.PRESENT;
  }

  /** It never comes back, and its disk neither. */
  public void depart() {
    crash();
    stay = Stay.DEPARTED;
  }

  /** It is about to stop, and tells so. */
  public void announceStop() {
    stopping = true;
  }

  boolean isPaused() {
    return pausedUntilNanos > queue().nowNanos();
  }

  long pausedUntilNanos() {
    return pausedUntilNanos;
  }

  /** Since when it has run with a healthy disk; {@link Long#MAX_VALUE} if it does not. */
  long wellSinceNanos() {
    long healthy = context.character().diskLatencyMax().toNanos();
    boolean isWell =
        process != null && !isPaused() && !disk.isFull() && disk.latencyMaxNanos() <= healthy;
    return isWell
        ? Math.max(Math.max(startedNanos, pausedUntilNanos), disk.changedNanos())
        : Long.MAX_VALUE;
  }

  /** The times that its process goes by. */
  Now now() {
    return time.now();
  }

  public MachineTime time() {
    return time;
  }

  /** The process dies, and the disk returns to a snapshot that was taken while one ran. */
  public void rollBack(DiskImage image) {
    crash();
    disk.restore(image);
    time.diskReplaced();
    rolledBack = true;
    suspect = false;
    torn.clear();
    context.witness().epochs().rolledBack(id);
    context.witness().leases().rolledBack(id);
  }

  /** The same as part of a restore of all machines, which its node need not notice. */
  public void restoreWithAll(DiskImage image) {
    rollBack(image);
    restoredWithAll = true;
  }

  boolean wasRestoredWithAll() {
    return restoredWithAll;
  }

  boolean wasRolledBack() {
    return rolledBack;
  }

  /** Makes this node the founder of the cluster: the one member of every segment. */
  void found(int featureLevel, int foundingCopies) {
    for (int segment = 0; segment < context.character().layout().segmentCount(); segment++) {
      Configuration first = Configuration.first(segment, id, featureLevel, foundingCopies);
      boolean _ = context.witness().configurations().decided(first);
      disk.storeAtRest(new SegmentRecord(ChainState.of(first), CopyMarks.EMPTY));
    }
  }

  /** Starts a process; nothing happens if one runs, or the machine is not here. */
  public void start() {
    if (process != null || !stay.isHere()) {
      return;
    }
    boolean suspectsItself = suspect && context.sabotage().suspectsItself();
    for (SegmentRecord record : List.copyOf(disk.records().values())) {
      if (suspectsItself || torn.contains(record.chain().known().segment())) {
        storeAsSuspect(record);
      }
    }
    suspect = false;
    torn.clear();
    disk.startProcess();
    time.processStarted();
    prefixes = new PrefixWatch(this, context.witness().prefixes());
    NodeProcess started = new NodeProcess(this, context, incarnations++, everRan, random);
    process = started;
    startedNanos = queue().nowNanos();
    context.witness().ups().up(id);
    started.start();
    started.shard().replicas().forEach(prefixes::look);
    everRan = true;
  }

  private void storeAsSuspect(SegmentRecord record) {
    CopyMarks marks =
        torn.contains(record.segment()) ? record.marks().asTorn() : record.marks().asSuspect();
    disk.storeAtRest(new SegmentRecord(record.chain(), marks));
  }

  /** The process ends as it has announced, unless a fault has come first. */
  public void stop() {
    if (stopping && process != null && !isPaused()) {
      disk.stopProcess();
    }
    crash();
  }

  /** The process dies, as by kill -9. */
  public void crash() {
    end();
    disk.lostProcess();
    context.post().hungUp(id);
  }

  /**
   * The machine loses power; its clocks begin anew.
   *
   * @param withPages whether pages of its stores may be ahead of its journal, or torn
   */
  public void losePower(boolean withPages) {
    end();
    torn.addAll(disk.lostPower(withPages));
    clock = newClock();
    suspect |= !context.character().syncsEachWrite();
  }

  /** The disk is replaced by an empty one: from now on this is another node. */
  public void wipe() {
    end();
    disk.lostProcess();
    disk.stores().close();
    disk = newDisk();
    time.diskReplaced();
    wipes++;
    id = newId();
    everRan = false;
    suspect = false;
    torn.clear();
  }

  /** The process is stopped and goes on after a while, as by SIGSTOP and SIGCONT. */
  public void pause(long nanos) {
    pausedUntilNanos = queue().nowNanos() + nanos;
    if (!context.sabotage().clockCountsPauses()) {
      clock.loseTime(nanos);
      context.witness().wallClocks().loseTrueTime();
    }
    context.witness().ups().down(id, queue().nowNanos());
    queue().after(nanos, this::noteIfUp);
  }

  private void noteIfUp() {
    if (process != null && !isPaused()) {
      context.witness().ups().up(id);
    }
  }

  /** The process goes on now. */
  public void resume() {
    pausedUntilNanos = queue().nowNanos();
    noteIfUp();
  }

  private void end() {
    if (process != null) {
      process.end();
      process = null;
      context.witness().ups().down(id, queue().nowNanos());
    }
    stopping = false;
    time.processEnded();
    newestWrites.clear();
    resume();
  }

  @Override
  public void appended(int segment, Write write) {
    context.sabotage().journalled(write);
    newestWrites.merge(
        segment,
        new Journalled(write.version(), disk.length() + 1),
        (known, next) -> next.version().isAfter(known.version()) ? next : known);
    writesOfCommand.computeIfAbsent(segment, _ -> new ArrayList<>()).add(write);
    context.witness().entries().written(id, segment, write);
    context.witness().prefixes().written(id, segment, write);
    if (context.character().mayEvict()) {
      context.witness().removals().written(segment, write, queue().nowNanos());
    }
  }

  @Override
  public void passedOver(int segment, Key key) {
    NodeProcess reader = process;
    if (reader != null) {
      reader.shard().foundDamaged(segment, key);
    }
  }

  PrefixWatch prefixes() {
    return prefixes;
  }

  /** Its process has let time pass for these replicas. */
  void ticked(Collection<Replica> replicas) {
    disk.stores().tick();
    replicas.forEach(prefixes::look);
  }

  @Override
  public boolean awaitsJournalSync() {
    return context.sabotage().awaitsJournalSync();
  }

  @Override
  public boolean checksEntries() {
    return context.sabotage().checksEntries();
  }

  /** Whether the highest version that this process has journalled for a segment is on disk. */
  boolean hasSyncedNewestWrite(int segment) {
    Journalled newest = newestWrites.get(segment);
    return newest == null || disk.isSynced(newest.position());
  }

  /** What entered the journal of a segment since it was asked last. */
  List<Write> takeWrites(int segment) {
    List<Write> taken = writesOfCommand.getOrDefault(segment, List.of());
    writesOfCommand.clear();
    return taken;
  }

  /**
   * A sync comes back with an error. A node trusts nothing that was not synced before: it stops,
   * and suspects its copies.
   */
  public void failSync() {
    losePower(false);
    suspect = true;
  }

  @Override
  public String toString() {
    return "n" + index;
  }
}
