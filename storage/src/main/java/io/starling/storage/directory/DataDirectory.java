package io.starling.storage.directory;

import io.starling.storage.id.FeatureLevel;
import io.starling.storage.id.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The data directory of one node.
 *
 * <pre>
 * lock        held while a process has the directory; names that process
 * identity    format and node id; the format follows the feature level
 * boot        the boot id of the machine when the directory was last used
 * shm         the id of /dev/shm at that time; optional
 * clean-stop  there between a clean stop and the next start
 * synced-stop the same, if the stop has left changes to the journal
 * ballast     space that is given up when the disk is full; expendable
 * history     what load was; nothing is lost with it but forecasts
 * dimensions  load history by key dimension; expendable
 * decisions   what was decided to move lately, for people
 * learned     costs that the controller has measured; expendable
 * metadata/ journal/ segments/ reserve/
 * </pre>
 *
 * <p>The order at a start: open; open the metadata; if the stop was one of the machine, mark the
 * copies as suspect and sync that; {@link #beginUse}; only then open journal and stores.
 */
public final class DataDirectory implements AutoCloseable {
  /** Outlives a process but not a boot. Linux only. */
  public static final Path SHARED_MEMORY = Path.of("/dev/shm");

  private static final String LOCK = "lock";
  private static final String BOOT = "boot";
  private static final String SHM = "shm";
  private static final String RECOVERING = "recovering";

  /**
   * A hard link to the boot file, which needs no free block. Every start replaces that file and so
   * voids the link, also the start of a release that does not know it.
   */
  private static final String SYNCED_STOP = "synced-stop";

  static final String CLEAN_STOP = "clean-stop";

  private final Path path;
  private final DirectoryLock lock;

  private final PreviousStop previousStop;
  private final boolean wasSyncedStop;
  private final Host host;
  private volatile Identity identity;

  /** The ids of this boot and of this instance of shared memory, where they are known. */
  private record Host(Optional<String> bootId, Optional<String> shmId) {}

  private DataDirectory(
      Path path, DirectoryLock lock, Identity identity, PreviousStop previousStop, Host host)
      throws IOException {
    this.path = path;
    this.lock = lock;
    this.identity = identity;
    this.previousStop = previousStop;
    this.wasSyncedStop = previousStop == PreviousStop.PROCESS_DIED && isSyncedStop(path);
    this.host = host;
  }

  /**
   * Takes a directory for this process, making it if it is not there, and closes it to other users.
   *
   * @param idIfNew the identity of the node, if it is made now: 128 random bits
   * @throws DirectoryInUseException if a process has it
   * @throws UnknownFormatException if it was written by another version, or is not one of a node
   * @throws UncheckedIOException if it cannot be read or written
   */
  public static DataDirectory open(Path path, NodeId idIfNew, BootId boot) {
    return open(path, idIfNew, boot, SHARED_MEMORY);
  }

  static DataDirectory open(Path path, NodeId idIfNew, BootId boot, Path sharedMemory) {
    try {
      DirectoryPermissions.create(path);
      AccessCheck.run(path);
      DirectoryLock lock = DirectoryLock.take(path, path.resolve(LOCK));
      try {
        Host host = new Host(boot.current(), SharedMemoryId.of(sharedMemory));
        DataDirectory directory = opened(path, lock, idIfNew, host);
        DirectoryPermissions.restrict(path);
        return directory;
      } catch (IOException | RuntimeException e) {
        lock.release();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not open the data directory " + path, e);
    }
  }

  private static DataDirectory opened(Path path, DirectoryLock lock, NodeId idIfNew, Host host)
      throws IOException {
    Optional<Identity> known = Identity.read(path);
    if (known.isEmpty()) {
      // The node may yet join a cluster that is not finalized.
      Identity fresh = new Identity(idIfNew, FeatureLevel.STRINGS);
      fresh.write(path);
      return new DataDirectory(path, lock, fresh, PreviousStop.NONE, host);
    }
    return new DataDirectory(path, lock, known.get(), previousStop(path, host), host);
  }

  private static PreviousStop previousStop(Path path, Host host) throws IOException {
    if (Files.exists(path.resolve(CLEAN_STOP))) {
      return PreviousStop.CLEAN;
    }
    Path boot = path.resolve(BOOT);
    if (!Files.exists(boot)) {
      // Never used, or whoever used it nobody knows how long ago.
      return PreviousStop.MACHINE_STOPPED;
    }
    if (isSyncedStop(path)) {
      return PreviousStop.PROCESS_DIED;
    }
    boolean sameBoot = host.bootId().filter(Files.readString(boot)::equals).isPresent();
    Path shm = path.resolve(SHM);
    boolean sameShm =
        !Files.exists(shm) || host.shmId().filter(Files.readString(shm)::equals).isPresent();
    return sameBoot && sameShm ? PreviousStop.PROCESS_DIED : PreviousStop.MACHINE_STOPPED;
  }

  private static boolean isSyncedStop(Path path) throws IOException {
    Path mark = path.resolve(SYNCED_STOP);
    return Files.exists(mark) && Files.isSameFile(mark, path.resolve(BOOT));
  }

  /** Who this node is. */
  public NodeId nodeId() {
    return identity.node();
  }

  /** The highest feature level whose formats the directory may hold. */
  public int featureLevel() {
    return identity.featureLevel();
  }

  /** Closes the directory to binaries that lack this level. Atomic, and synced when it returns. */
  public void raiseFeatureLevel(int level) {
    Identity raised = new Identity(nodeId(), Math.max(level, featureLevel()));
    try {
      raised.write(path);
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + path, e);
    }
    identity = raised;
  }

  /** How the process before this one ended. */
  public PreviousStop previousStop() {
    return previousStop;
  }

  /** Holds the node's own records. */
  public Path metadata() {
    return path.resolve("metadata");
  }

  /** The file of what load was. */
  public Path history() {
    return path.resolve("history");
  }

  /** The load history by key dimension. */
  public Path dimensions() {
    return path.resolve("dimensions");
  }

  /** The file of what the node has decided. */
  public Path decisions() {
    return path.resolve("decisions");
  }

  /** The file of the numbers that the controller has learned. */
  public Path learned() {
    return path.resolve("learned");
  }

  /** Holds the journal. */
  public Path journal() {
    return path.resolve("journal");
  }

  /** Holds the stores of the segments. */
  public Path segments() {
    return path.resolve("segments");
  }

  /** Holds the stores of segments on their way in. */
  public Path reserve() {
    return path.resolve("reserve");
  }

  /**
   * From now on a stop is unclean unless {@link #markCleanStop} says otherwise, and one of the
   * machine if its boot id changes. Synced when it returns. To be called before any store is
   * opened.
   */
  public void beginUse() {
    try {
      boolean recovers = previousStop == PreviousStop.MACHINE_STOPPED;
      DurableFiles.write(path.resolve(BOOT), recovers ? RECOVERING : host.bootId().orElse(""));
      DurableFiles.write(path.resolve(SHM), host.shmId().orElse(""));
      Files.createDirectories(journal());
      Files.createDirectories(segments());
      Files.deleteIfExists(path.resolve(CLEAN_STOP));
      Files.deleteIfExists(path.resolve(SYNCED_STOP));
      DurableFiles.forceNames(path);
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + path, e);
    }
  }

  /** What the machine's stop had left was judged, and the judgement is on disk. */
  public void recovered() {
    try {
      DurableFiles.write(path.resolve(BOOT), host.bootId().orElse(""));
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + path, e);
    }
  }

  /**
   * Whether a process ended before it had {@link #recovered}; to be asked before {@link #beginUse}.
   */
  public boolean recoveryBrokeOff() {
    try {
      Path boot = path.resolve(BOOT);
      return Files.exists(boot) && Files.readString(boot).equals(RECOVERING);
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + path, e);
    }
  }

  /** Whether the machine is known not to have rebooted; to be asked before {@link #beginUse}. */
  public boolean isSameBoot() {
    try {
      Path boot = path.resolve(BOOT);
      return Files.exists(boot) && host.bootId().equals(Optional.of(Files.readString(boot)));
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + path, e);
    }
  }

  /** Says that everything was synced and closed. */
  public void markCleanStop() {
    try {
      DurableFiles.write(path.resolve(CLEAN_STOP), "");
    } catch (IOException e) {
      throw new UncheckedIOException("could not write to " + path, e);
    }
  }

  /**
   * Says that everything was synced and closed, but that the stores lack changes which the journal
   * has. The next start finds {@link PreviousStop#PROCESS_DIED}, also after a reboot.
   *
   * @return false if the file system refuses; the stop then counts as a crash
   */
  public boolean markSyncedStop() {
    try {
      Files.createLink(path.resolve(SYNCED_STOP), path.resolve(BOOT));
      DurableFiles.forceNames(path);
      return true;
    } catch (IOException | UnsupportedOperationException refused) {
      return false;
    }
  }

  /** Whether the process before this one ended with {@link #markSyncedStop}. */
  public boolean wasSyncedStop() {
    return wasSyncedStop;
  }

  /** Lets another process have the directory. */
  @Override
  public void close() {
    lock.release();
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
