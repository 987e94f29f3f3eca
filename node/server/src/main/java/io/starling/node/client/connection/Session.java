package io.starling.node.client.connection;

import io.starling.node.chains.ChainSampler;
import io.starling.node.client.keys.Caller;
import io.starling.node.client.keys.ScanState;
import io.starling.node.client.limits.ConnectionSettings;
import io.starling.node.command.ClientContext;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.resp.RespVersion;
import io.starling.node.routing.ConnectionOrder;
import io.starling.node.routing.Levels;
import io.starling.node.routing.Levels.ReadLevel;
import io.starling.node.routing.Levels.WriteLevel;
import io.starling.node.routing.Ordering;
import io.starling.node.routing.RequestRun;
import io.starling.node.routing.SegmentRequest;
import io.starling.storage.id.SegmentLayout;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What one client has told of itself, and asked for. Written in the connection's event loop only;
 * CLIENT LIST reads some fields from others and may see them a little late, which is all it
 * promises.
 */
public final class Session implements Caller {
  private final Levels levelsAtFirst;
  private final Ordering orderingAtFirst;
  private final ConnectionOrder router;
  private final Executor later;

  private final ChainSampler.Connection chains;
  private final long connection;
  private final ScanState scanState;

  private boolean authenticated;
  private RespVersion version = RespVersion.RESP2;
  private SegmentLayout layout;
  private Levels levels;
  private Ordering ordering;
  private ClientContext context = ClientContext.DEFAULT;

  /** Of all writes since the last WAIT. */
  private final EnumSet<WriteLevel> writeLevels = EnumSet.noneOf(WriteLevel.class);

  private boolean readsFromMembers;
  private @Nullable CommandQueue transaction;
  private @Nullable ReadTracking tracking;
  private boolean usedTransactions;
  private boolean blocked;
  private boolean asking;
  private boolean pipelines;
  private boolean unknown;
  private boolean mayHaveLostWrite;
  private boolean refusing;
  private boolean multiRefused;
  private boolean wroteSinceMulti;
  private String name = "";
  private String libraryName = "";
  private String libraryVersion = "";
  private int failedAttempts;
  private @Nullable Command lastCommand;

  /**
   * A session just begun.
   *
   * @param connection its number, more than 0
   * @param settings its levels and ordering until it asks for others, and whether it must log in
   * @param sampler of the connection's event loop
   * @param later see {@link #runLater}
   */
  public Session(
      long connection,
      ConnectionSettings settings,
      ConnectionOrder router,
      ChainSampler sampler,
      Executor later,
      long nowNanos) {
    this.scanState = new ScanState(nowNanos);
    this.later = later;
    this.connection = connection;
    this.chains = sampler.connect();
    this.router = router;
    this.levelsAtFirst = settings.levels();
    this.levels = levelsAtFirst;
    this.orderingAtFirst = settings.ordering();
    this.ordering = orderingAtFirst;
    router.setOrdering(ordering);
    this.authenticated = !settings.credentials().required();
    this.layout = router.layout();
    setContext(context);
    router.onAdoption(() -> {
      layout = router.layout();
      setContext(context);
    });
  }

  /** RESET: as if it had just begun. */
  public void reset(boolean trusted) {
    authenticated = trusted;
    version = RespVersion.RESP2;
    multiRefused = false;
    levels = levelsAtFirst;
    setOrdering(orderingAtFirst);
    setContext(ClientContext.DEFAULT);
    readsFromMembers = false;
    asking = false;
    refusing = false;
    transaction = null;
    name = "";
  }

  public boolean authenticated() {
    return authenticated;
  }

  public void authenticate(String user) {
    context = context.withUser(user);
    authenticated = true;
    failedAttempts = 0;
  }

  /** Counts a wrong password; returns how many there were in a row. */
  public int failAttempt() {
    return ++failedAttempts;
  }

  public RespVersion version() {
    return version;
  }

  public void speak(RespVersion agreed) {
    version = agreed;
  }

  @Override
  public Levels levels() {
    // A stale value could arrive after its invalidation.
    return tracking == null || levels.read() == ReadLevel.PRIMARY
        ? levels
        : new Levels(levels.write(), ReadLevel.PRIMARY);
  }

  /** Null without CLIENT TRACKING. */
  public @Nullable ReadTracking tracking() {
    return tracking;
  }

  /** See {@link ClientContext#tracker} for the id. */
  public void track(@Nullable ReadTracking changed, long id) {
    tracking = changed;
    context = context.trackedAs(id);
  }

  public void deliverInvalidations() {
    if (tracking != null) {
      tracking.deliver();
    }
  }

  /** As CLIENT GETREDIR answers. */
  public long trackingRedirect() {
    ReadTracking current = tracking;
    return current == null ? -1 : current.redirect();
  }

  @Override
  public Ordering ordering() {
    return ordering;
  }

  public void setOrdering(Ordering wanted) {
    ordering = wanted;
    router.setOrdering(wanted);
  }

  @Override
  public ConnectionOrder router() {
    return router;
  }

  @Override
  public void runLater(Runnable task) {
    later.execute(task);
  }

  @Override
  public long orderOf(Command command) {
    boolean mayBeStale = levels().read() == ReadLevel.ONE && command.is(CommandFlag.READONLY);
    return mayBeStale ? SegmentRequest.UNORDERED : connection;
  }

  @Override
  public ClientContext context() {
    return context;
  }

  public void setContext(ClientContext changed) {
    context =
        changed.layoutVersion() == layout.version() ? changed : changed.routedBy(layout.version());
  }

  @Override
  public SegmentLayout layout() {
    return layout;
  }

  public void ask(Levels wanted) {
    levels = wanted;
  }

