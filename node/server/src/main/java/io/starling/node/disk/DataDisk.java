package io.starling.node.disk;

import io.netty.util.concurrent.EventExecutor;
import io.starling.antientropy.copy.CountedStore;
import io.starling.antientropy.copy.DetachedCopy;
import io.starling.antientropy.copy.SegmentCopy;
import io.starling.node.level.NodeLevel;
import io.starling.node.loop.DiskThread;
import io.starling.node.loop.LoopBuffers;
import io.starling.node.loop.NodeDisk;
import io.starling.node.loop.StoreThread;
import io.starling.node.quota.NodeQuota;
import io.starling.node.replay.FloorRecords;
import io.starling.node.replay.LoadRecords;
import io.starling.node.replication.protocol.PreparedLoad;
import io.starling.node.replication.protocol.SegmentRecord;
import io.starling.node.shard.Shard.LoopPlace;
import io.starling.storage.chronicle.DiskSpace;
import io.starling.storage.chronicle.PreparedStore;
import io.starling.storage.chronicle.StoreCatalogue;
import io.starling.storage.chronicle.StoreMaintenance;
import io.starling.storage.directory.Ballast;
import io.starling.storage.directory.BootId;
import io.starling.storage.directory.DataDirectory;
import io.starling.storage.directory.PreviousStop;
import io.starling.storage.entry.Version;
import io.starling.storage.id.NodeId;
import io.starling.storage.journal.Checkpoint;
import io.starling.storage.journal.FileJournal;
import io.starling.storage.journal.WriteAheadLog;
import io.starling.storage.metadata.FileMetadataStore;
import io.starling.storage.metadata.MetadataStore;
import io.starling.storage.segment.SegmentStore;
import io.starling.storage.segment.StoreExtent;
import io.starling.storage.segment.StoreFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All that a node keeps on disk: its records, its journal and its stores. */
public final class DataDisk implements NodeDisk, AutoCloseable {
  /**
   * A copy of fewer bytes does not pass the journal by: one sync of that covers hundreds of them,
   * and each would have to wait for one of its own file otherwise.
   */
  private static final long JOURNALLED_BYTES = 64 << 10;

  /** Half of what a small cloud volume manages with scattered pages. */
  private static final long RESTART_BYTES_PER_SECOND = 25 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(DataDisk.class);

  private final DiskSettings settings;
  private final DataDirectory directory;
  private final NodeLevel level;
  private final Ballast ballast;
  private final NodeQuota quota;
  private final FileMetadataStore metadata;
  private final FileJournal journal;
  private final StoreCatalogue stores;
  private final WriteBuffers buffers;
  private final FloorRecords log;
  private final LoadRecords loads;
  private final RecordedSegments segments;
  private final FailureMark failure;
  private final DiskErrors errors;
  private final DiskThread thread;
  private final StoreThread storeThread;
  private final StoreThread fileThread;
  private final FileOperations fileOperations;
  private final Checkpoints checkpoints;
  private final InitialCounts counts = new InitialCounts();
  private final Map<Integer, StoreMaintenance> maintenanceByLoop = new ConcurrentHashMap<>();

