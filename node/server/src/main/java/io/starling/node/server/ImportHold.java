package io.starling.node.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.client.connection.Connection;
import io.starling.node.client.connection.ConnectionExtension;
import io.starling.node.client.server.Parameter;
import io.starling.node.command.Command;
import io.starling.node.command.CommandFlag;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.reply.ErrorCode;
import io.starling.node.command.reply.Reply;
import io.starling.node.level.NodeLevel;
import io.starling.node.loop.NodeClock;
import io.starling.node.quota.NodeQuota;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suspends expiry, eviction and the writes of other clients during a live import
 * (docs/design/live-import.md). The hold is a lease in the catalog, so it reaches every node and
 * ends if the importer dies.
 */
final class ImportHold implements ConnectionExtension {
  static final long LEASE_MILLIS = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(ImportHold.class);
  private static final String PARAMETER = "import-hold";
  private static final Pattern REQUEST =
      Pattern.compile("(begin|renew|end) ([\\w-]{1,64}) (\\d{1,15})");
  private static final Reply REFUSAL =
      Reply.failure(
          ErrorCode.ERR, "a live import is running; writes are refused until its cut-over");

  /** The owner is the client name of the importer's connections. */
  private record Lease(String owner, long heldAtMillis, long endMillis) {
    byte[] encode() {
      return (owner + " " + heldAtMillis + " " + endMillis).getBytes(US_ASCII);
    }
  }

  private final Catalog catalog;
  private final NodeClock clock;
  private final NodeQuota quota;
  private final InstantSource time;
  private CatalogSnapshot known = CatalogSnapshot.EMPTY;
  private volatile String owner = "";
  private volatile Runnable onBegin = () -> {};

  ImportHold(Catalog catalog, NodeClock clock, NodeQuota quota, InstantSource time) {
    this.catalog = catalog;
    this.clock = clock;
    this.quota = quota;
    this.time = time;
  }

  /**
   * @param onBegin ends the waits of blocked clients, which would take imported elements
   */
  void start(ScheduledExecutorService timer, Runnable onBegin) {
    this.onBegin = onBegin;
    catalog.watch(this::changed);
    Future<?> _ = timer.scheduleWithFixedDelay(this::enforce, 1, 1, TimeUnit.SECONDS);
  }

  synchronized void changed(CatalogSnapshot snapshot) {
    known = snapshot;
    enforce();
  }

  private synchronized void enforce() {
    Lease lease = leaseIn(known);
    clock.holdAt(lease == null ? Long.MAX_VALUE : lease.heldAtMillis());
    quota.suspendEviction(lease != null);
    if (lease == null && !owner.isEmpty()) {
      LOG.info("Live import {} has ended; expiry, eviction and client writes resume", owner);
      owner = "";
    } else if (lease != null && !owner.equals(lease.owner())) {
      LOG.info("Live import {} suspends expiry, eviction and client writes", lease.owner());
      owner = lease.owner();
      onBegin.run();
    }
  }

  private @Nullable Lease leaseIn(CatalogSnapshot snapshot) {
    byte[] stored = snapshot.get(Section.CONFIG, PARAMETER);
    if (stored == null) {
      return null;
    }
    String[] fields = new String(stored, US_ASCII).split(" ", -1);
    Lease lease = new Lease(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    return time.millis() < lease.endMillis() ? lease : null;
  }

  @Override
  public List<ConnectionExtension.Check> checks() {
    return List.of((connection, command, arguments) ->
        owner.isEmpty() || permits(connection, command) ? null : REFUSAL);
  }

  private boolean permits(Connection connection, Command command) {
    return !(command.is(CommandFlag.WRITE) || command.isWritingScript())
        || owner.equals(connection.session().name());
  }

  Parameter parameter(NodeLevel level) {
    return new Parameter(
        PARAMETER,
        () -> owner,
        text ->
            level.hasDataTypes() || text.isEmpty()
                ? plan(text)
                : new Parameter.Plan.Rejected(NodeLevel.REFUSAL));
  }

  Parameter.Plan plan(String text) {
    if (text.equals(owner)) {
      return new Parameter.Plan.Accepted(() -> {});
    }
    Matcher request = REQUEST.matcher(text);
    if (!request.matches()) {
      return new Parameter.Plan.Rejected("only 'starling import' sets it");
    }
    Lease wanted =
        new Lease(request.group(2), Long.parseLong(request.group(3)), time.millis() + LEASE_MILLIS);
    String verb = request.group(1);
    return new Parameter.Plan.Replicated(
        () -> catalog.update(current -> changes(verb, wanted, leaseIn(current))));
  }

  private static List<CatalogChange> changes(String verb, Lease wanted, @Nullable Lease current) {
    boolean owned = current != null && current.owner().equals(wanted.owner());
    if (verb.equals("end")) {
      return owned ? List.of(new CatalogChange.Delete(Section.CONFIG, PARAMETER)) : List.of();
    }
    if (!owned && verb.equals("renew")) {
      throw new RefusedException(
          "the import's lease has run out, so keys may have expired too early");
    }
    if (!owned && current != null) {
      throw new RefusedException(
          "another live import is running, or was killed less than a minute ago");
    }
    return List.of(new CatalogChange.Put(Section.CONFIG, PARAMETER, wanted.encode()));
  }
}