  /** Whether its levels or ordering differ from those of a new connection. */
  public boolean hasOwnGuarantees() {
    return !levels.equals(levelsAtFirst) || ordering != orderingAtFirst;
  }

  /** The levels of all writes since the last call; the present one if there were none. */
  public Set<WriteLevel> takeWriteLevels() {
    EnumSet<WriteLevel> taken =
        writeLevels.isEmpty() ? EnumSet.of(levels.write()) : EnumSet.copyOf(writeLevels);
    writeLevels.clear();
    return taken;
  }

  @Override
  public boolean readsFromMembers() {
    return readsFromMembers;
  }

  public void readFromMembers(boolean wanted) {
    readsFromMembers = wanted;
  }

  @Override
  public boolean pipelines() {
    return pipelines;
  }

  public void notePipelining() {
    pipelines = true;
  }

  @Override
  public boolean takeAsking() {
    boolean asked = asking;
    asking = false;
    return asked;
  }

  @Override
  public void accesses(int segment) {
    chains.accessed(segment);
  }

  /** Notes a command that has at least one key. */
  public void noteKeyCommand(Command command, List<byte[]> arguments) {
    byte[] key = command.keys().firstKey(arguments);
    if (key != null) {
      chains.command(command.name(), key);
    }
  }

  /** The same for each request of a run, with its segment. */
  public void noteRun(RequestRun run) {
    for (int i = 0; i < run.size(); i++) {
      chains.accessed(run.segment(i));
      if (chains.takesCommand()) {
        chains.sampleCommand(run.command().name(), run.arguments(i).get(RequestRun.KEY));
      }
    }
  }

  /**
   * Whether its commands are simply run: it is in no transaction, has not sent ASKING, and tracks
   * no reads.
   */
  public boolean isPlain() {
    return authenticated
        && transaction == null
        && !refusing
        && !asking
        && (tracking == null || tracking.ignoresCommands());
  }

  public void ask() {
    asking = true;
  }

  /** An ordered request that only the primary may answer, whatever the read level. */
  public SegmentRequest requestToPrimary(int segment, List<byte[]> arguments) {
    Levels atPrimary = new Levels(levels.write(), ReadLevel.PRIMARY, Levels.FollowerRead.OVER);
    return new SegmentRequest(segment, arguments, atPrimary, connection).in(context);
  }

  /** Null outside MULTI. */
  public @Nullable CommandQueue transaction() {
    return transaction;
  }

  public void beginTransaction() {
    transaction = new CommandQueue();
    multiRefused = false;
    usedTransactions = true;
  }

  /** Whether it has ever sent MULTI. */
  public boolean hasUsedTransactions() {
    return usedTransactions;
  }

  public @Nullable CommandQueue takeTransaction() {
    CommandQueue taken = transaction;
    transaction = null;
    return taken;
  }

  /** A command was refused: an open transaction will abort. */
  public void failTransaction() {
    if (transaction != null) {
      transaction.fail();
    }
  }

  /** -1 outside MULTI. */
  public int queuedCount() {
    CommandQueue queue = transaction;
    return queue == null ? -1 : queue.size();
  }

  public long queuedBytes() {
    CommandQueue queue = transaction;
    return queue == null ? 0 : queue.bytes();
  }

  /** Whether it waits in a blocking command. */
  public boolean isBlocked() {
    return blocked;
  }

  public void setBlocked(boolean waiting) {
    blocked = waiting;
  }

  public boolean wasMultiRefused() {
    return multiRefused;
  }

  /** At feature level 1: a MULTI was refused, and what follows is carried out at once. */
  public void noteMulti() {
    multiRefused = true;
    wroteSinceMulti = false;
  }

  public void noteWrite() {
    writeLevels.add(levels.write());
    wroteSinceMulti = true;
    mayHaveLostWrite |= levels.write() == WriteLevel.ONE;
  }

  /** The transaction ends: whether some of it was carried out all the same. */
  public boolean takeMultiCarriedOut() {
    boolean carriedOut = multiRefused && wroteSinceMulti;
    multiRefused = false;
    return carriedOut;
  }

  /** Whether commands are refused because they belong to a MULTI that was refused. */
  public boolean refuses() {
    return refusing;
  }

  public void refuse(boolean wanted) {
    refusing = wanted;
  }

  /** The outcome of a write is unknown. */
  public void noteUnknown() {
    unknown = true;
    mayHaveLostWrite = true;
  }

  /** Whether a write had level one or an unknown outcome, since this was last asked. */
  public boolean takeMayHaveLostWrite() {
    boolean noted = mayHaveLostWrite;
    mayHaveLostWrite = false;
    return noted;
  }

  /** Whether the outcome of a write is unknown, since this was last asked. */
  public boolean takeUnknown() {
    boolean noted = unknown;
    unknown = false;
    return noted;
  }

  public String name() {
    return name;
  }

  public void rename(String chosen) {
    name = chosen;
  }

  @Override
  public ScanState scanState() {
    return scanState;
  }

  public String libraryName() {
    return libraryName;
  }

  public String libraryVersion() {
    return libraryVersion;
  }

  public void useLibrary(String nameOfLibrary) {
    libraryName = nameOfLibrary;
  }

  public void useLibraryVersion(String versionOfLibrary) {
    libraryVersion = versionOfLibrary;
  }

  public void remember(Command command) {
    lastCommand = command;
  }

  /** The latest command; null before the first. */
  public @Nullable Command lastCommand() {
    return lastCommand;
  }

  /** The name of the latest command; NULL, as Redis says, before the first. */
  public String lastCommandName() {
    Command last = lastCommand;
    return last == null ? "NULL" : last.name();
  }
}