  private DataDisk(
      DiskSettings settings,
      DataDirectory directory,
      FileMetadataStore metadata,
      DiskContext context) {
    this.settings = settings;
    this.directory = directory;
    this.level = new NodeLevel(directory.featureLevel(), directory::raiseFeatureLevel);
    this.metadata = metadata;
    this.segments = new RecordedSegments(metadata);
    this.failure = new FailureMark(settings.directory(), directory.nodeId());
    this.errors = new DiskErrors(failure.isDiskError());
    Recovery recovery = new Recovery(directory, metadata, segments, settings, failure);
    recovery.markSuspects();
    boolean pageCacheSurvived =
        (directory.isSameBoot() || directory.wasSyncedStop()) && !failure.isDiskError();
    directory.beginUse();
    this.quota = context.quota();
    this.ballast = settings.ballast();
    recovery.settleJournal();
    this.journal =
        FileJournal.open(
            directory.journal(), settings.journal(), this::hasRoomForJournal, level::current);
    this.buffers = new WriteBuffers(settings, journal, ballast);
    this.loads = new LoadRecords(metadata);
    FileLosses losses = new FileLosses(recovery, journal, loads, pageCacheSurvived);
    AtomicBoolean failed = new AtomicBoolean();
    Consumer<RuntimeException> onFailure =
        cause -> {
          if (!failed.getAndSet(true)) {
            distrust();
            context.diskFailed().accept(cause);
          }
        };
    this.fileThread = new StoreThread("starling-files", onFailure);
    this.fileOperations = new FileOperations(fileThread::execute);
    // The journal may for a moment want room for more than there was at any time.
    StoreSpace forStores =
        new StoreSpace(bytes ->
            ballast.makeRoomFor(bytes) || DiskSpace.of(settings.directory(), 0).hasRoomFor(bytes));
    try {
      this.stores =
          StoreCatalogue.open(
              directory.segments(),
              // What a failed sync left counts as little as what a loss of power leaves.
              failure.isThere() ? PreviousStop.MACHINE_STOPPED : directory.previousStop(),
              forStores,
              new StoreCatalogue.Hooks(buffers.filter(context.damage()), losses, fileOperations));
    } catch (RuntimeException e) {
      failure.leaveForFailedStart();
      throw e;
    }
    this.log = new FloorRecords(journal, metadata);

    recovery.replay(journal, stores, new Recovery.Notes(log, loads), buffers.memoryBytes());
    directory.recovered();
    buffers.replayed();
    failure.remove();
    forStores.set(buffers);
    fileOperations.start();

    this.storeThread = new StoreThread("starling-stores", onFailure);
    storeThread.execute(new ReplacedFiles(stores, storeThread)::run);
    this.checkpoints =
        new Checkpoints(
            journal,
            new Checkpoints.Stores(
                new Checkpoint(journal, stores, context.loops(), buffers::appliedPosition),
                buffers.dirtyStores(),
                loads::raise),
            storeThread,
            new SplittableRandom(directory.nodeId().low()),
            new Checkpoints.Limits(
                sinceLast ->
                    settings.checkpointBytesFor(quota.usedBytes(), buffers.spareBytes(), sinceLast),
                DiskSettings.CHECKPOINT_AGE));
    DiskUpkeep.Files files = new DiskUpkeep.Files(journal, metadata, stores, ballast);
    DiskUpkeep upkeep = new DiskUpkeep(settings, files, buffers, checkpoints, quota);
    this.thread = new DiskThread(upkeep, settings.syncInterval().toNanos(), onFailure);
    buffers.dirtyStores().onCheckpointWork(thread::wake);
  }

  private boolean hasRoomForJournal(long bytes) {
    return buffers.hasRoomForJournal(bytes);
  }

  /**
   * What the disk needs of the rest of the node.
   *
   * @param damage told of damaged entries
   * @param loops waits until every loop has ended its turn
   * @param diskFailed told once if a sync fails: what is durable is then unknown
   * @param quota told whether the disk is short of space
   */
  public record DiskContext(
      StoreCatalogue.DamageListener damage,
      Checkpoint.TurnBarrier loops,
      Consumer<RuntimeException> diskFailed,
      NodeQuota quota) {}

  /**
   * Opens the data directory and brings back what an unclean stop left in the journal.
   *
   * @param idIfNew the identity of the node if it is made now
   * @throws io.starling.storage.directory.DirectoryInUseException if another process has it
   * @throws StoreFullException if not even the reserve has room for what is to be brought back
   */
  public static DataDisk open(DiskSettings settings, NodeId idIfNew, DiskContext context) {
    DataDirectory directory =
        DataDirectory.open(settings.directory(), idIfNew, BootId.ofThisMachine());
    try {
      if (!settings.ballast().makeRoomFor(0)) {
        FileJournal.deleteSpares(directory.journal());
      }
      return new DataDisk(
          settings, directory, FileMetadataStore.open(directory.metadata()), context);
    } catch (IOException e) {
      directory.close();
      throw new UncheckedIOException("could not free space in " + directory, e);
    } catch (RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /** Starts to read the stores in the background, so that {@link #openCopy} need not. */
  public void startCounting() {
    counts.start(stores);
  }

  /** Blocks until that is done. Must be called before the event loops start. */
  public void finishCounting() {
    counts.finish();
  }

  /** Who this node is. */
  public NodeId nodeId() {
    return directory.nodeId();
  }

  /** The feature level that the directory records. */
  public NodeLevel level() {
    return level;
  }

  /** Small records of the node itself. */
  public MetadataStore metadata() {
    return metadata;
  }

  /** What is known of each segment. */
  public SortedMap<Integer, SegmentRecord> segmentRecords() {
    return segments.all();
  }

  /** Where the node may keep what load was. */
  public Path historyPath() {
    return directory.history();
  }

  /** The file with the load history by key dimension. */
  public Path dimensionsPath() {
    return directory.dimensions();
  }

  /** The file of the numbers that the controller has learned. */
  public Path learnedPath() {
    return directory.learned();
  }

  /** Where the node may keep what it has decided. */
  public Path decisionsPath() {
    return directory.decisions();
  }

  /** To be called when the disk has failed: the next start must not trust what is on it. */
  public void distrust() {
    failure.leave();
  }

  /** How often it has failed. */
  public DiskErrors errors() {
    return errors;
  }

  /** Whether the process before this one, or its machine, has ended without being asked to. */
  public boolean failedBefore() {
    PreviousStop stop = directory.previousStop();
    return (stop == PreviousStop.PROCESS_DIED && !directory.wasSyncedStop())
        || stop == PreviousStop.MACHINE_STOPPED;
  }

  /** A number that rises whenever the journal or the record of a segment is written. */
  public long changeCount() {
    return journal.position() + segments.putCount();
  }

  public boolean isCheckpointing() {
    return checkpoints.isUnderWay();
  }

  /** Whether there is a store of a segment. */
  public boolean hasStore(int segment) {
    return stores.find(segment).isPresent();
  }

  @Override
  public void put(SegmentRecord record) {
    segments.put(record);
  }

  @Override
  public DiskThread thread() {
    return thread;
  }

  @Override
  public StoreThread storeThread() {
    return storeThread;
  }

  @Override
  public StoreThread fileThread() {
    return fileThread;
  }

  @Override
  public boolean syncsBeforeAcknowledging() {
    return settings.syncBeforeAcknowledging();
  }

  @Override
  public LoopBuffers attach(LoopPlace place, EventExecutor loop, long nowNanos) {
    return buffers.attach(place, loop, thread, nowNanos);
  }

  @Override
  public SegmentCopy openCopy(int segment, Version floor) {
    Optional<CountedStore> counted = counts.take(segment);
    Version purged = stores.find(segment).isPresent() ? log.purgedThrough(segment) : Version.ZERO;
    SegmentStore store =
        buffers.open(segment, stores.find(segment).orElseGet(() -> stores.create(segment)));
    Version laid = log.floorOf(segment, floor);
    SegmentCopy copy =
        counted.isPresent()
            ? counted.get().open(segment, store, logOf(segment), laid)
            : SegmentCopy.open(segment, store, logOf(segment), laid);
    copy.resumeFrom(purged);
    return copy;
  }

  private WriteAheadLog logOf(int segment) {
    return new FloorRecords(buffers.logOf(segment), metadata);
  }

  @Override
  public PreparedLoad prepareLoad(int segment, StoreExtent expected) {
    try {
      boolean journalled = expected.bytes() < JOURNALLED_BYTES;
      return new NewStore(segment, stores.prepare(segment, expected), journalled);
    } catch (StoreFullException full) {
      return new NoStore(full);
    }
  }

  /** The file of a copy that is to be filled. */
  private final class NewStore implements PreparedLoad {
    private final int segment;
    private final PreparedStore prepared;
    private final boolean journalled;

    NewStore(int segment, PreparedStore prepared, boolean journalled) {
      this.segment = segment;
      this.prepared = prepared;
      this.journalled = journalled;
    }

    @Override
    public SegmentCopy begin() {
      return add(store ->
          journalled
              ? SegmentCopy.open(segment, store, logOf(segment), Version.ZERO)
              : SegmentCopy.beginLoad(segment, store, logOf(segment)));
    }

    @Override
    public SegmentStore store() {
      return prepared.store();
    }

    @Override
    public SegmentCopy adopt(DetachedCopy filled) {
      return add(store -> filled.attach(segment, store, logOf(segment)));
    }

    private SegmentCopy add(Function<SegmentStore, SegmentCopy> open) {
      boolean isNew = stores.find(segment).isEmpty();
      if (!isNew || !log.floorOf(segment, Version.ZERO).equals(Version.ZERO)) {
        prepared.discard();
        return openCopy(segment, Version.ZERO);
      }
      return open.apply(buffers.open(segment, prepared.add()));
    }

    @Override
    public void discard() {
      prepared.discard();
    }
  }

  @Override
  public long journalPosition() {
    return journal.position();
  }

  @Override
  public void store(int segment, long journalPosition) {
    Optional<SegmentStore> store = stores.find(segment);
    if (store.isPresent()) {
      store.get().sync();
      loads.note(segment, journalPosition);
    }
  }

  @Override
  public void dropCopy(int segment) {
    long _ = logOf(segment).appendReset(segment);
    counts.take(segment);
    buffers.drop(segment);
    stores.drop(segment, fileOperations);
  }

  @Override
  public boolean maintainStores(int loop, int loopCount, long nowNanos) {
    return maintenanceByLoop
        .computeIfAbsent(loop, _ -> stores.maintenance(segment -> segment % loopCount == loop))
        .step(nowNanos);
  }

  /** Bytes that copies on their way in may take: what is free, less what is kept for writes. */
  public long freeBytes() {
    long usable = settings.directory().toFile().getUsableSpace();
    return Math.max(0, usable - 2 * settings.reserveBytes());
  }

  /** What the writes that have not reached their maps take. */
  public PendingChanges pendingChanges() {
    return buffers.pending();
  }

  /** A generous estimate of the time for writing the buffers back and for the next start. */
  public Duration restartTime() {
    long readAndWritten = 2 * quota.usedBytes() + buffers.pending().journalBytes();
    return Duration.ofSeconds(readAndWritten / RESTART_BYTES_PER_SECOND);
  }

  /** Closes without time for large write buffers. */
  @Override
  public void close() {
    close(System.nanoTime());
  }

  /** Syncs and closes everything. Buffers that would miss the deadline are left to the journal. */
  public void close(long deadlineNanos) {
    counts.finish();
    fileThread.close();
    storeThread.close();
    thread.close();

    try {
      buffers.close(stores, deadlineNanos);
      metadata.sync();
      stores.close();
      if (buffers.appliedPosition() < journal.position()) {
        buffers.dirtyStores().noteSynced(loads, metadata);
      }
    } catch (UncheckedIOException e) {
      distrust();
      throw e;
    }
    journal.cutBefore(buffers.appliedPosition());
    journal.close();
    metadata.close();
    if (buffers.appliedPosition() == journal.position()) {
      directory.markCleanStop();
      LOG.info("Node stopped cleanly");
    } else if (journal.syncedPosition() == journal.position() && directory.markSyncedStop()) {
      LOG.info("Node stopped cleanly; the next start replays the journal");
    } else {
      LOG.warn("Some writes have not reached the stores; the next start replays the journal");
    }
    try {
      fileOperations.finish();
    } finally {
      directory.close();
    }
  }
}
